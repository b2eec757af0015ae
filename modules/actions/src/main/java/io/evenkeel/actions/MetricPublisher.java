package io.evenkeel.actions;

import io.evenkeel.core.decision.MetricRules;
import io.evenkeel.events.kafka.RestartingWorker;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the metric of one service every half period, as {@link MetricRules} say. Every {@code run} process does
 * this, also before it has reached Kafka. Each service has its own thread, so a dead Region delays no other service.
 */
final class MetricPublisher implements RestartingWorker.Task {
    private static final Logger LOG = LoggerFactory.getLogger(MetricPublisher.class);

    private final FailoverRehearsal rehearsal;
    private final Supplier<MetricRules.@Nullable Known> states;
    private final boolean armedByFile;
    private final Duration every;
    private final CountDownLatch stop = new CountDownLatch(1);
    private @Nullable Long steadySinceNanos;
    private long lastRoundNanos = System.nanoTime();
    private @Nullable String lastResult;

    /**
     * @param rehearsal of a service with a metric
     * @param states the newest state of the service; null until one has been read
     */
    MetricPublisher(FailoverRehearsal rehearsal, Supplier<MetricRules.@Nullable Known> states, boolean armedByFile) {
        this.rehearsal = rehearsal;
        this.states = states;
        this.armedByFile = armedByFile;
        every = Objects.requireNonNull(rehearsal.service().metric()).publishEvery();
    }

    @Override
    public void runOnce() {
        long began = System.nanoTime();
        try {
            if (began - lastRoundNanos > every.multipliedBy(3).toNanos()) {
                // This process was paused or blocked, so it has not seen the whole time.
                steadySinceNanos = null;
            }
            lastRoundNanos = began;
            report(publish());
            var _ = stop.await(began + every.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns what it has done, for the log. */
    private String publish() {
        var route = rehearsal.traffic().route(() -> {});
        String name = rehearsal.followed(route);
        var steadyFor = steadyFor(rehearsal.metric(route, name)
                .filter(rules -> rules.isSteady(states.get(), this::primaryServes))
                .isPresent());
        // The search may have taken long, so state and time are read after it.
        var next = rehearsal.metric(route, name).flatMap(rules -> rules.next(states.get(), armedByFile, steadyFor));
        if (next.isEmpty()) {
            return route.wasRead() ? "nothing" : "nothing: " + String.join("; ", route.problems());
        }
        if (rehearsal.traffic().switchTo(next.get()) instanceof CallFailure failure) {
            steadySinceNanos = null;
            return "nothing: " + failure.detail();
        }
        return next.get().value();
    }

    private boolean primaryServes() {
        try {
            return rehearsal.search(rehearsal.service().primary()).isEmpty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private Duration steadyFor(boolean isSteady) {
        if (!isSteady) {
            steadySinceNanos = null;
            return Duration.ZERO;
        }
        long since = Objects.requireNonNullElseGet(steadySinceNanos, System::nanoTime);
        steadySinceNanos = since;
        return Duration.ofNanos(System.nanoTime() - since);
    }

    private void report(String result) {
        if (!result.equals(lastResult)) {
            lastResult = result;
            LOG.atInfo()
                    .addKeyValue("service", rehearsal.service().id())
                    .addKeyValue("publishes", result)
                    .log("value of the metric changed");
        }
    }

    @Override
    public void wakeup() {
        stop.countDown();
    }

    @Override
    public void close() {
        // The clients belong to the rehearsal.
    }
}
