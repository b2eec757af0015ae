package io.evenkeel.core.confirmation;

import io.evenkeel.core.health.policy.HealthDefaults;
import io.evenkeel.core.probe.FailureReason;
import java.time.Duration;

/** When to probe again after a failure. PROMPT is the more urgent one. */
public enum Cadence {

    /** After 1, 2 and 3 s. For failures that may pass, such as timeouts. They don't confirm that the node is dead. */
    RELAXED(Duration.ofSeconds(1), Duration.ofSeconds(1)),

    /** After 0, 250 and 500 ms. For refused and reset connections: the process may have ended. */
    PROMPT(Duration.ZERO, Duration.ofMillis(250));

    /** Probes in one round. */
    static final int PROBES = HealthDefaults.CONFIRMATIONS;

    private final Duration first;
    private final Duration distance;

    Cadence(Duration first, Duration distance) {
        this.first = first;
        this.distance = distance;
    }

    static Cadence after(FailureReason reason) {
        return reason == FailureReason.CONNECT_REFUSED || reason == FailureReason.RESET ? PROMPT : RELAXED;
    }

    /** Time from the failure to the start of probe 0, 1 or 2. It starts later if the one before takes longer. */
    Duration start(int probe) {
        return first.plus(distance.multipliedBy(probe));
    }
}
