package io.evenkeel.admin.status;

import io.evenkeel.admin.FleetView;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.health.event.Vote;
import java.util.List;
import java.util.Optional;

/**
 * One cluster with all of its nodes.
 *
 * @param votes of the vantages at the newest transition of the cluster
 */
public record ClusterDetail(ClusterRow status, List<Vote> votes) {

    /** Empty if there is no such cluster. */
    public static Optional<ClusterDetail> read(FleetView fleet, String name) {
        var decision = fleet.decision();
        return ClusterRow.list(fleet, decision)
                .stream()
                .filter(row -> row.name().equals(name))
                .findFirst()
                .map(row -> new ClusterDetail(row, decision.state().cluster(new ClusterId(name)).votes()));
    }
}
