package io.evenkeel.core.operator;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** When an override expires. */
public sealed interface Expiry {

    record At(Instant time) implements Expiry {}

    /** The override never expires, so only an operator can end it. */
    record Never() implements Expiry {}

    static Expiry never() {
        return new Never();
    }

    /**
     * Returns the expiry that is {@code lasting} after {@code start}.
     *
     * @param lasting empty if the override never expires
     */
    static Expiry after(Instant start, Optional<Duration> lasting) {
        return lasting.<Expiry>map(length -> new At(start.plus(length))).orElse(never());
    }

    /** Returns the expiry time, or empty if the override never expires. */
    default Optional<Instant> end() {
        return switch (this) {
            case At(var time) -> Optional.of(time);
            case Never() -> Optional.empty();
        };
    }
}
