package io.evenkeel.core.decision.event;

import org.jspecify.annotations.Nullable;

/**
 * Who decides where the traffic of a service goes.
 *
 * @param route53Decides whether Route 53's own checks may move traffic now
 * @param reason why they may, for people; otherwise null
 */
public record Steering(Mode mode, boolean route53Decides, @Nullable String reason) {
    /** Always that of a service without a metric. */
    public static final Steering ACTIVE = new Steering(Mode.ACTIVE, false, null);

    /** What {@code run} may publish to the metric of the service. */
    public enum Mode {
        /** The value of the active cluster. */
        ACTIVE,
        /** The same, even if the active cluster fails: a person keeps traffic there. */
        PINNED,
        /** Nothing, because an action publishes the new value. */
        MOVING,
        /** Nothing that could change where traffic goes. */
        DRY_RUN,
        /** Nothing, because Evenkeel cannot judge the primary, or cannot fail over. */
        BLIND
    }

    /** As on the topic {@code service-states}. */
    public String decidedBy() {
        return route53Decides ? "route53" : "evenkeel";
    }
}
