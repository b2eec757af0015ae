package io.evenkeel.core.decision.state;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.health.event.HealthProgress;
import io.evenkeel.core.state.Table;
import io.evenkeel.core.state.Tables;
import io.evenkeel.core.time.Gaps;
import io.evenkeel.core.time.Gaps.Gap;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The clock of the DECISION and ALERT applications. Its time is the newest append time of {@code decision-inputs}, and
 * it never goes back, not even after a restart.
 *
 * <p>
 * It also tracks the time of each partition of HEALTH, whose leader may be a different broker. It detects two kinds of
 * anomaly:
 * <ul>
 * <li>A <em>gap</em>: a clock jumps ahead by more than a tick. The skipped time does not count toward any wait before
 * an action.
 * <li>A <em>fault</em>: a clock goes back, or the clock of a HEALTH partition is ahead. All actions are blocked until
 * Kafka reaches that time.
 * </ul>
 */
public final class RuleClock {

    /**
     * How far Kafka's clock, or that of a HEALTH partition, may differ from {@link #now()} before actions are blocked.
     */
    public static final Duration TOLERANCE = Duration.ofSeconds(5);

    private static final Duration TICK = Duration.ofSeconds(1);
    /**
     * If a clock advances by more than this between two records, the skipped time is recorded as a gap. Ticks arrive
     * every second, and a tick may be one second late.
     */
    private static final Duration LONGEST_STEP = Duration.ofSeconds(2);
    /** The number of gaps that are kept per clock. */
    private static final int GAPS_KEPT = 100;
    private static final String OWN = "inputs";
    private static final String ALL = "all";

    private final Table<Readings> readings;
    private final Table<Gap> gaps;
    private final ToIntFunction<ClusterId> partitions;

    /**
     * The times that one clock has shown.
     *
     * @param newest the highest time so far
     * @param last the most recent time, which is before {@code newest} if the clock went back
     */
    public record Reading(Instant newest, Instant last) {

        private static Reading after(@Nullable Reading before, Instant time) {
            return new Reading(before != null && before.newest.isAfter(time) ? before.newest : time, time);
        }

        private boolean isAheadOf(Instant time) {
            return newest.isAfter(time.plus(TOLERANCE));
        }
    }

    /** The readings of all clocks. Keeping them in one row saves 12 writes per second. */
    public record Readings(SortedMap<String, Reading> byClock) {}

    /**
     * Registers the tables of the clock.
     *
     * @param partitions maps a cluster to the partition of the HEALTH application that evaluates it
     */
    public RuleClock(Tables tables, ToIntFunction<ClusterId> partitions) {
        this.readings = tables.table("clock", Readings.class);
        this.gaps = tables.table("gap", Gap.class);
        this.partitions = partitions;
    }

    public void advance(Instant appendedAt) {
        var before = reading(OWN);
        note(OWN, Reading.after(before, appendedAt));
        if (before != null && noteGap(OWN, before.newest(), appendedAt)) {
            store();
        }
    }

    /** Stores the current time, so that it survives a restart. Once per tick is enough. */
    public void store() {
        var all = Objects.requireNonNull(readings.get(ALL));
        // Remove the row first, because a table does not store a value that equals its current value.
        readings.remove(ALL);
        readings.put(ALL, all);
    }

    public void follow(HealthProgress progress) {
        follow(health(progress.partition()), progress.evaluatedUpTo());
    }

    /**
     * Advances the clock of the cluster's HEALTH partition to the time of a transition. The transition may arrive
     * before the progress record that would show a jump of that clock. An old transition is ignored, because it may be
     * a duplicate.
     */
    public void follow(ClusterId cluster, Instant transitionAt) {
        String source = health(partitions.applyAsInt(cluster));
        var before = reading(source);
        if (before != null && transitionAt.isAfter(before.last())) {
            follow(source, transitionAt);
        }
    }

    private void follow(String source, Instant time) {
        var before = reading(source);
        note(source, Reading.after(before, time));
        if (before == null || noteGap(source, before.last(), time)) {
            store();
        }
    }

    private SortedMap<String, Reading> byClock() {
        var all = readings.get(ALL);
        return all == null ? Collections.emptySortedMap() : all.byClock();
    }

    private @Nullable Reading reading(String source) {
        return byClock().get(source);
    }

    private void note(String source, Reading reading) {
        var next = new TreeMap<>(byClock());
        next.put(source, reading);
        readings.putUnsaved(ALL, new Readings(Collections.unmodifiableSortedMap(next)));
    }

    private boolean noteGap(String source, Instant before, Instant time) {
        if (!time.isAfter(before.plus(LONGEST_STEP))) {
            return false;
        }
        gaps.put(key(source, time), new Gap(before.plus(TICK), time));
        var kept = gapsOf(source);
        if (kept.size() > GAPS_KEPT) {
            gaps.remove(key(source, kept.getFirst().to()));
        }
        return true;
    }

    /** Returns the time of the rules, or empty before the first record. */
    public Optional<Instant> now() {
        var own = reading(OWN);
        return own == null ? Optional.empty() : Optional.of(own.newest());
    }

    /**
     * Returns the gaps: the periods in which the pipeline was down or Kafka's clock jumped ahead. They do not count
     * toward a wait. Use this method if the start of the wait was read from {@link #now()}, as for a cool-down.
     */
    public Gaps gaps() {
        return new Gaps(gapsOf(OWN));
    }

    /**
     * Returns the periods of {@link #gaps()}, and also those that the clock of the cluster's HEALTH partition has
     * skipped. Use this method if the HEALTH application recorded the start of the wait, as for the first failure of
     * the cluster.
     */
    public Gaps gaps(ClusterId cluster) {
        var all = new ArrayList<>(gapsOf(OWN));
        all.addAll(gapsOf(health(partitions.applyAsInt(cluster))));
        return new Gaps(all);
    }

    /**
     * Returns the current clock fault, or empty while the clocks agree. A partition of the HEALTH application whose
     * clock is behind looks like lag, and is handled as lag.
     */
    public Optional<ClockFault> fault() {
        var own = reading(OWN);
        if (own == null) {
            return Optional.empty();
        }
        if (own.isAheadOf(own.last())) {
            return Optional.of(new ClockFault("Kafka's clock went back", own.newest(), own.last()));
        }
        var furthest = Collections.max(byClock().values(), Comparator.comparing(Reading::newest));
        if (furthest.isAheadOf(own.newest())) {
            return Optional.of(new ClockFault("The clocks of Kafka's brokers differ, or have differed",
                    furthest.newest(), own.last()));
        }
        return Optional.empty();
    }

    private List<Gap> gapsOf(String source) {
        return List.copyOf(gaps.rows().subMap(source + "/", source + "/" + Character.MAX_VALUE).values());
    }

    private static String key(String source, Instant end) {
        return source + "/" + end;
    }

    private static String health(int partition) {
        return "health-" + partition;
    }
}
