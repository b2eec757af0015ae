package io.evenkeel.core.health.policy;

import java.time.Duration;

/** Default values of a policy. The configuration reference has them with their reasons. */
public final class HealthDefaults {

    /** At an interval of 30 s: one lost packet is not enough, and a failure is found within 90 s. */
    public static final int FAILURE_THRESHOLD = 3;

    /** One success can be luck. Gatus uses 2, too. */
    public static final int RECOVERY_THRESHOLD = 2;

    public static final Duration MINIMUM_HEALTHY = Duration.ofSeconds(60);

    /** Time for a new instance to boot and to join its cluster. */
    public static final Duration STARTUP_GRACE = Duration.ofMinutes(5);

    /** Refused at 0, 250 and 500 ms. Elasticsearch itself removes a killed node after 0.3 to 0.5 s. */
    public static final int CONFIRMATIONS = 3;

    /** Elasticsearch 9.2 removes a node that hangs after 33 s. */
    public static final Duration CONTRADICTION_AFTER = Duration.ofSeconds(45);

    public static final Duration OVERRIDE_FLAPPING_AFTER = Duration.ofSeconds(60);

    public static final Flapping FLAPPING = new Flapping(3, 1, Duration.ofMinutes(10));

    /** Three intervals of 30 s, a timeout of 3 s, and 1 s. */
    public static final Duration STALE_AFTER = Duration.ofSeconds(94);

    /** As in Redis Sentinel: a process that runs 2 s late does not trust its own results (TILT mode). */
    public static final Duration MAX_LATENESS = Duration.ofSeconds(2);

    private HealthDefaults() {}

    public static NodePolicy node() {
        return new NodePolicy(FAILURE_THRESHOLD, RECOVERY_THRESHOLD, MINIMUM_HEALTHY, STARTUP_GRACE, CONFIRMATIONS,
                CONTRADICTION_AFTER, OVERRIDE_FLAPPING_AFTER, FLAPPING, STALE_AFTER);
    }

    static HealthPolicy policy(String revision) {
        return new HealthPolicy(revision, node(),
                new ClusterPolicy(FAILURE_THRESHOLD, RECOVERY_THRESHOLD, MINIMUM_HEALTHY));
    }
}
