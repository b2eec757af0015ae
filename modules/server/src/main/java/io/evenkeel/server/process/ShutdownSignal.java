package io.evenkeel.server.process;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Turns Ctrl-C or SIGTERM into a graceful shutdown on the main thread, which closes everything that it has opened.
 * Declare the signal as the first resource of a try statement, so that it is closed last. Closing it lets the JVM exit.
 */
public final class ShutdownSignal implements AutoCloseable {

    private static final Duration CLOSED_WITHIN = Duration.ofSeconds(40);

    private final CountDownLatch end = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicBoolean awaited = new AtomicBoolean();

    private final Duration closedWithin;
    private volatile boolean hasFailed;

    public ShutdownSignal() {
        this(CLOSED_WITHIN);
    }

    /** Creates a signal with a custom limit on how long the JVM waits for {@link #close}. */
    public ShutdownSignal(Duration closedWithin) {
        this.closedWithin = closedWithin;
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(this::letMainClose));
    }

    /** Runs in the shutdown hook. The JVM exits when this method returns. */
    private void letMainClose() {
        end.countDown();
        if (!awaited.get()) {
            // The process is still starting, so there is nothing to close yet.
            return;
        }
        try {
            var _ = closed.await(closedWithin.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for Ctrl-C, SIGTERM or {@link #raise}. */
    public void await() throws InterruptedException {
        awaited.set(true);
        end.await();
    }

    /** Like {@link #await()}, but returns false if the timeout expires first. */
    public boolean await(Duration timeout) throws InterruptedException {
        awaited.set(true);
        return end.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Returns whether the signal has been raised, without waiting. After the first call, the JVM waits for
     * {@link #close} before it exits.
     */
    public boolean isRaised() {
        awaited.set(true);
        return end.getCount() == 0;
    }

    /** Requests a shutdown from within the process. */
    public void raise() {
        end.countDown();
    }

    /** Requests a shutdown because a part of the process has failed. */
    public void raiseAfterFailure() {
        hasFailed = true;
        raise();
    }

    /** Returns 1 after {@link #raiseAfterFailure}, otherwise 0. It is known before the failed part has stopped. */
    public int exitCode() {
        return hasFailed ? 1 : 0;
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
