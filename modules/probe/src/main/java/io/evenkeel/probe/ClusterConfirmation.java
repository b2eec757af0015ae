package io.evenkeel.probe;

import io.evenkeel.core.probe.Proof;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Probes a cluster each second after a first sign that it may be dead, such as a node that goes down. Ends after a
 * minute, or as soon as some node has answered several times in a row. For many threads.
 */
final class ClusterConfirmation implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterConfirmation.class);
    private static final int MOST = 60;

    /** The nodes of a cluster do not die at the same moment. */
    private static final int ANSWERS = 5;

    private final Supplier<Proof> probe;
    private final Duration every;
    private final AtomicBoolean running = new AtomicBoolean();
    private volatile boolean done;
    private final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("cluster-confirmation-", 0).factory());

    /** @param probe probes once and reports the result; may block */
    ClusterConfirmation(Supplier<Proof> probe) {
        this(probe, Duration.ofSeconds(1));
    }

    ClusterConfirmation(Supplier<Proof> probe, Duration every) {
        this.probe = probe;
        this.every = every;
    }

    /** Starts if all nodes are gone, once until one of them answers again. */
    void afterScheduledProbe(Proof proof) {
        if (proof == Proof.GONE) {
            start();
        } else {
            done = false;
        }
    }

    /** A node fails for the first time. Does not block. */
    void start() {
        if (!done && running.compareAndSet(false, true)) {
            try {
                threads.execute(this::run);
            } catch (RejectedExecutionException _) {
                LOG.atDebug().setMessage("cluster is not confirmed, since the agent stops").log();
            }
        }
    }

    boolean isIdle() {
        return !running.get();
    }

    private void run() {
        try {
            int answers = 0;
            long end = System.nanoTime() + every.toNanos() * MOST;
            for (long next = System.nanoTime(); next < end && answers < ANSWERS; next = System.nanoTime()) {
                answers = probe.get() == Proof.GONE ? 0 : answers + 1;
                done = answers == 0;
                Thread.sleep(every.minusNanos(System.nanoTime() - next));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            if (!threads.isShutdown()) {
                LOG.atError().setMessage("agent failed to confirm the failure of a cluster").setCause(e).log();
            }
        } finally {
            running.set(false);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
