package io.evenkeel.probe;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats a task for a cluster, on a thread of its own, while this process is responsible for it.
 */
final class ClusterTask implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterTask.class);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(30);

    private final BooleanSupplier responsible;
    private final Callable<Duration> task;
    private final Thread thread;

    /**
     * Starts with {@link #start}.
     *
     * @param responsible checked before each run
     * @param task runs once and returns the pause until the next run. May block, and ends when interrupted
     */
    ClusterTask(String name, BooleanSupplier responsible, Callable<Duration> task) {
        this.responsible = responsible;
        this.task = task;
        this.thread = Thread.ofVirtual().name(name).unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    /** Ends the pause. */
    void wake() {
        LockSupport.unpark(thread);
    }

    @Override
    public void close() {
        thread.interrupt();
    }

    private void run() {
        while (!Thread.currentThread().isInterrupted()) {
            if (responsible.getAsBoolean()) {
                LockSupport.parkNanos(this, runOnce().toNanos());
            } else {
                LockSupport.park(this);
            }
        }
    }

    private Duration runOnce() {
        try {
            return task.call();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (Exception e) {
            if (!Thread.currentThread().isInterrupted()) {
                LOG.atError().setCause(e).addKeyValue("task", thread.getName()).log("cluster task failed");
            }
        }
        return RETRY_AFTER;
    }
}
