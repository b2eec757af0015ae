package io.evenkeel.core.alert;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.health.event.ClusterState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The role of a cluster for one service, with the facts that the alert about this cluster needs.
 *
 * @param other the other cluster of the service
 * @param isServed whether clients of the service currently use this cluster
 * @param hasFailedOver whether the service runs on its standby, or has moved since this cluster began to fail
 * @param isProved whether a search through the DNS name has succeeded since traffic moved, and the other cluster can
 *     search the indices of the service
 * @param fallsBack whether the other cluster has the fallback alias and no outage
 * @param allowsSwitch whether all gates allow a planned switch to the passive cluster
 * @param decision the decision on a failover away from this cluster
 * @param readOnly why the other cluster rejects writes; empty for a block that a move there removes
 * @param caveats what is wrong with the other cluster, or a note that its data is not checked
 * @param keepsFailing whether this cluster has recently failed and recovered several times
 * @param url the URL at which applications reach this cluster
 */
record ServiceUse(ServiceId service, ClusterId other, ClusterState otherState, boolean isServed, boolean hasFailedOver,
        boolean isProved, boolean fallsBack, boolean allowsSwitch, Optional<KnownDecision> decision,
        Optional<String> readOnly, Optional<String> caveats, boolean keepsFailing, Optional<String> url) {

    /** Returns whether the state of the cluster is a reason to move the traffic of this service. */
    boolean hasReasonToMove() {
        return decision.filter(KnownDecision::hasEvidence).isPresent();
    }

    /**
     * Returns whether the clients use the other cluster, and cannot rely on it either. An unknown state counts only
     * after a failover, when the alert would otherwise say that the service works.
     */
    boolean isStranded() {
        return !isServed && switch (otherState) {
            case FAILED, QUORUM_LOST, OVERLOADED -> true;
            case UNKNOWN, RETIRED -> hasFailedOver && isProved;
            case HEALTHY, DEGRADED -> false;
        };
    }

    /** Returns the names of the services, separated by commas. */
    static String names(List<ServiceUse> uses) {
        return uses.stream().map(use -> use.service().value()).collect(Collectors.joining(", "));
    }
}
