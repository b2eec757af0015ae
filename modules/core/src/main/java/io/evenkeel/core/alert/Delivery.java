package io.evenkeel.core.alert;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The result of delivering a notification to a channel. For each incident, sequence and channel, the newest record
 * applies.
 *
 * @param incident the incident of the notification
 * @param sequence the sequence number of the notification
 * @param channel the channel that the notification was addressed to
 * @param via the channel that delivered it, which is a backup if {@code channel} has failed. A backup is also sent the
 *     resolution of an incident that it has delivered
 * @param attempt the number of the attempt, starting at 1
 * @param receipt the id that the receiver returned, or null if it returned none
 * @param detail the response of the receiver in one line, without secrets
 * @param rejections what {@code channel} still rejects, if this notification was accepted
 * @param at the time on the clock of the delivering process
 */
public record Delivery(String incident, int sequence, String channel, String via, Outcome outcome, int attempt,
        @Nullable String receipt, String detail, Rejections rejections, Instant at) {

    /**
     * The notifications that a channel has rejected, and that are still being retried. A channel that accepts one
     * notification and rejects others has not recovered.
     */
    public enum Rejections {
        NONE,
        /** At least one, but the channel or its backup delivers pages. */
        SOME,
        /** At least one page that has reached nobody. The notification that was accepted is not a page. */
        PAGES
    }

    /** Creates a result that reports no rejections. */
    public Delivery(String incident, int sequence, String channel, String via, Outcome outcome, int attempt,
            @Nullable String receipt, String detail, Instant at) {
        this(incident, sequence, channel, via, outcome, attempt, receipt, detail, Rejections.NONE, at);
    }

    /** Returns whether a backup has delivered the notification, while its own channel was rejecting notifications. */
    public boolean isHandedOverAfterRejection() {
        return outcome == Outcome.HANDED_OVER && rejections != Rejections.NONE;
    }

    public enum Outcome {
        /** The receiver accepted the notification. */
        DELIVERED,
        /**
         * The channel has rejected the notification or has been failing for its {@code backupAfter}, and no other
         * channel takes over. Retries continue.
         */
        FAILING,
        /** The channel has failed, and another channel has delivered the notification. */
        HANDED_OVER,
        /** No channel has accepted the notification, and Evenkeel has stopped retrying it. */
        REJECTED,
        /** A newer notification of the same incident was sent instead. */
        SUPERSEDED,
        /** The notification is too old to be useful, such as an outdated heartbeat. */
        EXPIRED;

        /** Returns whether the channel {@code via} has accepted the notification. */
        public boolean isAccepted() {
            return this == DELIVERED || this == HANDED_OVER;
        }

        /** Returns whether the notification needs no further attempt after a restart. */
        public boolean isEnd() {
            return this != FAILING;
        }
    }
}
