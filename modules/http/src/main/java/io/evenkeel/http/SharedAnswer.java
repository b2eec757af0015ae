package io.evenkeel.http;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Computes one answer for all requests that have arrived before it is ready. It is for paths without a login, such as a
 * health check: a flood of them then costs as much as one, and delays other callers by no more than one.
 */
public final class SharedAnswer<T> {

    private final Supplier<T> source;
    private @Nullable T newest;
    private long readyNanos;

    public SharedAnswer(Supplier<T> source) {
        this.source = source;
    }

    public synchronized T to(Request request) {
        if (newest == null || request.arrivedNanos() - readyNanos >= 0) {
            newest = source.get();
            readyNanos = System.nanoTime();
        }
        return newest;
    }
}
