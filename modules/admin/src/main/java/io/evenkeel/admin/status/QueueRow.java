package io.evenkeel.admin.status;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.WriteQueue;
import io.evenkeel.core.whatif.DecisionSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A queued index in one of its clusters.
 *
 * @param documents writes that the cluster has not applied; null if that is unknown
 * @param seconds age of the oldest of them; null if that is unknown
 * @param problem why the index needs a restore or can't be checked, or what it has rejected; otherwise null
 */
public record QueueRow(String service, String cluster, String index, @Nullable Long documents, @Nullable Long seconds,
        boolean needsRestore, @Nullable String problem) {

    static List<QueueRow> list(DecisionSnapshot decision) {
        var rows = new ArrayList<QueueRow>();
        for (var service : decision.policies().decision().services()) {
            for (var queue : service.queues()) {
                rows.add(of(decision, service.id(), service.primary(), queue));
                rows.add(of(decision, service.id(), service.standby(), queue));
            }
        }
        return rows;
    }

    private static QueueRow of(DecisionSnapshot decision, ServiceId service, ClusterId cluster, WriteQueue queue) {
        var known = decision.state().comparisons().queue(cluster, queue.index()).orElse(null);
        if (known == null || known.isOutdated(queue, decision.asOf())) {
            return new QueueRow(service.value(), cluster.value(), queue.index(), null, null, false,
                    "not checked recently");
        }
        var reading = known.reading();
        var backlog = reading.backlog();
        return new QueueRow(service.value(), cluster.value(), queue.index(), backlog == null ? null : backlog.writes(),
                known.lag().map(Duration::toSeconds).orElse(null), reading.needsRestore(),
                reading.problem() == null ? known.describeRejected().orElse(null) : reading.problem());
    }
}
