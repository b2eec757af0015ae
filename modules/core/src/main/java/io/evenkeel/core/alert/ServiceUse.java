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
 * @param hasFailedOver whether the service runs on its standby, and so cannot fail over
 * @param isProved whether a search through its name has worked since traffic moved
 * @param decision on the failover away from this cluster
 * @param undo the command that moves traffic back after a failover; empty if it is unknown
 */
record ServiceUse(ServiceId service, ClusterId other, ClusterState otherState, boolean isServed, boolean hasFailedOver,
        boolean isProved, Optional<KnownDecision> decision, String undo) {}
