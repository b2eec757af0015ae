package io.evenkeel.lab.measure;

import java.time.Duration;
import java.time.Instant;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** The times at which an application's calls of one kind have succeeded. Thread-safe. */
public final class Calls {

    /** An application is served if a call has succeeded within this time. */
    private static final Duration RECENT = Duration.ofSeconds(2);

    private final NavigableSet<Instant> successes = new ConcurrentSkipListSet<>();

    /**
     * The longest time without a successful call.
     *
     * @param hasEnded false if the calls still failed at the end of the measurement
     */
    public record Pause(double seconds, boolean hasEnded) {}

    void succeed(Instant at) {
        successes.add(at);
    }

    boolean areServed(Instant now) {
        return !successes.subSet(now.minus(RECENT), now).isEmpty();
    }

    Pause longestPause(Instant from, Instant to) {
        long millis = Stream.concat(Stream.of(from, to), successes.subSet(from, to).stream())
                .sorted()
                .gather(Gatherers.windowSliding(2))
                .mapToLong(pair -> Duration.between(pair.getFirst(), pair.getLast()).toMillis())
                .max()
                .orElseThrow();
        return new Pause(millis / 1000.0, areServed(to));
    }
}
