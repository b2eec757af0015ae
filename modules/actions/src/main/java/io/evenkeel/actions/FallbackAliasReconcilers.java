package io.evenkeel.actions;

import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.core.facts.FallbackAliasReading;
import io.evenkeel.events.kafka.RestartingWorker;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Runs each {@link FallbackAliasReconciler} on its own thread, so that a dead cluster does not delay the others. The
 * threads start immediately, because removing a stale fallback alias does not need Kafka. A separate thread publishes
 * their readings, because publishing to Kafka may block.
 */
public final class FallbackAliasReconcilers implements AutoCloseable {

    private record Published(FallbackAliasReading reading, long nanos) {}

    private final List<FallbackAliasReconciler> keepers;
    private final List<RestartingWorker> workers;
    private final Map<FallbackAliasReconciler, Published> published = new HashMap<>();

    public FallbackAliasReconcilers(List<FallbackAliasReconciler> keepers) {
        this.keepers = List.copyOf(keepers);
        workers = keepers.stream()
                .map(keeper -> RestartingWorker.repeating("fallback-alias", FallbackAliasReconciler.PAUSE,
                        keeper::keep))
                .toList();
        workers.forEach(RestartingWorker::start);
    }

    /**
     * Returns the worker that publishes whether each fallback alias is present. The caller must start and close it.
     *
     * @param problems repeatedly receives each problem, or its resolution
     */
    public RestartingWorker reporter(Consumer<FallbackAliasReading> readings, Consumer<ProblemReported> problems) {
        return RestartingWorker.repeating("fallback-alias-readings", Duration.ofSeconds(1),
                () -> keepers.forEach(keeper -> keeper.report().ifPresent(report -> {
                    publishIfDue(keeper, report.reading(), readings);
                    problems.accept(RunProblems.fallbackAlias(report.reading(), report.isStuck()));
                })));
    }

    private void publishIfDue(FallbackAliasReconciler keeper, FallbackAliasReading reading,
            Consumer<FallbackAliasReading> readings) {
        var before = published.get(keeper);
        if (before == null || !before.reading().equals(reading)
                || System.nanoTime() - before.nanos() >= FallbackAliasReading.REPEAT_EVERY.toNanos()) {
            published.put(keeper, new Published(reading, System.nanoTime()));
            readings.accept(reading);
        }
    }

    @Override
    public void close() {
        workers.forEach(RestartingWorker::stop);
        workers.forEach(RestartingWorker::close);
        keepers.forEach(FallbackAliasReconciler::close);
    }
}
