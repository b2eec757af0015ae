package io.evenkeel.core.facts;

import org.jspecify.annotations.Nullable;

/**
 * An instance of an Auto Scaling group.
 *
 * @param lifecycleState as Auto Scaling names it, such as {@code InService} or {@code Terminating:Wait}
 * @param healthy false once Auto Scaling is about to replace it
 * @param weight how much it counts towards the desired capacity, 1 unless the group has weights
 * @param machine state of the machine according to EC2
 * @param address its private address; null while EC2 could not be read
 */
public record ScalingInstance(String zone, String lifecycleState, boolean healthy, int weight, Machine machine,
        @Nullable String address) {

    private static final String IN_SERVICE = "InService";

    /** State of the machine, whatever its processes do. */
    public enum Machine {
        /** EC2 could not be read. */
        UNKNOWN,
        /** Running. Its own status check may fail, as it does during each reboot. */
        RUNNING,
        /** Stopped or terminated. */
        ENDED,
        /** The system status check failed: the host underneath has a problem. */
        IMPAIRED;

        /** A process that stops here does not come back by itself. */
        public boolean hasFailed() {
            return this == ENDED || this == IMPAIRED;
        }
    }

    /** A healthy instance of weight 1 whose machine runs. */
    public static ScalingInstance inService(String zone) {
        return new ScalingInstance(zone, IN_SERVICE, true, 1, Machine.RUNNING, null);
    }

    /** The same instance in another lifecycle state. */
    public ScalingInstance in(String nextLifecycleState) {
        return new ScalingInstance(zone, nextLifecycleState, healthy, weight, machine, address);
    }

    /** Somebody has taken it out of service on purpose, or keeps it in reserve. */
    public boolean isAside() {
        return lifecycleState.endsWith("Standby") || lifecycleState.startsWith("Warmed");
    }

    /** It is aside or on its way back, so its node need not run. */
    public boolean isExcused() {
        return isAside() || lifecycleState.startsWith("Pending");
    }

    /** It stays, so that nodes and shard copies on it count. */
    public boolean stays() {
        return lifecycleState.equals(IN_SERVICE) && healthy;
    }
}
