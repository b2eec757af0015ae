package io.evenkeel.replication;

import io.evenkeel.replication.cluster.Limits;
import io.evenkeel.replication.shard.ShardCopy;
import io.evenkeel.writer.Deadline;
import io.evenkeel.writer.Obstacle;
import io.evenkeel.writer.ObstacleException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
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

    /** @param attempts in a row that have failed */
    private record Failure(Obstacle obstacle, int attempts) {}

    private final Executor threads;
    private final UnaryOperator<Duration> rest;
    private volatile boolean isRunning;
    private volatile Deadline notBefore = Deadline.after(Duration.ZERO);
    private volatile @Nullable Failure failure;

    /** @param rest the pause after a success that has taken this long */
    Job(Executor threads, UnaryOperator<Duration> rest) {
        this.threads = threads;
        this.rest = rest;
    }

    boolean isRunning() {
        return isRunning;
    }

    /** Unless it is running or pausing. */
    void start(Limits.Work work) {
        if (!isRunning && notBefore.hasPassed()) {
            isRunning = true;
            threads.execute(() -> run(work));
        }
    }

    private void run(Limits.Work work) {
        long began = System.nanoTime();
        try {
            work.run();
            failure = null;
            notBefore = Deadline.after(rest.apply(Duration.ofNanos(System.nanoTime() - began)));
        } catch (ObstacleException failed) {
            LOG.atDebug().addKeyValue("error", failed.getMessage()).log("replication is retrying");
            backOff(failed.obstacle());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException bug) {
            LOG.atError().setCause(bug).log("replication failed");
            backOff(Obstacle.Kind.REFUSED.because("an unexpected error is in the log: " + bug));
        } finally {
            isRunning = false;
        }
    }

    private void backOff(Obstacle obstacle) {
        var last = failure;
        int attempts = last == null ? 1 : last.attempts() + 1;
        if (obstacle.equals(ShardCopy.TAKEN)) {
            failure = null;
            notBefore = Deadline.after(LONGEST_PAUSE);
        } else {
            failure = new Failure(obstacle, attempts);
            notBefore = Deadline.after(obstacle.kind() == Obstacle.Kind.UNSAFE
                    ? PAUSE_AFTER_REFUSAL
                    : Collections.min(
                            List.of(FIRST_PAUSE.multipliedBy(1L << Math.min(attempts - 1, Byte.SIZE)), LONGEST_PAUSE)));
        }
    }

    /** Empty after a success, after the first few failures, and while another process does the work. */
    Optional<Obstacle> findObstacle() {
        return Optional.ofNullable(failure)
                .filter(last -> last.attempts() >= ATTEMPTS_BEFORE_REPORT
                        || last.obstacle().kind() == Obstacle.Kind.UNSAFE)
                .map(Failure::obstacle);
    }

    /** For when there is nothing left to do. */
    void forgetFailures() {
        failure = null;
    }
}
