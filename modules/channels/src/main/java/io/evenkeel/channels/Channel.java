package io.evenkeel.channels;

import io.evenkeel.core.notification.Notification;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Sends notifications to people or their tools. Used by one thread at a time. */
public interface Channel extends AutoCloseable {

    /** Tries once, blocks up to the adapter's call timeout, and returns every failure. Receipts contain no secrets. */
    Receipt send(Notification notification);

    @Override
    default void close() {}

    /** The answer of the receiver. */
    sealed interface Receipt {

        /** @param id assigned by the receiver; null if it assigns none */
        record Accepted(@Nullable String id) implements Receipt {}

        /**
         * Rate limit, server error, no answer, or a wrong key. The notification may have arrived anyway.
         *
         * @param detail status and message, or the error of the connection, in one line
         * @param retryAfter requested by the receiver
         */
        record RetryLater(String detail, Optional<Duration> retryAfter) implements Receipt {}

        /** The receiver will never accept this notification, because it is malformed or too large. */
        record Rejected(String detail) implements Receipt {

            /** For dead-man's switches, which accept only heartbeats. */
            public static Rejected noHeartbeat(Notification.Kind kind) {
                return new Rejected("a dead-man's switch accepts only heartbeats, not " + kind);
            }
        }
    }
}
