package io.evenkeel.core.health.policy;

import io.evenkeel.core.probe.FailureReason;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;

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

    /**
     * The class of each failure. Failures of a process or host that is gone may lead to a replacement. Failures that a
     * running process can cause (overload, full disk, wrong certificate) only lead to an alert.
     *
     * @param failures in a row, where a single failure is unambiguous
     */
    public static Map<FailureReason, FailureClass> classes(int failures) {
        var classes = new EnumMap<FailureReason, FailureClass>(FailureReason.class);
        var clear = Threshold.inARow(failures);
        // Load comes and goes, so it takes half of a longer window.
        var ambiguous = new Threshold(5, 10);
        for (var reason : FailureReason.values()) {
            classes.put(reason, switch (reason) {
                case CONNECT_REFUSED, CONNECT_TIMEOUT, READ_TIMEOUT, RESET ->
                    new FailureClass(clear, Consequence.REPLACE);
                case TLS, ADDRESS, HTTP_STATUS, BODY_MISMATCH, DISK, OTHER ->
                    new FailureClass(clear, Consequence.ALERT);
                case OVERLOADED, SLOW -> new FailureClass(ambiguous, Consequence.ALERT);
            });
        }
        return classes;
    }

    public static NodePolicy node() {
        return new NodePolicy(classes(FAILURE_THRESHOLD), RECOVERY_THRESHOLD, MINIMUM_HEALTHY, STARTUP_GRACE,
                CONFIRMATIONS, CONTRADICTION_AFTER, OVERRIDE_FLAPPING_AFTER, FLAPPING, STALE_AFTER);
    }

    static HealthPolicy policy(String revision) {
        var nodes = new EnumMap<NodeRole, NodePolicy>(NodeRole.class);
        for (var role : NodeRole.values()) {
            nodes.put(role, node());
        }
        return new HealthPolicy(revision, nodes,
                new ClusterPolicy(FAILURE_THRESHOLD, RECOVERY_THRESHOLD, MINIMUM_HEALTHY), STALE_AFTER, MAX_LATENESS);
    }
}
