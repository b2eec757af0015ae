package io.evenkeel.server.run;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides from periodic samples whether a component of the pipeline is stalled, and when to restart it.
 *
 * <p>
 * A component is stalled if one of its partitions has input, but its offset has not changed within the time limit. Only
 * observed time counts: a Kafka outage or a pause of this process yields no samples. Not thread-safe.
 */
final class StallRules {

    /**
     * The most idle time that one sample can add to a partition, so that a long gap between samples does not count as a
     * stall. Samples normally arrive every few seconds.
     */
    private static final Duration LONGEST_STEP = Duration.ofSeconds(10);
    private static final int MOST_DOUBLINGS = 5;
    /** The restart backoff is reset once a component is working this long after its last restart. */
    private static final Duration PROBATION = Duration.ofHours(1);

    /**
     * The position in one partition.
     *
     * @param hasInput whether the offset is expected to advance
     * @param isOwn false if another process owns the partition. Only that process knows whether it is restoring state
     */
    record Position(long offset, boolean hasInput, boolean isOwn) {}

    /**
     * The offsets of a component at one moment.
     *
     * @param restoring this process's offset in each changelog that it is currently restoring
     */
    record Sample(Map<String, Position> partitions, Map<String, Long> restoring) {}

    sealed interface Verdict {
        /** Each partition with input has advanced since the last sample, in this process or another one. */
        record Moving() implements Verdict {}

        record Undecided() implements Verdict {}

        record Stalled(List<String> partitions, boolean isRestartDue) implements Verdict {}
    }

    private final Duration limit;
    private final Map<String, Duration> idle = new HashMap<>();
    private final Map<String, Long> restoredUpTo = new HashMap<>();
    private Map<String, Position> before = Map.of();
    private Duration sampledAt = Duration.ZERO;
    private Duration sinceRestart = Duration.ZERO;
    private int restarts;

    StallRules(Duration limit) {
        this.limit = limit;
    }

    /**
     * Compares a sample with the previous one, and decides whether the component is stalled.
     *
     * @param now the time of a monotonic clock
     */
    Verdict observe(Sample sample, Duration now) {
        var step = before.isEmpty() ? Duration.ZERO : Collections.min(List.of(now.minus(sampledAt), LONGEST_STEP));
        sampledAt = now;
        sinceRestart = sinceRestart.plus(step);
        boolean anyMoved = false;
        boolean anyStands = false;
        for (var partition : sample.partitions().entrySet()) {
            var position = partition.getValue();
            var last = before.get(partition.getKey());
            boolean moved = last != null && last.offset() != position.offset();
            anyMoved |= moved;
            if (moved || !position.hasInput()) {
                idle.remove(partition.getKey());
            } else {
                anyStands = true;
                idle.merge(partition.getKey(), position.isOwn() ? step : Duration.ZERO, Duration::plus);
            }
        }
        before = sample.partitions();
        if (restoresFurther(sample)) {
            idle.clear();
        }
        return anyMoved && !anyStands ? moving() : standing();
    }

    /**
     * Returns whether a restore has reached a new highest offset. A thread that keeps dying restores the same records
     * each time, which is not progress.
     */
    private boolean restoresFurther(Sample sample) {
        boolean further = false;
        for (var changelog : sample.restoring().entrySet()) {
            if (changelog.getValue() > restoredUpTo.getOrDefault(changelog.getKey(), -1L)) {
                restoredUpTo.put(changelog.getKey(), changelog.getValue());
                further = true;
            }
        }
        return further;
    }

    private Verdict moving() {
        restoredUpTo.clear();
        if (sinceRestart.compareTo(PROBATION) >= 0) {
            restarts = 0;
        }
        return new Verdict.Moving();
    }

    /**
     * Returns the verdict for a sample that shows no clear progress. The wait between restarts of a stalled component
     * doubles each time, so that a slow host can finish starting.
     */
    private Verdict standing() {
        var stalled = before.entrySet()
                .stream()
                .filter(partition -> partition.getValue().isOwn())
                .map(Map.Entry::getKey)
                .filter(name -> idle.getOrDefault(name, Duration.ZERO).compareTo(limit) >= 0)
                .sorted()
                .toList();
        if (stalled.isEmpty()) {
            return new Verdict.Undecided();
        }
        boolean isDue = restarts == 0
                || sinceRestart.compareTo(limit.multipliedBy(1L << Math.min(restarts, MOST_DOUBLINGS))) >= 0;
        if (isDue) {
            restarts++;
            sinceRestart = Duration.ZERO;
            restoredUpTo.clear();
        }
        return new Verdict.Stalled(stalled, isDue);
    }
}
