package io.evenkeel.core.decision.state;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.facts.DefinitionDifference;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is wrong in a cluster, apart from its lag. The more choice Evenkeel has, the less it accepts:
 *
 * <pre>
 *                                         failover from FAILED   other failover   switch or failback
 * it lacks more than 1 % of an index      blocks                 blocks           blocks
 * more than 1 % differ in any way         passes                 blocks           blocks
 * an alias is missing, or a type differs  passes                 blocks           blocks
 * any document differs                    passes                 passes           blocks
 * </pre>
 */
public record Doubts(Comparisons comparisons, Service service, ClusterId cluster) {

    /** The verdict for a switch or a failback. */
    public DataVerdict strictly(DataVerdict verdict) {
        return blocking(verdict,
                Stream.concat(
                        queues().flatMap(
                                known -> known.describeWrong().map(wrong -> wrong + known.howToRepair()).stream()),
                        replication().flatMap(KnownReplication::describeRejected).stream()));
    }

    /** The verdict for a failover from a cluster that still serves some searches. */
    public DataVerdict cautiously(DataVerdict verdict) {
        return blocking(verdict, queues().flatMap(known -> known.describeManyWrong().stream()));
    }

    private DataVerdict blocking(DataVerdict verdict, Stream<String> documents) {
        return Stream.concat(documents, describeBrokenSearches().stream())
                .findFirst()
                .filter(_ -> verdict.allowsMove())
                .<DataVerdict>map(DataVerdict.Behind::new)
                .orElse(verdict);
    }

    /** The first reason why searches must not fall back to the cluster. */
    public Optional<String> describeDamage() {
        return queues().flatMap(known -> known.describeIncomplete().stream())
                .findFirst()
                .or(() -> replication().flatMap(KnownReplication::describeDivergence))
                .or(this::describeBrokenSearches);
    }

    /** The first missing alias or other field type that has outlasted its grace period. */
    public Optional<String> describeBrokenSearches() {
        return comparisons.definitions(service)
                .stream()
                .flatMap(known -> known.lasting(service).stream())
                .filter(this::breaks)
                .findFirst()
                .map(this::describe);
    }

    /** For the page about a failover to this cluster. It has no grace period, because the deployment has stopped. */
    public Stream<String> describe(Instant now) {
        var definitions = comparisons.definitions(service)
                .stream()
                .flatMap(known -> known.differences().stream())
                .map(KnownDefinitions.Seen::difference)
                .filter(this::breaks)
                .limit(1)
                .map(this::describe);
        var direct = Stream.ofNullable(service.direct())
                .flatMap(_ -> comparisons.describeDirectDoubt(service, cluster).stream());
        return Stream
                .of(queues().flatMap(known -> known.describeWrong().stream()),
                        queues().flatMap(known -> known.describeOldComparison(now).stream()).limit(1), direct,
                        definitions, replication().flatMap(KnownReplication::describeRejected).stream())
                .flatMap(part -> part);
    }

    /** For the same page. Replication is asynchronous, so the last writes are only in the other cluster. */
    public Optional<String> describeUnreplicated(Instant failedAt) {
        return replication().flatMap(known -> known.lag(failedAt))
                .map(lag -> cluster + " may lack the last " + Math.max(1, lag.toSeconds()) + " s of direct writes");
    }

    private Optional<KnownReplication> replication() {
        return comparisons.replication(service, cluster);
    }

    private boolean breaks(DefinitionDifference difference) {
        return cluster.equals(service.primary()) ? difference.breaksPrimary() : difference.breaksStandby();
    }

    private String describe(DefinitionDifference difference) {
        return difference.describe(service.primary(), service.standby());
    }

    private Stream<KnownQueue> queues() {
        return comparisons.queues(service, cluster);
    }
}
