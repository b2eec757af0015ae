package io.evenkeel.probe.reliability;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.LockSupport;

/**
 * Records the periods in which the agent itself did not run, because its process was suspended, was collecting garbage
 * or was starved of CPU. A heartbeat loop wakes up every {@link #BEAT}, and a late wake-up counts as a pause. Times are
 * in nanoseconds on a monotonic clock. Thread-safe.
 */
public final class PauseDetector {

    public static final Duration BEAT = Duration.ofMillis(100);

    /** Delays up to this length are normal timer and scheduling jitter, and do not count as pauses. */
    static final Duration TOLERANCE = Duration.ofMillis(200);

    /** The number of pauses to remember, far more than can occur during one probe. */
    private static final int MAX_PAUSES = 100;

    private record Pause(long from, long to) {
        long within(long since, long until) {
            return Math.max(0, Math.min(to - since, until - since) - Math.max(from - since, 0));
        }
    }

    private final Deque<Pause> pauses = new ArrayDeque<>();
    private long lastBeat;

    public PauseDetector(long now) {
        this.lastBeat = now;
    }

    /** Starts the heartbeat loop. Interrupt the returned thread to stop it. */
    public Thread start() {
        // Use a virtual thread, like the probes, so that whatever starves the probes also delays the loop.
        return Thread.ofVirtual().name("heartbeat").start(() -> {
            while (!Thread.currentThread().isInterrupted()) {
                beat(System.nanoTime());
                LockSupport.parkNanos(BEAT.toNanos());
            }
        });
    }

    /** Records a wake-up of the heartbeat loop. */
    public synchronized void beat(long now) {
        if (isPause(now)) {
            pauses.addLast(new Pause(lastBeat, now));
            if (pauses.size() > MAX_PAUSES) {
                pauses.removeFirst();
            }
        }
        lastBeat = now;
    }

    /** Returns how long the agent was paused in this period, including a pause that the loop has not noticed yet. */
    public synchronized Duration within(long since, long until) {
        long nanos = pauses.stream().mapToLong(pause -> pause.within(since, until)).sum();
        if (isPause(until)) {
            nanos += new Pause(lastBeat, until).within(since, until);
        }
        return Duration.ofNanos(nanos);
    }

    private boolean isPause(long now) {
        return now - lastBeat > BEAT.plus(TOLERANCE).toNanos();
    }
}
