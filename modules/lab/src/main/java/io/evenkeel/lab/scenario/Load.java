package io.evenkeel.lab.scenario;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Makes calls at a fixed rate, however long each one takes, and counts how they end. */
final class Load implements AutoCloseable {

    enum Result {
        OK, STALE
    }

    private static final Duration CALLS_END_WITHIN = Duration.ofSeconds(40);

    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor();
    private final Instant startedAt = Instant.now();
    /** The end times of the successful calls, oldest first. */
    private final List<Instant> ok = new ArrayList<>();
    private int stale;
    private int failed;

    Load(int perSecond, Callable<Result> call) {
        var _ = clock.scheduleAtFixedRate(() -> callers.execute(() -> run(call)), 0, 1000 / perSecond,
                TimeUnit.MILLISECONDS);
    }

    private void run(Callable<Result> call) {
        try {
            count(call.call());
        } catch (Exception _) {
            synchronized (this) {
                failed++;
            }
        }
    }

    private synchronized void count(Result result) {
        switch (result) {
            case STALE -> stale++;
            case OK -> ok.add(Instant.now());
        }
    }

    synchronized int ok() {
        return ok.size();
    }

    synchronized int failed() {
        return failed;
    }

    /** When the first successful call from this time on ended. */
    synchronized Optional<Instant> firstOk(Instant from) {
        return ok.stream().filter(at -> !at.isBefore(from)).findFirst();
    }

    /** Waits for the calls in flight, and describes all calls. A gap is a time without a fresh answer. */
    String finish() throws InterruptedException {
        clock.close();
        callers.shutdown();
        var endedAt = Instant.now();
        if (!callers.awaitTermination(CALLS_END_WITHIN.toSeconds(), TimeUnit.SECONDS)) {
            close();
        }
        return describe(endedAt);
    }

    private synchronized String describe(Instant endedAt) {
        long gap = 0;
        var previous = startedAt;
        for (var at : Stream.concat(ok.stream(), Stream.of(endedAt)).toList()) {
            gap = Math.max(gap, Duration.between(previous, at).toMillis());
            previous = at;
        }
        return "%d ok, %d stale, %d failed, longest gap %.1f s".formatted(ok.size(), stale, failed, gap / 1000.0);
    }

    @Override
    public void close() {
        clock.close();
        callers.shutdownNow();
        callers.close();
    }
}
