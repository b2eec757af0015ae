package io.evenkeel.elasticsearch;

import java.time.Duration;

/** A moment on the monotonic clock, which also runs while the process is paused. */
public record Deadline(long nanos) {

    public static Deadline after(Duration time) {
        return new Deadline(System.nanoTime() + time.toNanos());
    }

    public Deadline plus(Duration time) {
        return new Deadline(nanos + time.toNanos());
    }

    /** Zero once it has passed. */
    public Duration left() {
        return Duration.ofNanos(Math.max(0, nanos - System.nanoTime()));
    }

    public boolean hasPassed() {
        return System.nanoTime() - nanos >= 0;
    }
}
