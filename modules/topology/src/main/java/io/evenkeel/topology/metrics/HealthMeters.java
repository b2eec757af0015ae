package io.evenkeel.topology.metrics;

import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;

/** The metrics of the HEALTH application. Thread-safe. */
public final class HealthMeters {

    private final LongAdder results = new LongAdder();
    private final BoundedCounters strangers;
    private final Set<InputClock> clocks = ConcurrentHashMap.newKeySet();
    private final Clock wall;
    private final MeterRegistry registry;

    HealthMeters(MeterRegistry registry) {
        this.registry = registry;
        wall = registry.config().clock();
        strangers = new BoundedCounters(registry, "evenkeel.health.strangers", "vantage",
                "Probe results of vantages that are not expected for their target; they have no vote");
        FunctionCounter.builder("evenkeel.health.results", results, LongAdder::sum)
                .description("Probe results processed")
                .register(registry);
        Gauge.builder("evenkeel.health.lag", this, HealthMeters::lagSeconds)
                .baseUnit("seconds")
                .strongReference(true)
                .description(
                        "Wall clock minus append time of the newest processed tick, of the partition with the largest lag; "
                                + "NaN if this process has no partition")
                .register(registry);
    }

    /** Counts a probe result that the HEALTH application has processed. */
    public void result() {
        results.increment();
    }

    /**
     * Counts a probe result from a vantage point that is not expected to probe that node or cluster. The first 100
     * vantage names each get their own series.
     */
    public void stranger(String vantage) {
        strangers.count(vantage);
    }

    /**
     * Starts measuring the lag of a task that begins to consume a partition of {@code probe-results}. The task must
     * close the returned clock.
     */
    public InputClock open() {
        var clock = new InputClock(wall.wallTime());
        clocks.add(clock);
        return clock;
    }

    /** Creates the search gauges for a task. The task must close them. */
    public SearchGauges searches() {
        return new SearchGauges(registry);
    }

    private double lagSeconds() {
        long now = wall.wallTime();
        return clocks.stream()
                .flatMapToLong(clock -> LongStream.of(now - clock.reached))
                .max()
                .stream()
                .mapToDouble(millis -> Math.max(0, millis) / 1_000.0)
                .findFirst()
                .orElse(Double.NaN);
    }

    /**
     * Tracks the append time of the newest tick that the HEALTH application has processed in one partition. The lag
     * metric is the wall clock minus this time.
     */
    public final class InputClock implements AutoCloseable {

        /**
         * Milliseconds since the epoch. Until the first tick, this is the start time, so that a stuck partition shows
         * lag too.
         */
        private volatile long reached;
        /** Accessed only by the thread of the task. */
        private boolean ticked;

        private InputClock(long opened) {
            reached = opened;
        }

        /**
         * Records that a tick has been processed.
         *
         * @param appended the tick's append time, in milliseconds since the epoch
         */
        public void tick(long appended) {
            reached = ticked ? Math.max(reached, appended) : appended;
            ticked = true;
        }

        @Override
        public void close() {
            clocks.remove(this);
        }
    }
}
