package io.evenkeel.probe.doubt;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.LockSupport;

/**
 * Records when the agent itself did not run: its process was stopped, collected garbage, or got no processor. A loop
 * wakes up every {@link #BEAT}; if it is late, there was a pause. Times are monotonic. For many threads.
 */
public final class Pauses {

    public static final Duration BEAT = Duration.ofMillis(100);

    /** Timers and busy processors make the loop late by less than this. */
    static final Duration TOLERANCE = Duration.ofMillis(200);

    /** Far more than happen during one probe. */
    private static final int MAX_PAUSES = 100;

    private record Pause(long from, long to) {
        long within(long since, long until) {
            return Math.max(0, Math.min(to - since, until - since) - Math.max(from - since, 0));
        }
    }

    private final Deque<Pause> pauses = new ArrayDeque<>();
    private long lastBeat;

    public Pauses(long now) {
        this.lastBeat = now;
    }

    /** Starts the loop. It ends when its thread is interrupted. */
    public Thread start() {
        // A virtual thread, as probes are: what starves them delays the loop too.
        return Thread.ofVirtual().name("heartbeat").start(() -> {
            while (!Thread.currentThread().isInterrupted()) {
                beat(System.nanoTime());
                LockSupport.parkNanos(BEAT.toNanos());
            }
        });
    }

    /** The loop woke up. */
    public synchronized void beat(long now) {
        if (isPause(now)) {
            pauses.addLast(new Pause(lastBeat, now));
            if (pauses.size() > MAX_PAUSES) {
                pauses.removeFirst();
            }
        }
        lastBeat = now;
    }

    /** How much of this time the agent was paused. Includes a pause that the loop has not noticed yet. */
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
