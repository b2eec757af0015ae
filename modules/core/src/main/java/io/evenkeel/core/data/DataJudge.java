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
        var complete = describeCompleteness();
        if (complete.isPresent()) {
            lines.add(complete.get() + ". Any later writes to " + service.other(cluster) + " would be missing");
        }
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
            case DataFact.PendingDeletes _,
                    DataFact.Undeleted _ -> "would still return deleted documents";
            case DataFact.Missing _,
                    DataFact.Differing _ -> "would serve searches without the right documents";
            case DataFact.BrokenSearches _ -> "would return errors or wrong results to the clients that depend on this";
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
        var overloaded = overloadedSince == null || strictness.assumesFailure()
                ? Gaps.NONE
                : new Gaps(List.of(new Gaps.Gap(overloadedSince, now)));
        return comparisons.agents().findExcuses(service, source, failed, overloaded, now);
    }

    private List<DataFact> findFactsOfWriters(Excuses excuses) {
        var facts = new ArrayList<DataFact>();
        var replication = replication();
        if (replication.isPresent()) {
            facts.addAll(new ReplicationFacts(service, replication.get()).list(excuses, now));
        } else if (!service.replicated().isEmpty()) {
            facts.add(neverChecked("the replication into " + cluster));
        }
        for (var queue : service.queues()) {
            var known = comparisons.queue(cluster, queue.index());
            if (known.isPresent()) {
                facts.addAll(known.get().facts(queue, comparisons.outages().changedAt(cluster), now));
            } else {
                facts.add(neverChecked(cluster + "/" + queue.index()));
            }
        }
        findBrokenSearches().ifPresent(facts::add);
        return facts;
    }

    private static DataFact neverChecked(String what) {
        return new DataFact.Unknown(what + " was never checked");
    }

    /**
     * Describes the first problem that rules out fallback searches and that will not pass by itself. So it ignores a
     * lag, deleted documents, which are better than an outage, and anything that is unknown.
     */
    public Optional<String> describeDamage() {
        for (var fact : findFactsOfWriters(Excuses.NONE)) {
            boolean isIgnored = fact instanceof DataFact.Lag || fact instanceof DataFact.PendingDeletes
                    || fact instanceof DataFact.Undeleted || fact instanceof DataFact.Unknown;
            if (!isIgnored && Strictness.FALLBACK.blocks(fact)) {
                return Optional.of(fact.detail());
            }
        }
        return Optional.empty();
    }

    /** Returns whether a difference that breaks searches blocks this kind of move. */
    public boolean breaksSearches(Strictness strictness) {
        var broken = findBrokenSearches();
        return broken.isPresent() && strictness.blocks(broken.get());
    }

    /** Finds the first difference that breaks searches and has outlasted its grace period. */
    private Optional<DataFact> findBrokenSearches() {
        var definitions = comparisons.definitions(service).orElse(null);
        if (definitions == null) {
            return Optional.empty();
        }
        var outages = comparisons.outages().periods(service.other(cluster), now);
        var old = describeBroken(definitions, definitions.lasting(service, outages));
        var found = old.isPresent() ? old : describeBroken(definitions, definitions.lasting(service));
        if (found.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new DataFact.BrokenSearches(old.isPresent(),
                found.get() + ". Repair it in " + cluster + ", or list it in ignoreDefinitions"));
    }

    private Optional<String> describeBroken(KnownDefinitions definitions, List<DefinitionDifference> differences) {
        for (var found : differences) {
            if (found.breaks(service, cluster)) {
                return Optional.of(definitions.describe(found, service, now));
            }
        }
        return Optional.empty();
    }

    /**
     * Lists the data problems apart from the lag, for the alert about a failover to this cluster. Definitions that
     * differ get no grace period here, because a deployment that was in progress has stopped.
     */
    public List<String> describeProblems() {
        var lines = new ArrayList<String>();
        var queues = comparisons.queues(service, cluster).toList();
        queues.forEach(known -> known.describeWrong().ifPresent(lines::add));
        for (var known : queues) {
            var old = known.describeOldComparison(now);
            if (old.isPresent()) {
                lines.add(old.get());
                break;
            }
        }
        if (service.direct() != null) {
            lines.addAll(comparisons.agents().describeProblems(service, cluster));
        }
        var definitions = comparisons.definitions(service);
        if (definitions.isPresent()) {
            var differences = definitions.get().differences().stream().map(KnownDefinitions.Seen::difference).toList();
            describeBroken(definitions.get(), differences).ifPresent(lines::add);
        }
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
     * Names the writes that replication has seen in the source, but has not copied. While the source works, most of
     * them are only on their way.
     */
    public Optional<String> describeMissingWrites() {
        return replication().flatMap(known -> new ReplicationFacts(service, known).describeMissingWrites());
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
        if (known == null || lag == null) {
            return false;
        }
        for (var entry : service.replicated()) {
            if (lag.compareTo(entry.maxLag()) > 0 || !known.wasWrittenOnlyAfter(now.minus(entry.maxLag()))) {
                return false;
            }
        }
        return true;
    }

    private Optional<KnownReplication> replication() {
        return comparisons.replication(service, cluster);
    }
}
