package io.evenkeel.core.health.policy;

import java.time.Duration;

/** The default values of a health policy. The configuration reference explains each of them. */
public final class HealthDefaults {

    /**
     * The number of consecutive failed probes after which a vantage point votes DOWN. At an interval of 30 s, a single
     * lost packet is not enough, and a failure is detected within 90 s.
     */
    public static final int FAILURE_THRESHOLD = 3;

    /**
     * The number of consecutive successful probes after which a vantage point votes UP. A single success may be chance.
     * Gatus also uses 2.
     */
    public static final int SUCCESS_THRESHOLD = 2;

    public static final Duration MINIMUM_HEALTHY = Duration.ofSeconds(60);

    /** How long the failed probes of a new node are ignored, so that its EC2 instance can boot and join the cluster. */
    public static final Duration STARTUP_GRACE = Duration.ofMinutes(5);

    /**
     * The number of refused re-probes that confirm that a node is dead. They run at 0, 250 and 500 ms. Elasticsearch
     * itself removes a killed node after 0.3 to 0.5 s.
     */
    public static final int CONFIRMATIONS = 3;

    /**
     * A node that the master still lists this long after its first failure is UNREACHABLE instead of DOWN. This is
     * longer than the 33 s after which Elasticsearch 9.2 removes a node that hangs.
     */
    public static final Duration CONTRADICTION_AFTER = Duration.ofSeconds(45);

    public static final Duration OVERRIDE_FLAPPING_AFTER = Duration.ofSeconds(60);

    public static final Flapping FLAPPING = new Flapping(3, 1, Duration.ofMinutes(10));

    /**
     * A vantage point that publishes no probe result for this long loses its vote. This is three intervals of 30 s,
     * plus a timeout of 3 s, plus 1 s.
     */
    public static final Duration STALE_AFTER = Duration.ofSeconds(94);

    /**
     * The failure of a probe that started later than this does not count, because the agent itself may be overloaded.
     * Redis Sentinel uses the same 2 s for its TILT mode.
     */
    public static final Duration MAX_LATENESS = Duration.ofSeconds(2);

    private HealthDefaults() {}

    public static NodePolicy node() {
        return new NodePolicy(FAILURE_THRESHOLD, SUCCESS_THRESHOLD, MINIMUM_HEALTHY, STARTUP_GRACE, CONFIRMATIONS,
                CONTRADICTION_AFTER, OVERRIDE_FLAPPING_AFTER, FLAPPING, STALE_AFTER);
    }

    static HealthPolicy policy(String revision) {
        return new HealthPolicy(revision, node(),
                new ClusterPolicy(FAILURE_THRESHOLD, SUCCESS_THRESHOLD, MINIMUM_HEALTHY));
    }
}
