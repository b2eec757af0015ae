package io.evenkeel.server.run;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides from samples whether a part of the pipeline is stalled, and when to restart it. A part is stalled if one of
 * its partitions has input, and its offset has not changed for the limit. Only observed time counts: an outage of Kafka
 * or a pause of this process yields no samples.
 */
final class StallDetector {

    /** The most that one sample adds. Samples come every few seconds. */
    private static final Duration LONGEST_STEP = Duration.ofSeconds(10);
    private static final int MOST_DOUBLINGS = 5;
    /** A part that has worked this long since its last restart is restarted at once again. */
    private static final Duration PROBATION = Duration.ofHours(1);

    /**
     * @param hasInput whether the offset should move
     * @param isOwn false if another process has the partition. Only that process knows whether it restores state
     */
    record Position(long offset, boolean hasInput, boolean isOwn) {}

    /** @param restoring how far this process has read each changelog that it restores now */
    record Sample(Map<String, Position> partitions, Map<String, Long> restoring) {}

    sealed interface Verdict {
        /** Each partition with input has moved since the last sample, in whichever process. */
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

    StallDetector(Duration limit) {
        this.limit = limit;
    }

    /** @param now of a monotonic clock */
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

    /** A thread that dies again and again restores the same records each time, and that is no progress. */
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

    /** Each restart gets twice the time of the one before, so that a slow machine can finish its start. */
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
