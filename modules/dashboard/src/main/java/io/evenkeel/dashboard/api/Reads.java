package io.evenkeel.dashboard.api;

import io.evenkeel.http.Port;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps reads, which can be costly, from starving orders, {@code /ready}, and the reads of other callers. All of them
 * share the turns of the server, the processors, and one consumer of Kafka.
 */
final class Reads {

    static final int MAX_OF_ONE_CALLER = 8;

    private static final int MAX_RUNNING = 2;
    private static final int MAX_OPEN = Port.API.maxAnswers() / 2;
    private static final Duration MAX_WAIT = Duration.ofSeconds(10);

    private final Semaphore running = new Semaphore(MAX_RUNNING, true);
    /** The name of the caller of each read that runs or waits. */
    private final List<String> open = new ArrayList<>();
    /** Each caller runs one read at a time, so a second caller always finds a place. */
    private final Map<String, Semaphore> turns = new HashMap<>();

    ApiResponse run(String caller, Callable<ApiResponse> read) throws InterruptedException {
        var turn = admit(caller);
        if (turn == null) {
            return busy();
        }
        try {
            return with(turn, () -> with(running, () -> onOwnThread(read)));
        } finally {
            leave(caller);
        }
    }

    private interface Step {
        ApiResponse run() throws InterruptedException;
    }

    private static ApiResponse with(Semaphore permit, Step step) throws InterruptedException {
        if (!permit.tryAcquire(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
            return busy();
        }
        try {
            return step.run();
        } finally {
            permit.release();
        }
    }

    /** A virtual thread that computes is never preempted, so two of them could stop all other requests. */
    private static ApiResponse onOwnThread(Callable<ApiResponse> read) throws InterruptedException {
        var task = new FutureTask<>(read);
        try {
            Thread.ofPlatform().daemon().name("api-read").start(task);
            return task.get();
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(failed);
        } finally {
            task.cancel(true);
        }
    }

    /** Null if there is no room. */
    private synchronized @Nullable Semaphore admit(String caller) {
        if (open.size() >= MAX_OPEN || Collections.frequency(open, caller) >= MAX_OF_ONE_CALLER) {
            return null;
        }
        open.add(caller);
        return turns.computeIfAbsent(caller, _ -> new Semaphore(1, true));
    }

    private synchronized void leave(String caller) {
        open.remove(caller);
        turns.keySet().retainAll(open);
    }

    private static ApiResponse busy() {
        return ApiResponse.error(503, "too many reads are in progress", "try again; orders are not affected");
    }
}
