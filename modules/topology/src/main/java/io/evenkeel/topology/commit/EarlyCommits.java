package io.evenkeel.topology.commit;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.kafka.streams.processor.api.ProcessingContext;
import org.jspecify.annotations.Nullable;

/**
 * Requests an early commit after an output that other processes are waiting for, instead of waiting for the commit
 * interval. Each stream thread has its own instance, because all tasks of a thread commit together.
 *
 * <p>
 * The commit is requested when the thread next polls, which it does as soon as it has processed the records that it has
 * fetched. An idle thread gets there immediately. A thread that is behind shares one commit among all those records, so
 * it catches up even if a commit takes longer than the time between two outputs.
 *
 * <p>
 * The request also waits until 200 ms have passed since the previous request, and since the end of a slow commit. A
 * thread consumes nothing while it commits, so this lets many polls share one commit during a storm.
 *
 * <p>
 * Kafka Streams' own periodic commit also interrupts a thread that is behind. An application whose commits can take as
 * long as their interval therefore sets {@link #INTERVAL_SETTING}, and a much longer interval for Kafka Streams.
 */
public final class EarlyCommits {

    /** The optional setting of an application for the interval of commits between polls, in milliseconds. */
    public static final String INTERVAL_SETTING = "evenkeel.commit.interval.ms";

    private static final Duration PAUSE = Duration.ofMillis(200);

    private static final ThreadLocal<EarlyCommits> OF_THREAD =
            ThreadLocal.withInitial(() -> new EarlyCommits(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime())));

    private final LongSupplier clock;
    private long pauseEndsAt;
    private long transactionEndedAt;
    private @Nullable Request pending;

    /** A commit that has not been requested from Kafka Streams yet. */
    private record Request(ProcessingContext task, long dueAt) {}

    /** @param clock a monotonic clock, in milliseconds */
    EarlyCommits(LongSupplier clock) {
        this.clock = clock;
        pauseEndsAt = clock.getAsLong();
        transactionEndedAt = pauseEndsAt;
    }

    public static EarlyCommits ofThisThread() {
        return OF_THREAD.get();
    }

    /** Returns the value of {@link #INTERVAL_SETTING} in the application of this task, or null if it is not set. */
    public static @Nullable Duration findInterval(ProcessingContext task) {
        return task.appConfigs().get(INTERVAL_SETTING) instanceof String millis
                ? Duration.ofMillis(Long.parseLong(millis))
                : null;
    }

    /** Notes that this task has published an output that should be committed soon. */
    public void afterOutput(ProcessingContext task) {
        commitAt(task, pauseEndsAt);
    }

    /** Notes that this task has consumed a record, which should be committed this long after the previous commit. */
    public void afterInput(ProcessingContext task, Duration interval) {
        commitAt(task, transactionEndedAt + interval.toMillis());
    }

    private void commitAt(ProcessingContext task, long dueAt) {
        if (pending == null || dueAt < pending.dueAt()) {
            pending = new Request(task, dueAt);
        }
    }

    /**
     * Requests a commit if one is due. Kafka Streams commits only after the poll, so the poll must not delay it.
     *
     * @return how long the poll may wait for records, at most {@code timeout}
     */
    public Duration beforePoll(Duration timeout) {
        if (pending == null) {
            return timeout;
        }
        long now = clock.getAsLong();
        if (now < pending.dueAt()) {
            return Duration.ofMillis(Math.min(timeout.toMillis(), pending.dueAt() - now));
        }
        pending.task().commit();
        pending = null;
        pauseEndsAt = now + PAUSE.toMillis();
        return Duration.ZERO;
    }

    /**
     * Runs and times the commit or the abort of this thread's transaction. A pending request is dropped, because its
     * records were in that transaction, and its task may be about to leave this thread.
     */
    public void endTransaction(Runnable end) {
        pending = null;
        long began = clock.getAsLong();
        end.run();
        transactionEndedAt = clock.getAsLong();
        if (transactionEndedAt - began >= PAUSE.toMillis() / 2) {
            pauseEndsAt = transactionEndedAt + PAUSE.toMillis();
        }
    }
}
