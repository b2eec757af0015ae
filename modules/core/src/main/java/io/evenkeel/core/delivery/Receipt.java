package io.evenkeel.core.delivery;

import io.evenkeel.core.notification.Notification;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The result of one attempt to send a notification. A {@code detail} is one line, and contains no secret. */
public sealed interface Receipt {

    /**
     * The receiver has accepted the notification.
     *
     * @param id the id that the receiver assigned, or null if it assigns none
     */
    record Accepted(@Nullable String id) implements Receipt {}

    /**
     * A failure that usually passes: no response, a rate limit or a server error. The notification may have arrived
     * anyway.
     *
     * @param retryAfter the delay that the receiver requested
     */
    record RetryLater(String detail, Optional<Duration> retryAfter) implements Receipt {}

    /**
     * The receiver has responded, and nobody has received the notification. The cause may be the channel, such as a
     * revoked key, or this one notification. Providers use the same status for both, so Evenkeel does not guess.
     */
    record Rejected(String detail) implements Receipt {

        /** Returns the receipt of a dead-man's switch for any notification other than a heartbeat. */
        public static Rejected noHeartbeat(Notification.Kind kind) {
            return new Rejected("a dead-man's switch accepts only heartbeats, not " + kind);
        }
    }

    /**
     * The receiver has reported success in a form that Evenkeel does not know. The notification may not have reached
     * anybody, so it goes to the backup. But it may have, so it is not sent to this receiver again.
     */
    record Unconfirmed(String detail) implements Receipt {}
}
