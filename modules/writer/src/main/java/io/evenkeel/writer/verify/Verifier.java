package io.evenkeel.writer.verify;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.facts.Tolerance;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.elasticsearch.compare.Difference;
import io.evenkeel.elasticsearch.compare.FullPass;
import io.evenkeel.elasticsearch.compare.IndexPair;
import io.evenkeel.elasticsearch.compare.IndexResult;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.elasticsearch.index.DocumentReader;
import io.evenkeel.writer.Obstacle;
import io.evenkeel.writer.QueuedIndex;
import io.evenkeel.writer.checkpoint.Inspector;
import io.evenkeel.writer.checkpoint.TopicState;
import io.evenkeel.writer.checkpoint.WriterClients;
import io.evenkeel.writer.rejected.RejectedWrites;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares both copies of a queued index, and publishes each result for the gates and the alerts. For one thread. */
public final class Verifier {

    /** @param ends the topic has no later record of these documents below them */
    public record Findings(List<Finding> list, List<Long> ends) {}

    /**
     * @param findings all differences, or a random part if they are many
     * @param weight how many differences each finding stands for
     */
    public record FullResult(IndexResult result, List<Finding> findings, double weight) {}

    private final WriterClients clients;
    private final QueuedIndex index;
    private final InspectedCopy primary;
    private final InspectedCopy standby;
    private final IndexPair pair;
    private final TopicLookup topic;
    private final TopicRecheck recheck;

    /** @throws ClusterException if a copy cannot be read, or needs a restore */
    public Verifier(WriterClients clients, QueuedIndex index, Progress progress)
            throws ClusterException, InterruptedException {
        this.clients = clients;
        this.index = index;
        primary = InspectedCopy.read(clients, index.copies().getFirst());
        standby = InspectedCopy.read(clients, index.copies().getLast());
        var digester = primary.storage().digesterWith(standby.storage());
        var scope = comparedSince()
                .<Map<String, ?>>map(since -> Map.of("range",
                        Map.of("@timestamp", Map.of("gte", since.toEpochMilli(), "format", "epoch_millis"))))
                .orElse(DocumentReader.ALL);
        pair = new IndexPair(new DocumentReader(primary.index(), primary.storage(), digester),
                new DocumentReader(standby.index(), standby.storage(), digester), scope, this::originOf);
        topic = new TopicLookup(clients, index, digester, progress);
        recheck = new TopicRecheck(topic, pair, this::readApplied);
    }

    public TopicLookup topic() {
        return topic;
    }

    public List<InspectedCopy> copies() {
        return List.of(primary, standby);
    }

    public DocumentReader reader(InspectedCopy copy) {
        return copy.copy().isPrimary() ? pair.left() : pair.right();
    }

    IndexPair pair() {
        return pair;
    }

    TopicRecheck recheck() {
        return recheck;
    }

    /** An ingest pipeline may add the time of day, so the same record can give different content. */
    public boolean changesDocuments() {
        return primary.storage().changesDocuments() || standby.storage().changesDocuments();
    }

    /** Empty unless older documents may have expired in one of the copies. */
    public Optional<Instant> comparedSince() {
        return copies().stream().flatMap(copy -> copy.keptSince().stream()).max(Comparator.naturalOrder());
    }

    /** The id of a log line already says which record it is. */
    private OptionalLong originOf(long version) {
        if (!changesDocuments() || !(index.appends() || index.isQueued(version))) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(index.appends() ? 0 : QueuedIndex.offsetOf(version));
    }

    /** Compares the counts, a random sample, and what has changed since the last comparison. */
    public IndexResult sample() throws ClusterException, InterruptedException {
        return follow(Duration.ZERO);
    }

    /** The same, but it takes no new sample while the last one is younger than this, and nothing differs. */
    public IndexResult follow(Duration sampleEvery) throws ClusterException, InterruptedException {
        return new Round(this).follow(sampleEvery);
    }

    /** Compares every document. */
    public FullResult compareAll() throws ClusterException, InterruptedException {
        return new Round(this).compareAll(differences -> differences);
    }

    /** The same, but it hands each chunk of differences to a repair. The result has those that remain. */
    public FullResult compareAll(FullPass.Sink repair) throws ClusterException, InterruptedException {
        return new Round(this).compareAll(differences -> {
            repair.accept(differences);
            return findAgain(Difference.ids(differences));
        });
    }

    /** Those of these documents that differ now. */
    List<Difference> findAgain(List<DocumentId> ids) throws ClusterException, InterruptedException {
        recheck.begin();
        return recheck.confirm(pair.findSuspects(ids));
    }

    /** Reads the whole topic. Leaves out the documents that were written again since they were compared. */
    public Findings consultTopic(List<Difference> differences) throws ClusterException, InterruptedException {
        var found = topic.findLast(idsOf(differences));
        return new Findings(explain(differences, found, findRejections(idsOf(differences))), found.ends());
    }

    /** Reads only the newest records, and the dead letters only if they could decide a failover. */
    List<Finding> consultRecent(List<Difference> differences, long documents)
            throws ClusterException, InterruptedException {
        var ids = idsOf(differences);
        boolean areMany = Difference.count(differences) > Tolerance.of(documents) / 2;
        return ids.isEmpty()
                ? List.of()
                : explain(differences, topic.findRecent(ids::contains), areMany ? findRejections(ids) : Map.of());
    }

    private static Set<String> idsOf(List<Difference> differences) {
        return differences.stream().map(difference -> difference.id().id()).collect(Collectors.toSet());
    }

    private List<Finding> explain(List<Difference> differences, TopicLookup.Found found,
            Map<String, Set<ClusterId>> rejections) {
        return differences.stream()
                .map(each -> new Finding(each, each.id().routing() == null ? found.records().get(each.id().id()) : null,
                        rejections.getOrDefault(each.id().id(), Set.of())))
                .filter(finding -> finding.truth() == null || finding.truth().position().precedes(recheck.offsets()))
                .toList();
    }

    /** By id, the clusters that have a dead letter of it. */
    Map<String, Set<ClusterId>> findRejections(Set<String> ids) throws InterruptedException {
        var rejections = new HashMap<String, Set<ClusterId>>();
        var letters = new RejectedWrites(clients);
        letters.read(letters.origin(), letter -> {
            if (letter.copy().index().equals(index) && ids.contains(letter.id())) {
                rejections.computeIfAbsent(letter.id(), _ -> new HashSet<>()).add(letter.copy().cluster());
            }
        });
        return rejections;
    }

    /**
     * The offsets below which both copies have applied all records.
     *
     * @throws ClusterException if a copy is no longer the one that was inspected
     */
    public List<Long> readApplied() throws ClusterException, InterruptedException {
        return TopicState.combine(readApplied(primary), readApplied(standby), Math::min);
    }

    private List<Long> readApplied(InspectedCopy copy) throws ClusterException, InterruptedException {
        var now = new Inspector(clients, copy.copy()).inspectData();
        if (now.checkpoint().generation() != copy.generation()
                || !now.index().members().keySet().containsAll(copy.inspection().index().members().keySet())) {
            throw Obstacle.Kind.UNAVAILABLE
                    .exception("an index of " + copy.copy().id() + " was replaced or deleted during the comparison");
        }
        return now.checkpoint().offsets();
    }
}
