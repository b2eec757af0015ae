package io.evenkeel.core.decision.state;

import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.cluster.ClusterId;
import java.time.Instant;
import java.util.Collections;
import java.util.SortedSet;

/**
 * A request whose effect is not seen yet. A replacement stays in flight, and counts as a missing node, until the
 * cluster has its data nodes again.
 *
 * @param faultKey the fault that it answers
 * @param dataNodes data nodes that must be UP before another node is replaced; 0 for a failover
 * @param excused names of data nodes that are not counted as UP: they were missing already, and a person has resumed
 * @param effective whether an outcome reported success
 * @param overdueAt from then on a person must release a replacement, and a failover is requested again
 * @param progress the newest one that was published; empty when there is none
 */
public record InFlightRequest(ActionRequest request, String faultKey, ClusterId cluster, int dataNodes,
        SortedSet<String> excused, boolean effective, Instant overdueAt, String progress) {

    public InFlightRequest {
        excused = Collections.unmodifiableSortedSet(excused);
    }

    public InFlightRequest done() {
        return new InFlightRequest(request, faultKey, cluster, dataNodes, excused, true, overdueAt, progress);
    }

    public InFlightRequest at(String nextProgress) {
        return new InFlightRequest(request, faultKey, cluster, dataNodes, excused, effective, overdueAt, nextProgress);
    }

    public boolean isOverdue(Instant now) {
        return !now.isBefore(overdueAt);
    }
}
