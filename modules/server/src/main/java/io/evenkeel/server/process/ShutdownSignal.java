package io.evenkeel.server.process;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Stops a process at Ctrl-C or TERM through its main thread, which closes all it has opened. Make it the first resource
 * of a try: it is closed last, and lets the JVM exit.
 */
public final class ShutdownSignal implements AutoCloseable {

    private static final Duration CLOSED_WITHIN = Duration.ofSeconds(40);

    private final CountDownLatch end = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicBoolean awaited = new AtomicBoolean();

    private final Duration closedWithin;

    public ShutdownSignal() {
        this(CLOSED_WITHIN);
    }

    /** @param closedWithin how long the JVM waits for {@link #close} */
    public ShutdownSignal(Duration closedWithin) {
        this.closedWithin = closedWithin;
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(this::letMainClose));
    }

    /** Runs on the JVM's shutdown thread: the JVM exits when this returns. */
    private void letMainClose() {
        end.countDown();
        if (!awaited.get()) {
            // Still starting: nothing to close yet.
            return;
        }
        try {
            var _ = closed.await(closedWithin.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for Ctrl-C, TERM or {@link #raise}. */
    public void await() throws InterruptedException {
        awaited.set(true);
        end.await();
    }

    /** As {@link #await()}. Returns false after the timeout. */
    public boolean await(Duration timeout) throws InterruptedException {
        awaited.set(true);
        return end.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** For a process that polls. From the first call on, the JVM waits for {@link #close}. */
    public boolean isRaised() {
        awaited.set(true);
        return end.getCount() == 0;
    }

    /** Stops the process from within. */
    public void raise() {
        end.countDown();
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
