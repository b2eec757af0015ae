package io.evenkeel.admin.status;

import io.evenkeel.core.data.KnownReplication;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.facts.CopiedIndices;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.facts.SyncProgress;
import io.evenkeel.core.whatif.DecisionSnapshot;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The replication of a service into its passive cluster.
 *
 * @param seconds the lag: the cluster has every write and delete that is older than this; null if it has not caught up
 * @param unreplicated the number of writes that rewinds have saved in both clusters; null if either cluster may have
 *     more
 * @param problem why replication is stopped or waiting; otherwise null
 * @param sync the progress of an initial sync or a rewind; null if none is measured
 * @param versioned up to 20 of the indices whose copies get their external versions
 */
public record ReplicationRow(String service, String cluster, ReplicationReading.State state, @Nullable Long seconds,
        @Nullable Long unreplicated, @Nullable String problem, @Nullable SyncProgress sync, List<String> versioned) {

    static List<ReplicationRow> list(DecisionSnapshot decision) {
        return decision.policies()
                .decision()
                .services()
                .stream()
                .filter(service -> !service.replicated().isEmpty())
                .map(service -> of(decision, service))
                .toList();
    }

    private static ReplicationRow of(DecisionSnapshot decision, DecisionPolicy.Service service) {
        var comparisons = decision.state().comparisons();
        var cluster = service.other(decision.state().activeOrPrimary(service));
        var known = comparisons.replication(service, cluster);
        var state = known.filter(each -> each.failure() == null)
                .map(each -> each.reading().state())
                .orElse(ReplicationReading.State.UNKNOWN);
        String problem = known.isEmpty() ? "not checked yet" : known.get().problem().orElse(null);
        boolean isCounted = state == ReplicationReading.State.COPYING && problem == null;
        return new ReplicationRow(service.id().value(), cluster.value(), state,
                comparisons.about(service, cluster, decision.asOf())
                        .replicationLag()
                        .map(Duration::toSeconds)
                        .orElse(null),
                isCounted ? comparisons.countUnreplicated(service) : null, problem,
                known.flatMap(each -> each.findSync(decision.asOf())).orElse(null),
                known.flatMap(KnownReplication::findIndices).map(CopiedIndices::versioned).orElse(List.of()));
    }
}
