package io.evenkeel.core.decision.state;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;

/**
 * Evenkeel may have blocked the writes of a service on a cluster. Stored before the block is requested, and removed
 * when it is known to be gone.
 *
 * @param incident of the switch that has set it
 */
public record WriteBlock(ServiceId service, ClusterId cluster, String incident) {

    public static String key(ServiceId service, ClusterId cluster) {
        return service + "/" + cluster;
    }

    public String key() {
        return key(service, cluster);
    }
}
