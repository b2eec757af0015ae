package io.evenkeel.core.data;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.facts.DefinitionDifference;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.time.Gaps;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Answers whether a cluster has the data of the service's other cluster. It collects the facts of all indices, and lets
 * a {@link Strictness} judge them. The gates, the fallback alias, the rewind permit, the status and the alerts all use
 * this class.
 */
public record DataJudge(Comparisons comparisons, Service service, ClusterId cluster, Instant now) {

    public DataVerdict judge(Strictness strictness) {
        if (!service.checksData()) {
            return new DataVerdict.NotChecked("data not checked, because " + service.id() + " has checkData: false");
        }
        return strictness.judge(findFacts(strictness));
    }

    /** Returns what clients would notice if traffic moved although the verdict blocks that. */
    public String describeCost(Strictness strictness) {
        String costs = findFacts(strictness).stream()
                .filter(strictness::blocks)
                .map(DataJudge::describeCost)
                .distinct()
                .collect(Collectors.joining(", and "));
        return "With --force, " + cluster + " " + (costs.isEmpty() ? "may lack the newest writes" : costs);
    }

    /**
     * Lists what a failover to this cluster would lose, for the operator who must approve it. The first line is the
     * most important one. Never empty.
     */
    public List<String> describeLoss(Strictness strictness) {
        var verdict = judge(strictness);
        if (verdict instanceof DataVerdict.NotChecked) {
            return List.of("Unknown: " + service.describeUnchecked(cluster).orElseThrow());
        }
        var lines = new ArrayList<String>();
        describeCompleteness().ifPresent(complete -> lines
                .add(complete + ". Any later writes to " + service.other(cluster) + " would be missing"));
        if (!verdict.allowsMove()) {
            lines.addFirst(
                    cluster + " may lack too much data, so an approval alone moves no traffic: " + verdict.detail());
        } else if (lines.isEmpty() || hasUnreplicatedIndices()) {
            lines.add("The last check of the data found: " + verdict.detail());
        }
        lines.addAll(describeProblems());
        return lines;
    }

    private boolean hasUnreplicatedIndices() {
        var direct = service.direct();
        return !service.queues().isEmpty() || (direct != null && direct.names().size() > service.replicated().size());
    }

    private static String describeCost(DataFact fact) {
        return switch (fact) {
            case DataFact.Lag lag -> lag.cost();
            case DataFact.PendingDeletes _ -> "would still return deleted documents";
            case DataFact.Missing _,
                    DataFact.Differing _ -> "would serve searches without the right documents";
            case DataFact.BrokenSearches _ -> "would fail the searches that depend on this";
            case DataFact.OtherHistory other -> other.cost();
            case DataFact.Unknown _ -> DataFact.UNKNOWN_LOSS;
            case DataFact.OutOfSync _,
                    DataFact.NotCompared _ -> "may differ from the active cluster";
        };
    }

    private List<DataFact> findFacts(Strictness strictness) {
        var excuses = findExcuses(strictness);
        var facts = new ArrayList<DataFact>();
        if (service.direct() != null) {
            var checkedAt = replication().flatMap(KnownReplication::checkedAt).orElse(null);
            facts.addAll(comparisons.agents().findFacts(service, cluster, strictness, excuses.all(), checkedAt, now));
        }
        facts.addAll(findFactsOfWriters(excuses));
        return facts;
    }

    private Excuses findExcuses(Strictness strictness) {
        var source = service.other(cluster);
        var failed = comparisons.outages().periods(source, ClusterState.FAILED, now);
        var overloadedSince = comparisons.outages().since(source, ClusterState.OVERLOADED);
        if (overloadedSince != null && !strictness.assumesFailure()) {
            // An operator has chosen to leave an overloaded cluster. It often cannot be read, just like a FAILED one.
            failed = failed.plus(List.of(new Gaps.Gap(overloadedSince, now)));
        }
        return comparisons.agents().findExcuses(service, source, failed, now);
    }

    private List<DataFact> findFactsOfWriters(Excuses excuses) {
        var facts = new ArrayList<DataFact>();
        if (!service.replicated().isEmpty()) {
            facts.addAll(replication().map(known -> new ReplicationFacts(service, known).list(excuses, now))
                    .orElseGet(() -> neverChecked("the replication into " + cluster)));
        }
        for (var queue : service.queues()) {
            facts.addAll(comparisons.queue(cluster, queue.index())
                    .map(known -> known.facts(queue, comparisons.outages().changedAt(cluster), now))
                    .orElseGet(() -> neverChecked(cluster + "/" + queue.index())));
        }
        describeBrokenSearches().map(DataFact.BrokenSearches::new).ifPresent(facts::add);
        return facts;
    }

    private static List<DataFact> neverChecked(String what) {
        return List.of(new DataFact.Unknown(what + " was never checked"));
    }

    /**
     * Describes the first problem that rules out fallback searches and that will not pass by itself. So it ignores a
     * lag, and anything that is unknown.
     */
    public Optional<String> describeDamage() {
        return findFactsOfWriters(Excuses.NONE).stream()
                .filter(fact -> !(fact instanceof DataFact.Lag || fact instanceof DataFact.PendingDeletes
                        || fact instanceof DataFact.Unknown))
                .filter(Strictness.FALLBACK::blocks)
                .map(DataFact::detail)
                .findFirst();
    }

    /** Describes the first missing alias or differing field type that has outlasted its grace period. */
    public Optional<String> describeBrokenSearches() {
        return describeBroken(
                comparisons.definitions(service).stream().flatMap(known -> known.lasting(service).stream()));
    }

    private Optional<String> describeBroken(Stream<DefinitionDifference> differences) {
        return differences
                .filter(found -> cluster.equals(service.primary()) ? found.breaksPrimary() : found.breaksStandby())
                .findFirst()
                .map(found -> found.describe(service.primary(), service.standby()));
    }

    /**
     * Lists the data problems apart from the lag, for the alert about a failover to this cluster. Definitions that
     * differ get no grace period here, because a deployment that was in progress has stopped.
     */
    public List<String> describeProblems() {
        var lines = new ArrayList<String>();
        var queues = comparisons.queues(service, cluster).toList();
        queues.forEach(known -> known.describeWrong().ifPresent(lines::add));
        queues.stream().flatMap(known -> known.describeOldComparison(now).stream()).limit(1).forEach(lines::add);
        if (service.direct() != null) {
            comparisons.agents().describeLastDifference(service, cluster).ifPresent(lines::add);
        }
        describeBroken(comparisons.definitions(service)
                .stream()
                .flatMap(known -> known.differences().stream())
                .map(KnownDefinitions.Seen::difference)).ifPresent(lines::add);
        replication().ifPresent(known -> lines.addAll(new ReplicationFacts(service, known).describeFlaws()));
        return lines;
    }

    /**
     * States up to which time the cluster has every write to the replicated indices. Nothing is excused here, so that
     * an operator can reindex from that time on. Empty if no such time is known.
     */
    public Optional<String> describeCompleteness() {
        return replication().flatMap(known -> new ReplicationFacts(service, known).describeCompleteness());
    }

    /**
     * Returns the age of the oldest write or delete that the replicated indices may lack. Nothing is excused here.
     * Empty if it is unknown, as during an initial sync.
     */
    public Optional<Duration> replicationLag() {
        return replication().flatMap(known -> new ReplicationFacts(service, known).lag(now));
    }

    /**
     * Returns whether the replicated indices were complete until applications wrote to them, at most {@code maxLag}
     * ago.
     */
    public boolean wasCompleteUntilWritten() {
        var known = replication().orElse(null);
        var lag = replicationLag().orElse(null);
        return known != null && lag != null
                && service.replicated()
                        .stream()
                        .allMatch(entry -> lag.compareTo(entry.maxLag()) <= 0
                                && known.wasWrittenOnlyAfter(now.minus(entry.maxLag())));
    }

    private Optional<KnownReplication> replication() {
        return comparisons.replication(service, cluster);
    }
}
