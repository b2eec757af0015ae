package io.evenkeel.lab.scenario;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Queues products at a fixed rate, however long each write takes. Thread-safe. */
final class SteadyWrites implements AutoCloseable {

    private static final Duration APPLIED_WITHIN = Duration.ofMinutes(3);

    private final ProductClient products;
    private final long recordsBefore;
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor();
    private final AtomicInteger failed = new AtomicInteger();

    /** @param products has not written yet */
    SteadyWrites(ProductClient products, int perSecond) {
        this.products = products;
        recordsBefore = products.countRecords();
        var _ = clock.scheduleAtFixedRate(() -> callers.execute(this::write), 0, 1000 / perSecond,
                TimeUnit.MILLISECONDS);
    }

    private void write() {
        try {
            products.write();
        } catch (RuntimeException _) {
            failed.incrementAndGet();
        }
    }

    /** Checks that no write has failed, was lost in either cluster, or was doubled. Call this after {@link #close}. */
    void awaitApplied(Stage stage) throws InterruptedException {
        stage.require("no queued write failed", () -> failed.get() == 0);
        stage.await("both clusters have every write",
                () -> products.isApplied(stage.lab().primaryUrl()) && products.isApplied(stage.lab().standby().url()),
                APPLIED_WITHIN);
        int written = products.acknowledged().size();
        long doubled = products.countRecords() - recordsBefore - written;
        stage.reach("writes were counted", written + " acknowledged, 0 lost, " + doubled + " doubled");
        stage.require("no write was doubled", () -> written > 0 && doubled == 0);
    }

    /** Waits for the writes in flight. Kafka's producer ends each one after its delivery timeout. */
    @Override
    public void close() {
        clock.close();
        callers.close();
    }
}
