package io.evenkeel.core.action;

import java.time.Duration;

/**
 * Time limits of actions. A claim's lease must outlast its calls: no call begins that could end after the lease.
 *
 * @param lease how long a claim keeps other processes from acting on the request; default 60 s
 * @param callTimeout limit for one call to AWS, including the SDK's retries, and for one pre-flight check; default 10
 *     s, at most a third of the lease, so that a read, a check and a call fit in it
 * @param stopWithin how long a stopping process waits for actions in flight; default 15 s
 */
public record ActionTimes(Duration lease, Duration callTimeout, Duration stopWithin) {

    public static final ActionTimes DEFAULT =
            new ActionTimes(Duration.ofSeconds(60), Duration.ofSeconds(10), Duration.ofSeconds(15));

    /** Ticks arrive every second. With none for this long, the current broker time is unknown. */
    public static final Duration MAX_TICK_AGE = Duration.ofSeconds(2);

    public ActionTimes {
        if (!fits(lease, callTimeout)) {
            throw new IllegalArgumentException(
                    "actions.callTimeout must be over 0 and at most a third of actions.lease (" + lease + "), was "
                            + callTimeout);
        }
        if (stopWithin.isNegative()) {
            throw new IllegalArgumentException("actions.stopWithin must not be negative");
        }
    }

    /** Whether a read, a pre-flight check and a call fit in the lease. */
    public static boolean fits(Duration lease, Duration callTimeout) {
        return callTimeout.isPositive() && callTimeout.multipliedBy(3).compareTo(lease) <= 0;
    }

    /** Time since the claim until which a call may begin. Other processes measure the lease by ticks, which can lag. */
    public Duration lastCallBegins() {
        return lease.minus(callTimeout).minus(MAX_TICK_AGE);
    }
}
