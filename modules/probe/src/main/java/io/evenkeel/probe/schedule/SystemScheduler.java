package io.evenkeel.probe.schedule;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Uses the time of the machine, and a new virtual thread for each task. */
final class SystemScheduler implements Scheduler {

    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().daemon().name("probe-timer").factory());

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public void at(long nanoTime, Runnable task) {
        try {
            var _ = timer.schedule(() -> Thread.ofVirtual().name("probe").start(task), nanoTime - nanoTime(),
                    TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException _) {
            // It was closed.
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
