package io.evenkeel.lab.scenario;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Makes calls at a fixed rate, however long each one takes, and counts how they end. */
final class Load implements AutoCloseable {
    enum Result {
        OK, STALE
    }

    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor();
    private long lastOkNanos = System.nanoTime();
    private long longestGapNanos;
    private int ok;
    private int stale;
    private int failed;

    Load(int perSecond, Callable<Result> call) {
        var _ = clock.scheduleAtFixedRate(() -> callers.execute(() -> run(call)), 0, 1000 / perSecond,
                TimeUnit.MILLISECONDS);
    }

    private void run(Callable<Result> call) {
        try {
            count(call.call());
        } catch (Exception e) {
            synchronized (this) {
                failed++;
            }
        }
    }

    private synchronized void count(Result result) {
        switch (result) {
            case STALE -> stale++;
            case OK -> {
                ok++;
                endGap();
            }
        }
    }

    private synchronized void endGap() {
        long now = System.nanoTime();
        longestGapNanos = Math.max(longestGapNanos, now - lastOkNanos);
        lastOkNanos = now;
    }

    synchronized int ok() {
        return ok;
    }

    synchronized int failed() {
        return failed;
    }

    /** Waits for the calls in flight, and describes all calls. A gap is a time without a fresh answer. */
    String finish() throws InterruptedException {
        clock.close();
        callers.shutdown();
        endGap();
        if (!callers.awaitTermination(30, TimeUnit.SECONDS)) {
            close();
        }
        synchronized (this) {
            return "%d ok, %d stale, %d failed, longest gap %.1f s".formatted(ok, stale, failed, longestGapNanos / 1e9);
        }
    }

    @Override
    public void close() {
        clock.close();
        callers.shutdownNow();
        callers.close();
    }
}
