package io.evenkeel.replication;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.replication.cluster.Counters;
import io.evenkeel.replication.cluster.Limits;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.FailureCode.Effect;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Work that runs again and again in the background, once at a time, and backs off after a failure. Thread-safe. */
final class Job {

    private static final Logger LOG = LoggerFactory.getLogger(Job.class);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(200);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

    /** It rarely ends, and finding it can cost the creation of an index. */
    private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofMinutes(1);

    /** A promotion or a change in the source usually fails fewer attempts, so it is not reported. */
    private static final int ATTEMPTS_BEFORE_REPORT = 3;

    /** @param attempts how many have failed in a row */
    private record Streak(Failure last, int attempts) {}

    private final Executor threads;
    private final Counters counters;
    private final UnaryOperator<Duration> rest;
    private volatile boolean isRunning;
    private volatile Deadline notBefore = Deadline.after(Duration.ZERO);
    private volatile @Nullable Streak streak;

    /** @param rest the pause after a success that has taken this long */
    Job(Executor threads, Counters counters, UnaryOperator<Duration> rest) {
        this.threads = threads;
        this.counters = counters;
        this.rest = rest;
    }

    boolean isRunning() {
        return isRunning;
    }

    /** Whether it is neither running nor pausing. */
    boolean isDue() {
        return !isRunning && notBefore.hasPassed();
    }

    /** Does nothing unless it {@link #isDue}. Only one thread at a time may call it. */
    void start(Limits.Work work) {
        if (isDue()) {
            isRunning = true;
            try {
                threads.execute(() -> run(work));
            } catch (RejectedExecutionException _) {
                // The replicator is closing.
                isRunning = false;
            }
        }
    }

    private void run(Limits.Work work) {
        long began = System.nanoTime();
        try {
            work.run();
            streak = null;
            notBefore = Deadline.after(rest.apply(Duration.ofNanos(System.nanoTime() - began)));
        } catch (ClusterException failed) {
            LOG.atDebug().addKeyValue("error", failed.getMessage()).log("replication is retrying");
            backOff(Failure.of(failed));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException bug) {
            backOff(logBug(bug));
        } finally {
            isRunning = false;
        }
    }

    /** Logs the stack trace, and returns the failure to report. */
    static Failure logBug(RuntimeException bug) {
        LOG.atError().setCause(bug).log("replication failed");
        return FailureCode.INTERNAL_ERROR.because("an unexpected error is in the log: " + bug);
    }

    private void backOff(Failure failure) {
        counters.countError(failure);
        var before = streak;
        int attempts = before == null ? 1 : before.attempts() + 1;
        if (failure.effect() == Effect.YIELD) {
            streak = null;
            notBefore = Deadline.after(LONGEST_PAUSE);
        } else {
            streak = new Streak(failure, attempts);
            notBefore = Deadline.after(failure.effect() == Effect.REFUSE
                    ? PAUSE_AFTER_REFUSAL
                    : Collections.min(
                            List.of(FIRST_PAUSE.multipliedBy(1L << Math.min(attempts - 1, Byte.SIZE)), LONGEST_PAUSE)));
        }
    }

    /** Empty after a success, after the first few failures, and while another process does the work. */
    Optional<Failure> findFailure() {
        return Optional.ofNullable(streak)
                .filter(found -> found.attempts() >= ATTEMPTS_BEFORE_REPORT || found.last().effect() == Effect.REFUSE)
                .map(Streak::last);
    }

    /** For when there is nothing left to do. */
    void forgetFailures() {
        streak = null;
    }
}
