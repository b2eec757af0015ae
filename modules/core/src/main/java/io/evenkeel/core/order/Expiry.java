package io.evenkeel.core.order;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** When a standing order ends by itself. */
public sealed interface Expiry {

    record At(Instant time) implements Expiry {}

    /** Only a person can end the order. */
    record Never() implements Expiry {}

    static Expiry never() {
        return new Never();
    }

    /** @param lasting empty for ever */
    static Expiry after(Instant start, Optional<Duration> lasting) {
        return lasting.<Expiry>map(length -> new At(start.plus(length))).orElse(never());
    }

    /** Empty if the order never expires. */
    default Optional<Instant> end() {
        return switch (this) {
            case At(var time) -> Optional.of(time);
            case Never() -> Optional.empty();
        };
    }
}
