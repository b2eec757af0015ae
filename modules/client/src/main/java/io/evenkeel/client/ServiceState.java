package io.evenkeel.client;

import java.time.Duration;
import java.time.Instant;

/** The headers and the time of a record on {@code service-states}. */
record ServiceState(String active, long version, boolean isDecidedByEvenkeel, Instant at) {
    /** Evenkeel repeats each state every 10 s. */
    static final Duration MAX_AGE = Duration.ofSeconds(30);

    boolean isFresh(Instant now) {
        return !now.isAfter(at.plus(MAX_AGE));
    }
}
