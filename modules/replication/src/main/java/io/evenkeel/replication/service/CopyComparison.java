package io.evenkeel.replication.service;

import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.alert.ReplicationProblems;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.facts.ReplicatedData.Cause;
import io.evenkeel.core.facts.ReplicatedData.Flaw;
import io.evenkeel.core.facts.Tolerance;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.elasticsearch.compare.DirectComparison;
import io.evenkeel.elasticsearch.compare.IndexPair;
import io.evenkeel.elasticsearch.compare.IndexResult;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.replication.IndexStatus;
import io.evenkeel.replication.ReplicationStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Verifies replication independently, by comparing samples of the actual documents as {@code evenkeel compare} does.
 *
 * <p>
 * It uses neither the positions nor the readers of replication, but only the time up to which an index is reported to
 * be complete. One turn samples an index. A later turn confirms the differences, once the reported time has passed the
 * time of the sample. One thread calls {@link #takeTurn}, and any thread may read the results.
 */
public final class CopyComparison {

    /** After this time, a turn starts no further sample, so that other comparisons get their share of the thread. */
    private static final Duration TURN = Duration.ofSeconds(3);
    private static final int INDICES_NAMED = 5;

    /**
     * A replication that this process is running: the cluster that it copies from, and its last status.
     *
     * @param results receives the UUID of each compared copy and how that copy differs, for the report
     */
    public record Running(ClusterId source, ReplicationStatus status, BiConsumer<String, Flaw> results) {}

    /**
     * A sample of one index whose suspected differences a later turn must confirm.
     *
     * @param uuids the UUIDs of the index and its copy, to detect that one of them was replaced in the meantime
     */
    private record Sample(DirectComparison comparison, DirectComparison.Pending pending, Instant at,
            List<String> uuids) {}

    private record Result(IndexResult found, List<DocumentId> differing) {}

    private final ReplicatedService service;
    private final Supplier<Optional<Running>> running;
    private final InstantSource clock;
    /** This map and the next two are keyed by index name. */
    private final Map<String, Sample> samples = new HashMap<>();
    private final Map<String, Instant> sampledAt = new HashMap<>();
    private final Map<String, Result> results = new ConcurrentSkipListMap<>();
    private volatile @Nullable ClusterId comparedFrom;

    /** @param running returns empty unless this process replicates the service */
    public CopyComparison(ReplicatedService service, Supplier<Optional<Running>> running, InstantSource clock) {
        this.service = service;
        this.running = running;
        this.clock = clock;
    }

    /** Returns whether replication is working for at least one index. */
    public boolean hasWork() {
        var now = running.get().orElse(null);
        return now != null && now.status().failure() == null
                && now.status().indices().stream().anyMatch(IndexStatus::follows);
    }

    /**
     * Finishes the samples that replication has caught up with, and starts the samples that are due.
     *
     * @param interval the minimum time between two samples of one index
     * @throws ClusterException if the comparison of an index failed. The other indices were still compared
     */
    public void takeTurn(Duration interval) throws ClusterException, InterruptedException {
        var now = running.get().orElse(null);
        if (now == null) {
            return;
        }
        forgetOtherIndices(now);
        var end = Deadline.after(TURN);
        var oldestFirst = Comparator.comparing((IndexStatus index) -> sampledAt.get(index.index()),
                Comparator.nullsFirst(Comparator.<Instant>naturalOrder()));
        ClusterException failure = null;
        for (var index : now.status().indices().stream().filter(IndexStatus::follows).sorted(oldestFirst).toList()) {
            try {
                finishIfPassed(index, now);
                if (!end.hasPassed() && isDue(index.index(), interval)) {
                    begin(index.index(), now.source());
                }
            } catch (ClusterException failed) {
                // Make the index due again at the next turn, after the indices that have waited longer.
                sampledAt.put(index.index(), clock.instant().minus(interval));
                failure = failed.kind().exception(index.index() + ": " + failed.getMessage());
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    private void forgetOtherIndices(Running now) {
        var names = now.source().equals(comparedFrom)
                ? now.status().indices().stream().map(IndexStatus::index).collect(Collectors.toSet())
                : Set.<String>of();
        Stream.of(samples, sampledAt, results).forEach(byName -> byName.keySet().retainAll(names));
        comparedFrom = now.source();
    }

    private boolean isDue(String index, Duration interval) {
        var last = sampledAt.get(index);
        return !samples.containsKey(index) && (last == null || !clock.instant().isBefore(last.plus(interval)));
    }

    private void begin(String index, ClusterId source) throws ClusterException {
        var names = new DirectComparison.Names(source, service.service().other(source));
        var uuids = readUuids(index, source);
        var pair = IndexPair.read(service.cluster(names.primary()).index(index),
                service.cluster(names.standby()).index(index), IndexPair.UNKNOWN_ORIGIN);
        var comparison = new DirectComparison(pair, names, Duration.ZERO, Progress.NONE);
        var last = results.get(index);
        var pending = comparison.sampleReplicated(last == null ? List.of() : last.differing());
        samples.put(index, new Sample(comparison, pending, clock.instant(), uuids));
        sampledAt.put(index, clock.instant());
    }

    private void finishIfPassed(IndexStatus index, Running now) throws ClusterException, InterruptedException {
        var sample = samples.get(index.index());
        var complete = index.progress().completeAsOf();
        if (sample != null && complete != null && complete.isAfter(sample.at())) {
            samples.remove(index.index());
            var found = sample.pending().finish();
            if (readUuids(index.index(), now.source()).equals(sample.uuids())) {
                results.put(index.index(), new Result(found, sample.comparison().confirmed()));
                var flaw = new Flaw(Cause.DIFFERS, index.index(), sample.comparison().lackingRight(), found.primary());
                now.results().accept(sample.uuids().getLast(), flaw.withUndeleted(sample.comparison().onlyRight()));
            } else {
                sampledAt.remove(index.index());
            }
        }
    }

    private List<String> readUuids(String index, ClusterId source) throws ClusterException {
        var uuids = new ArrayList<String>();
        for (var cluster : List.of(source, service.service().other(source))) {
            service.cluster(cluster).index(index).readStats().values().forEach(stats -> uuids.add(stats.uuid()));
        }
        return uuids;
    }

    /**
     * Returns the alert about documents that differ between the clusters, or its resolution. Returns empty while this
     * process does not replicate the service. Also returns empty if no difference is known but some index has not been
     * compared yet.
     */
    public Optional<ProblemReported> findDifferences() {
        var now = running.get().orElse(null);
        if (now == null || !now.source().equals(comparedFrom)) {
            return Optional.empty();
        }
        var problems = new ReplicationProblems(service.id());
        var differing = new TreeMap<String, IndexResult>();
        results.forEach((index, result) -> differing.put(index, result.found()));
        differing.values().removeIf(found -> found.differing() == 0 && found.searchDifference() == null);
        if (differing.isEmpty()) {
            boolean isCompared = now.status()
                    .indices()
                    .stream()
                    .allMatch(index -> results.containsKey(index.index()) || index.failure() != null
                            || index.state() == IndexStatus.State.CLOSED);
            return isCompared && !results.isEmpty() ? Optional.of(problems.noDifference()) : Optional.empty();
        }
        var findings = differing.entrySet()
                .stream()
                .limit(INDICES_NAMED)
                .map(each -> each.getKey() + ": " + each.getValue().describe() + ". For example, "
                        + findExample(each.getValue()));
        return Optional.of(
                problems.differences(findings.toList(), differing.values().stream().anyMatch(CopyComparison::isMuch)));
    }

    private static String findExample(IndexResult found) {
        String inSearches = found.searchDifference();
        return found.differing() == 0 && inSearches != null ? inSearches : found.examples().getFirst();
    }

    private static boolean isMuch(IndexResult found) {
        return !Tolerance.accepts(found.differing(), found.coverage().documents());
    }
}
