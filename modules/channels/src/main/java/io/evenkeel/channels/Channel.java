package io.evenkeel.channels;

import io.evenkeel.core.notification.Notification;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An adapter that sends notifications to one receiver, such as PagerDuty or Slack. It makes single attempts, and leaves
 * ordering, retries and backups to the {@code delivery} package. Only one thread uses an instance at a time.
 */
public interface Channel extends AutoCloseable {

    /**
     * Makes one attempt, blocking for at most the call timeout. Failures are returned, not thrown, and receipts contain
     * no secrets.
     */
    Receipt send(Notification notification);

    @Override
    default void close() {}

    /** The result of one attempt. */
    sealed interface Receipt {

        /**
         * The receiver has accepted the notification.
         *
         * @param id the id that the receiver assigned, or null if it assigns none
         */
        record Accepted(@Nullable String id) implements Receipt {}

        /**
         * A failure that should be retried: a rate limit, a server error, no response, or a wrong key. The notification
         * may have arrived anyway.
         *
         * @param detail the status and message, or the connection error, in one line
         * @param retryAfter the delay that the receiver requested
         */
        record RetryLater(String detail, Optional<Duration> retryAfter) implements Receipt {}

        /** The receiver will never accept this notification, because it is malformed or too large. */
        record Rejected(String detail) implements Receipt {

            /** Returns the receipt of a dead-man's switch for any notification other than a heartbeat. */
            public static Rejected noHeartbeat(Notification.Kind kind) {
                return new Rejected("a dead-man's switch accepts only heartbeats, not " + kind);
            }
        }
    }
}
