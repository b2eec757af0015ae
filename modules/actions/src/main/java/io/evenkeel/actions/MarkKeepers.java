package io.evenkeel.actions;

import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.core.facts.MarkReading;
import io.evenkeel.events.kafka.RestartingWorker;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Runs each {@link MarkKeeper} on a thread of its own, so that a dead cluster delays no other. They start at once,
 * because removing an old mark needs no Kafka. Another thread publishes what they see, because Kafka may block it.
 */
public final class MarkKeepers implements AutoCloseable {

    private record Published(MarkReading reading, long nanos) {}

    private final List<MarkKeeper> keepers;
    private final List<RestartingWorker> workers;
    private final Map<MarkKeeper, Published> published = new HashMap<>();

    public MarkKeepers(List<MarkKeeper> keepers) {
        this.keepers = List.copyOf(keepers);
        workers = keepers.stream()
                .map(keeper -> RestartingWorker.repeating("mark", MarkKeeper.PAUSE, keeper::keep))
                .toList();
        workers.forEach(RestartingWorker::start);
    }

    /**
     * Returns a worker for the caller to start and close.
     *
     * @param problems gets each problem, or its end, again and again
     */
    public RestartingWorker reporter(Consumer<MarkReading> readings, Consumer<ProblemReported> problems) {
        return RestartingWorker.repeating("mark-readings", Duration.ofSeconds(1),
                () -> keepers.forEach(keeper -> keeper.report().ifPresent(report -> {
                    publishIfDue(keeper, report.reading(), readings);
                    problems.accept(RunProblems.mark(report.reading(), report.isStuck()));
                })));
    }

    private void publishIfDue(MarkKeeper keeper, MarkReading reading, Consumer<MarkReading> readings) {
        var before = published.get(keeper);
        if (before == null || !before.reading().equals(reading)
                || System.nanoTime() - before.nanos() >= MarkReading.REPEAT_EVERY.toNanos()) {
            published.put(keeper, new Published(reading, System.nanoTime()));
            readings.accept(reading);
        }
    }

    @Override
    public void close() {
        workers.forEach(RestartingWorker::stop);
        workers.forEach(RestartingWorker::close);
        keepers.forEach(MarkKeeper::close);
    }
}
