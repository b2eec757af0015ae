package io.evenkeel.replication.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Derives the {@link NameCounts} of one index or alias from the polls of the source. It has its own clock, which the
 * caller advances only by the time in which the source was counted. So the writes that were in flight when a shard died
 * never become old documents. Not thread-safe.
 */
public final class NameHistory {

    private static final Duration USUAL_WITHIN = Duration.ofHours(1);

    private final Extreme lowest;
    private final Extreme highest;
    private Duration clock = Duration.ZERO;
    private NameCounts counts;

    /** Continues with the numbers of an earlier writer. Their periods start again. */
    public NameHistory(NameCounts earlier) {
        counts = earlier;
        lowest = new Extreme(Comparator.naturalOrder(), earlier.old());
        highest = new Extreme(Comparator.reverseOrder(), earlier.kept());
    }

    /** Returns the history of a name that has had no documents until now. */
    public static NameHistory start(@Nullable Instant rolledOverFrom) {
        return new NameHistory(new NameCounts(0, 0, 0, false, rolledOverFrom));
    }

    public NameCounts counts() {
        return counts;
    }

    /** @param passed the time since the previous count; zero if the source was not counted during that time */
    public void add(long documents, boolean isAlias, Duration passed, Duration maxLag) {
        clock = clock.plus(passed);
        long old = lowest.add(documents, clock, maxLag);
        long kept = highest.add(old, clock, USUAL_WITHIN);
        counts = new NameCounts(old, kept, documents, isAlias, counts.rolledOverFrom());
    }

    /** The minimum of a sliding window, by the given order. It keeps only the samples that can still become that. */
    private static final class Extreme {

        /** Samples that are closer together than this part of the window are merged, which bounds the memory. */
        private static final int STEPS = 60;

        private record Sample(long value, Duration from, Duration to) {}

        private final Comparator<Long> order;
        private final Deque<Sample> samples = new ArrayDeque<>();

        Extreme(Comparator<Long> order, long first) {
            this.order = order;
            samples.add(new Sample(first, Duration.ZERO, Duration.ZERO));
        }

        long add(long value, Duration now, Duration window) {
            while (!samples.isEmpty() && order.compare(samples.getLast().value(), value) >= 0) {
                samples.removeLast();
            }
            var last = samples.peekLast();
            if (last != null && now.minus(last.from()).compareTo(window.dividedBy(STEPS)) < 0) {
                samples.removeLast();
                samples.add(new Sample(last.value(), last.from(), now));
            } else {
                samples.add(new Sample(value, now, now));
            }
            samples.removeIf(sample -> now.minus(sample.to()).compareTo(window) > 0);
            return samples.getFirst().value();
        }
    }
}
