package io.evenkeel.replication;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.replication.cluster.ConcurrencyLimits;
import io.evenkeel.replication.cluster.Counters;
import io.evenkeel.replication.cluster.ReplicatedCluster;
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

/**
 * A recurring background task that never overlaps with itself, and backs off exponentially after a failure. It has no
 * timer: the caller starts each run. Thread-safe.
 */
final class Job {

    private static final Logger LOG = LoggerFactory.getLogger(Job.class);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(200);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

    /**
     * The pause after replication has refused an index. It is long, because a refusal is rarely resolved soon, and
     * detecting it again can involve creating an index.
     */
    private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofMinutes(1);

    /**
     * A failure is reported only after this many consecutive failed attempts. A replica promotion or a change in the
     * source usually causes fewer, and so goes unreported.
     */
    private static final int ATTEMPTS_BEFORE_REPORT = 3;

    /**
     * An unbroken series of failures of the job, with the most recent one.
     *
     * @param attempts the number of consecutive failed attempts
     * @param cause null after a bug
     */
    private record Streak(Failure last, int attempts, @Nullable ClusterException cause) {}

    private final Executor threads;
    private final Counters counters;
    private final UnaryOperator<Duration> rest;
    private volatile boolean isRunning;
    private volatile Deadline notBefore = Deadline.after(Duration.ZERO);
    private volatile @Nullable Streak streak;

    /** @param rest maps the duration of a successful run to the pause that follows it */
    Job(Executor threads, Counters counters, UnaryOperator<Duration> rest) {
        this.threads = threads;
        this.counters = counters;
        this.rest = rest;
    }

    boolean isRunning() {
        return isRunning;
    }

    /** Returns whether the job is neither running nor pausing. */
    boolean isDue() {
        return !isRunning && notBefore.hasPassed();
    }

    /** Starts a run in the background if the job {@link #isDue}. Must not be called concurrently. */
    void start(ConcurrencyLimits.Work work) {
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

    private void run(ConcurrencyLimits.Work work) {
        long began = System.nanoTime();
        try {
            work.run();
            streak = null;
            notBefore = Deadline.after(rest.apply(Duration.ofNanos(System.nanoTime() - began)));
        } catch (ClusterException failed) {
            LOG.atDebug().addKeyValue("error", failed.getMessage()).log("replication is retrying");
            backOff(Failure.of(failed), failed);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException bug) {
            backOff(logBug(bug), null);
        } finally {
            isRunning = false;
        }
    }

    /** Logs the stack trace, and returns the failure to report. */
    static Failure logBug(RuntimeException bug) {
        LOG.atError().setCause(bug).log("replication failed");
        return FailureCode.INTERNAL_ERROR.because("an unexpected error is in the log: " + bug);
    }

    private void backOff(Failure failure, @Nullable ClusterException cause) {
        counters.countError(failure);
        var before = streak;
        int attempts = before == null ? 1 : before.attempts() + 1;
        if (failure.effect() == Effect.YIELD) {
            streak = null;
            notBefore = Deadline.after(LONGEST_PAUSE);
        } else {
            streak = new Streak(failure, attempts, cause);
            notBefore = Deadline.after(failure.effect() == Effect.REFUSE
                    ? PAUSE_AFTER_REFUSAL
                    : Collections.min(
                            List.of(FIRST_PAUSE.multipliedBy(1L << Math.min(attempts - 1, Byte.SIZE)), LONGEST_PAUSE)));
        }
    }

    /**
     * Returns the failure to report. It is empty after a success, during the first few failed attempts, and while
     * another process is replicating the same index.
     */
    Optional<Failure> findFailure() {
        var current = streak;
        if (current == null) {
            return Optional.empty();
        }
        if (current.attempts() >= ATTEMPTS_BEFORE_REPORT || current.last().effect() == Effect.REFUSE) {
            return Optional.of(current.last());
        }
        return Optional.empty();
    }

    /** Returns whether the last attempt failed because this cluster was busy or did not respond. */
    boolean isFailedBy(ReplicatedCluster cluster) {
        var last = streak;
        return last != null && last.cause() != null && last.cause().isUnavailable(cluster.client().name());
    }

    /** Clears the failure. Call this when no work is left, because no successful run would then clear it. */
    void forgetFailures() {
        streak = null;
    }
}
