package io.evenkeel.writer.apply;

import java.time.Duration;

/** A moment on the monotonic clock, which also runs while the process is paused. */
record Deadline(long nanos) {

    static Deadline after(Duration time) {
        return new Deadline(System.nanoTime() + time.toNanos());
    }

    boolean hasPassed() {
        return System.nanoTime() - nanos >= 0;
    }
}
