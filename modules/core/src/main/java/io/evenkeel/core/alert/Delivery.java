package io.evenkeel.core.alert;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The receipt of a channel for a notification. The newest for an incident, sequence and channel counts.
 *
 * @param incident of the notification
 * @param sequence of the notification
 * @param channel that the notification was for
 * @param via channel that delivered it: its backup if it has failed
 * @param attempt 1 for the first
 * @param receipt id that the receiver returned; null if it returns none
 * @param detail answer of the receiver in one line, without secrets
 * @param at by the clock of the process that delivers
 */
public record Delivery(String incident, int sequence, String channel, String via, Outcome outcome, int attempt,
        @Nullable String receipt, String detail, Instant at) {

    public enum Outcome {
        /** The receiver accepted it. */
        DELIVERED,
        /** The channel has failed for its {@code backupAfter}, and no other channel takes over. Retries continue. */
        FAILING,
        /** The channel has failed for its {@code backupAfter}, and another channel delivered it. */
        HANDED_OVER,
        /** The receiver will never accept this notification. */
        REJECTED,
        /** A newer notification of the same incident was sent instead. */
        SUPERSEDED,
        /** Too old to be useful, such as a heartbeat of the past. */
        EXPIRED;

        /** Whether nothing more happens with the notification. */
        public boolean isEnd() {
            return this != FAILING;
        }
    }
}
