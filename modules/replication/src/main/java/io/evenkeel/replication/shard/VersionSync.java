package io.evenkeel.replication.shard;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.bulk.BulkRequest;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.elasticsearch.index.DocumentReader;
import io.evenkeel.elasticsearch.index.VersionSum;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.ConcurrencyLimits;
import io.evenkeel.replication.cluster.Pager;
import io.evenkeel.replication.cluster.PrimaryShard;
import io.evenkeel.replication.cluster.Searchable;
import io.evenkeel.replication.definition.IndexDefinition;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.KeptVersions;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.SeqNoRange;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes external versions in one shard, and gives them to the documents that were copied without them. A wrong
 * version blocks no move, so a failure here is only a warning. Thread-safe.
 */
public final class VersionSync {

    /**
     * Kafka's offsets exceed the bound of {@link VersionSum} within about as many documents as a topic has partitions.
     */
    private static final int SAMPLE_SIZE = 200;
    private static final int IDS_AT_ONCE = 1_000;
    /** A replica promotion or a takeover by another process fails fewer attempts. */
    private static final int ATTEMPTS_BEFORE_REPORT = 5;
    /** After this time, the shard's delete search and other shards get their turn. */
    private static final Duration TURN = Duration.ofSeconds(2);

    private final Clusters clusters;
    private final IndexDefinition definition;
    private final int number;
    private final ShardWriter writer;
    private final VersionChoice choice;
    /** The shard is sampled at the start, and whenever its writes have doubled. A single pass may read too few. */
    private volatile long nextSampleAt;
    private volatile @Nullable Failure failure;
    private volatile @Nullable String refusal;
    private final AtomicInteger failedAttempts = new AtomicInteger();

    VersionSync(Clusters clusters, IndexDefinition definition, int number, ShardWriter writer, VersionChoice choice) {
        this.clusters = clusters;
        this.definition = definition;
        this.number = number;
        this.writer = writer;
        this.choice = choice;
    }

    /** Returns whether {@link #run} has something to do, now or once copying has advanced. */
    public boolean isPending() {
        var position = writer.find().orElse(null);
        if (position == null || position.stopped() != null) {
            return false;
        }
        // A planned switch needs a copy that has come to rest, and an index without writes needs no versions.
        return choice.keepsVersions() != (position.versions() != null) || isSampleDue(position)
                || (position.lacksVersions() && !definition.isReadOnly());
    }

    /** Returns why the last attempts have failed. */
    public Optional<Failure> findFailure() {
        return isPending() && failedAttempts.get() >= ATTEMPTS_BEFORE_REPORT
                ? Optional.ofNullable(failure)
                : Optional.empty();
    }

    /** Returns the id of a document that has kept a higher version than in the source. */
    public Optional<String> findTooHigh() {
        return writer.findTooHigh();
    }

    /** Describes a document that has kept a wrong version, because the target has rejected it in this process. */
    public Optional<String> findRefusal() {
        return Optional.ofNullable(refusal);
    }

    /** Makes the position and the {@link VersionChoice} of the index agree. */
    void followChoice() throws ClusterException {
        synchronized (writer) {
            var position = writer.position();
            if (position.versions() != null) {
                choice.recognize();
            }
            if (choice.keepsVersions() != (position.versions() != null)) {
                writer.store(position.withVersions(position.versions() == null
                        ? KeptVersions.startingAfter(position.source().highestCopied())
                        : null));
            }
        }
    }

    /**
     * Adds a page to the evidence of a pass.
     *
     * @param checkpoint that of the pass. Above it, the pass may read a document twice
     */
    void observe(VersionSum pass, List<Hit> page, long checkpoint) throws ClusterException {
        long writes = 0;
        for (var hit : page) {
            if (hit.seqNo() <= checkpoint) {
                pass.add(hit.version());
                writes = hit.seqNo() + 1;
            }
        }
        if (writes > 0 && pass.provesExternal(writes, 0)) {
            choice.recognize();
        }
        followChoice();
    }

    /** Call this after a pass that has read the whole shard, because no sample could add to its evidence. */
    void skipSample() {
        nextSampleAt = 2 * (writer.position().source().copiedUpTo() + 1);
    }

    private boolean isSampleDue(Position position) {
        long writes = position.source().writtenUpTo() + 1;
        return choice.needsEvidence() && writes > 0 && writes >= nextSampleAt;
    }

    /** Looks for external versions in the newest documents of the source, if that is due. */
    void sample(PrimaryShard source, PrimaryShard target) throws InterruptedException {
        if (isSampleDue(writer.position())) {
            attempt(() -> takeSample(source, target));
        }
    }

    private void takeSample(PrimaryShard source, PrimaryShard target) throws ClusterException, InterruptedException {
        var position = writer.position();
        if (isSampleDue(position)) {
            int size = Math.min(SAMPLE_SIZE, definition.follow(source.index(), target.index()).maxHits());
            var sum = new VersionSum();
            source.find(DocumentReader.ALL, size, Map.of("sort", Searchable.bySeqNo("desc")), false)
                    .forEach(hit -> sum.add(hit.version()));
            // During a rewind, the copy has documents that the source never had.
            if (sum.provesExternal(source.awaitDurable().stats().maxSeqNo() + 1,
                    position.needsRewind() ? 0 : position.target().documents())) {
                choice.recognize();
            }
            skipSample();
        }
        followChoice();
    }

    /**
     * Works for a short time, unless initial syncs use all slots. It moves documents in the target, so it must not
     * overlap with a delete search of this shard.
     *
     * @param proceed throws if the index must no longer be written
     */
    public void run(IndexMetadata original, IndexMetadata copy, ConcurrencyLimits.Work proceed)
            throws InterruptedException {
        attempt(() -> clusters.limits().runIfFree(ConcurrencyLimits.Lane.SYNC, () -> {
            var source = PrimaryShard.read(clusters.source(), original, number);
            var target = PrimaryShard.read(clusters.target(), copy, number);
            var position = writer.position();
            if (source.term() != position.source().term()
                    || position.findLoss(source.stats(), target.stats()).isPresent()) {
                throw source.replaced();
            }
            takeSample(source, target);
            var pager = Pager.forIds();
            for (var end = Deadline.after(TURN); !end.hasPassed() && isCheckDue(writer.position());) {
                proceed.run();
                checkPage(source, target, pager);
            }
        }));
    }

    private void attempt(ConcurrencyLimits.Work work) throws InterruptedException {
        try {
            work.run();
            failedAttempts.set(0);
        } catch (ClusterException failed) {
            failure = Failure.of(failed);
            failedAttempts.incrementAndGet();
        }
    }

    private boolean isCheckDue(Position position) {
        return position.lacksVersions() && !position.needsRewind() && !definition.isReadOnly()
                && position.source().copiedUpTo() >= requireNonNull(position.versions()).dueAt();
    }

    private void checkPage(PrimaryShard source, PrimaryShard target, Pager pager)
            throws ClusterException, InterruptedException {
        var versions = requireNonNull(writer.position().versions());
        var range = new SeqNoRange(requireNonNull(versions.checkedUpTo()), versions.dueAt());
        var format = definition.follow(source.index(), target.index());
        var page = pager.next(source, range, Math.min(IDS_AT_ONCE, format.maxHits()), false);
        var listed = page.hits().stream().filter(hit -> range.contains(hit.seqNo())).toList();
        var shard = new RemoteTargetShard(target, definition, format, clusters.limits());
        var before = shard.get(listed.stream().map(Hit::documentId).toList());
        // If the source began as a copy of the target, a higher version in the target may be the true one.
        boolean mayLower = !versions.isTargetAhead() && !source.index().createdAt().isAfter(target.index().createdAt());
        var wrong = listed.stream().filter(hit -> isWrong(hit, before.get(hit.id()), mayLower)).map(Hit::id).toList();
        long end = Math.min(page.end(), range.upTo());
        if (!wrong.isEmpty()) {
            Pager.forDocuments(clusters.source())
                    .visit(source, Searchable.query(wrong), new SeqNoRange(range.after(), end), format.maxHits(),
                            format.inSource(), documents -> copyAgain(source, shard, documents, before));
        }
        boolean keepsHigher = !mayLower && listed.stream().anyMatch(hit -> isHigher(hit, before.get(hit.id())));
        writer.update(position -> position.lacksVersions()
                ? position.withVersions(requireNonNull(position.versions()).checked(end, keepsHigher))
                : position);
    }

    private static boolean isWrong(Hit original, @Nullable Hit copy, boolean mayLower) {
        return (copy != null && copy.version() < original.version()) || (mayLower && isHigher(original, copy));
    }

    private static boolean isHigher(Hit original, @Nullable Hit copy) {
        return copy != null && copy.version() > original.version();
    }

    /**
     * Leaves out the documents that a pass has written since {@code before}, because they may be newer, and those that
     * are sent again anyway.
     */
    private void copyAgain(PrimaryShard source, TargetShard target, List<Hit> documents, Map<String, Hit> before)
            throws ClusterException, InterruptedException {
        var _ = source.awaitDurable();
        for (var part : BulkRequest.split(documents, Hit::bytes)) {
            synchronized (writer) {
                var now = new HashMap<>(target.get(part.stream().map(Hit::documentId).toList()));
                now.values().removeIf(hit -> hit.seqNo() != requireNonNull(before.get(hit.id())).seqNo());
                writer.position().findDiffering().forEach(id -> now.remove(id.id()));
                var unchanged = part.stream().filter(hit -> hit.source() != null && now.containsKey(hit.id())).toList();
                writer.write(target, unchanged, List.of(), position -> withoutIntact(position, target, now));
            }
        }
    }

    /**
     * The mapping may have become stricter since a document was copied. If the target then rejects its version, the
     * copy still has its content, and so is complete.
     *
     * @param before the documents of the target before the write
     */
    private Position withoutIntact(Position position, TargetShard target, Map<String, Hit> before)
            throws ClusterException {
        var refused = position.rejectedIds().stream().filter(id -> before.containsKey(id.id())).toList();
        var after = target.get(refused);
        var intact = refused.stream()
                .map(DocumentId::id)
                .filter(id -> after.containsKey(id) && after.get(id).seqNo() == requireNonNull(before.get(id)).seqNo())
                .toList();
        if (!intact.isEmpty()) {
            String reason = requireNonNull(position.rejected().get(intact.getFirst())).reason();
            refusal = "document " + intact.getFirst() + " keeps another version than in the source, because "
                    + requireNonNullElse(reason, "the target rejects it");
        }
        return position.withRejected(intact, Map.of());
    }
}
