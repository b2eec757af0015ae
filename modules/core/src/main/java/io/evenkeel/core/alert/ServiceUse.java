package io.evenkeel.core.alert;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.health.event.ClusterState;
import java.util.Optional;

/**
 * What a service uses a cluster for.
 *
 * @param other the other cluster of the service
 * @param isServed whether clients of the service use this cluster now
 * @param hasFailedOver whether the service runs on its standby, or has moved since this cluster began to fail
 * @param isProved whether a search through its name has worked since traffic moved, and the other cluster can search
 *     the indices of the service
 * @param fallsBack whether the other cluster has the mark, and has no outage
 * @param allowsSwitch whether no gate refuses a planned switch to the inactive cluster
 * @param decision on the failover away from this cluster
 * @param readOnly why the other cluster refuses writes
 * @param doubts what is wrong in the other cluster, or that nothing checks its data
 */
record ServiceUse(ServiceId service, ClusterId other, ClusterState otherState, boolean isServed, boolean hasFailedOver,
        boolean isProved, boolean fallsBack, boolean allowsSwitch, Optional<KnownDecision> decision,
        Optional<String> readOnly, Optional<String> doubts) {}
