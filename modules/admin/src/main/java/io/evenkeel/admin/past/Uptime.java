package io.evenkeel.admin.past;

import io.evenkeel.core.health.event.ClusterStatus;
import io.evenkeel.core.health.event.SearchQuality;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The timeline of one cluster: when it served searches, when it did not, and when that is unknown. Not thread-safe. */
final class Uptime {

    /**
     * How long a cluster status counts. The pipeline repeats each status more often than this, so a longer gap means
     * that Evenkeel was down, and the cluster's state is unknown.
     */
    static final Duration VALID_FOR = ClusterStatus.REPEATED_EVERY.plusSeconds(30);

    private static final int MAX_CHANGES = 10_000;

    private enum Level {
        UP, DOWN, UNKNOWN
    }

    /** Each level lasts until the next entry. The last entry is always UNKNOWN. */
    private final NavigableMap<Instant, Level> changes = new TreeMap<>();
    private @Nullable ClusterStatus newest;

    /**
     * How long availability was measured in a period, and how much of that time was an outage.
     *
     * @param outage the part of the measured time in which searches failed
     */
    record Total(Duration measured, Duration outage) {

        static final Total NONE = new Total(Duration.ZERO, Duration.ZERO);

        Total plus(Total other) {
            return new Total(measured.plus(other.measured), outage.plus(other.outage));
        }
    }

    /**
     * Adds a status, and discards all later entries. Records may therefore be read twice, and a clock may jump back.
     */
    void add(Instant at, ClusterStatus status) {
        var from = startOf(status, at, newest);
        newest = status;
        changes.tailMap(from, true).clear();
        var level = levelOf(status);
        if (changes.isEmpty() || changes.lastEntry().getValue() != level) {
            changes.put(from, level);
        }
        changes.put(at.plus(VALID_FOR), Level.UNKNOWN);
        while (changes.size() > MAX_CHANGES) {
            changes.pollFirstEntry();
        }
    }

    /**
     * Returns the time from which a cluster status counts in the timeline. A new state counts from its own timestamp,
     * because the pipeline may have been processing a backlog. An outage counts from its first failure. A repeated
     * state counts from its append time, so that it does not cover a period in which Evenkeel was down.
     *
     * @param previous the previous status of the same cluster; null if there is none
     */
    static Instant startOf(ClusterStatus status, Instant appendedAt, @Nullable ClusterStatus previous) {
        if (previous == null || !status.since().isAfter(previous.since())) {
            return appendedAt;
        }
        var began = Collections
                .max(List.of(previous.since(), Objects.requireNonNullElse(status.failingSince(), status.since())));
        return Collections.min(List.of(began, appendedAt));
    }

    private static Level levelOf(ClusterStatus status) {
        return switch (status.state()) {
            case FAILED, OVERLOADED -> Level.DOWN;
            case HEALTHY, DEGRADED, QUORUM_LOST ->
                SearchQuality.Finding.of(status.searches()) == SearchQuality.Finding.FAILING ? Level.DOWN : Level.UP;
            case UNKNOWN, RETIRED -> Level.UNKNOWN;
        };
    }

    Total between(Instant from, Instant to) {
        return sum(changes, Level.UNKNOWN, from, to, (level, start, end) -> {
            var length = Duration.between(start, end);
            return level == Level.UNKNOWN
                    ? Total.NONE
                    : new Total(length, level == Level.DOWN ? length : Duration.ZERO);
        });
    }

    interface Span<T> {
        Total total(T value, Instant from, Instant to);
    }

    /** Splits a period at each change of the value, and adds up the totals of the pieces. */
    static <T> Total sum(NavigableMap<Instant, T> changes, T initial, Instant from, Instant to, Span<T> span) {
        var total = Total.NONE;
        for (var start = from; start.isBefore(to);) {
            var current = changes.floorEntry(start);
            var next = changes.higherKey(start);
            var end = next == null || next.isAfter(to) ? to : next;
            total = total.plus(span.total(current == null ? initial : current.getValue(), start, end));
            start = end;
        }
        return total;
    }
}
