package io.evenkeel.dashboard.api;

import io.evenkeel.http.Port;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Keeps reads, which can be costly, from starving orders and {@code /ready}. All of them share the turns of the server,
 * the processors, and one consumer of Kafka.
 */
final class Reads {

    static final int MAX_OF_ONE_CALLER = 8;

    private static final int MAX_RUNNING = 2;
    private static final int MAX_OPEN = Port.API.maxAnswers() / 2;
    private static final Duration MAX_WAIT = Duration.ofSeconds(10);

    private final Semaphore running = new Semaphore(MAX_RUNNING, true);
    /** The name of the caller of each read that runs or waits. */
    private final List<String> open = new ArrayList<>();

    ApiResponse run(String caller, Callable<ApiResponse> read) throws InterruptedException {
        if (!admit(caller)) {
            return busy();
        }
        try {
            return running.tryAcquire(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS) ? runAndRelease(read) : busy();
        } finally {
            leave(caller);
        }
    }

    /** A virtual thread that computes is never preempted, so two of them could stop all other requests. */
    private ApiResponse runAndRelease(Callable<ApiResponse> read) throws InterruptedException {
        var task = new FutureTask<>(read);
        try {
            Thread.ofPlatform().daemon().name("api-read").start(task);
            return task.get();
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(failed);
        } finally {
            task.cancel(true);
            running.release();
        }
    }

    private synchronized boolean admit(String caller) {
        return open.size() < MAX_OPEN && Collections.frequency(open, caller) < MAX_OF_ONE_CALLER && open.add(caller);
    }

    private synchronized void leave(String caller) {
        open.remove(caller);
    }

    private static ApiResponse busy() {
        return ApiResponse.error(503, "too many reads are in progress", "try again; orders are not affected");
    }
}
