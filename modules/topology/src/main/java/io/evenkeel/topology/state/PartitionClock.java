package io.evenkeel.topology.state;

import io.evenkeel.core.time.Instants;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The time of a processor: the newest append time of its partition. It never goes back. Not thread-safe. */
public final class PartitionClock {
    private @Nullable Instant now;

    public void advance(long appendedAtMillis) {
        now = Instants.later(now, Instant.ofEpochMilli(appendedAtMillis));
    }

    public Instant now() {
        return Objects.requireNonNull(now, "there is no time before the first record");
    }
}
