package io.evenkeel.writer.verify;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.events.kafka.KafkaFailures;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares all queued and replicated indices in turn, with one thread and no search context. It works a tenth of the
 * time, however many they are, so a busy cluster slows it down. Only an index without a result comes at once: its gates
 * wait.
 */
public final class BackgroundComparison implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(BackgroundComparison.class);
    private static final int REST_PER_WORK = 9;
    /** In intervals: five minutes by default. A cluster that has hung must not stop the comparisons for longer. */
    private static final int LONGEST_REST = 10;
    private static final Duration POLL = Duration.ofSeconds(1);
    /** Five minutes by default. More than so many indices take turns, so that samples do not crowd out the changes. */
    private static final int ROUNDS_PER_SAMPLE = 10;
    private static final int FAILURES_UNTIL_ALERT = 3;

    /** One turn of a task. */
    @FunctionalInterface
    public interface Turn {
        /** @param sampleInterval the shortest time between two samples of one index */
        void run(Duration sampleInterval) throws ClusterException, InterruptedException;
    }

    /** Prepares a turn. If that fails, the turn is skipped silently, because another alert covers the cause. */
    @FunctionalInterface
    public interface Preparation {
        Turn prepare() throws ClusterException, InterruptedException;
    }

    /**
     * @param name of a queued index, or of a service with replicated indices
     * @param isResponsible true in one of the writer's processes
     * @param isReachable false while a cluster does not answer. Its timeouts would hold up the indices of other
     *     clusters
     * @param isAwaited true while a gate waits for the first result
     * @param failureListener gets the reason if comparisons keep failing although both clusters work, and else nothing
     */
    public record Task(String name, BooleanSupplier isResponsible, BooleanSupplier isReachable,
            BooleanSupplier isAwaited, Preparation preparation, Consumer<Optional<String>> failureListener) {}

    private static final class Schedule {

        private final Task task;
        private Deadline due = Deadline.after(Duration.ZERO);
        private Deadline retry = due;
        private int failures;

        Schedule(Task task) {
            this.task = task;
        }
    }

    private final Duration interval;
    private final List<Schedule> schedules;
    private final Thread thread;
    private volatile boolean closed;
    private Deadline rested = Deadline.after(Duration.ZERO);

    /**
     * Starts at once.
     *
     * @param interval the shortest time between two turns of one task
     */
    public BackgroundComparison(Duration interval, List<Task> tasks) {
        this.interval = interval;
        schedules = tasks.stream().map(Schedule::new).toList();
        thread = Thread.ofPlatform().name("comparison").daemon().start(this::run);
    }

    private void run() {
        try {
            while (!closed) {
                schedules.stream()
                        .filter(each -> each.failures > 0 && !each.task.isResponsible().getAsBoolean())
                        .forEach(this::succeed);
                var next = findNext();
                if (next.isPresent()) {
                    work(next.get());
                } else {
                    Thread.sleep(Collections.min(List.of(POLL, interval)));
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private Optional<Schedule> findNext() {
        return schedules.stream()
                .filter(each -> each.retry.hasPassed() && each.task.isResponsible().getAsBoolean()
                        && each.task.isReachable().getAsBoolean())
                .filter(each -> isNew(each) || (rested.hasPassed() && each.due.hasPassed()))
                .min(Comparator.comparing((Schedule each) -> !isNew(each))
                        .thenComparingLong(each -> each.due.nanos() - rested.nanos()));
    }

    /** One that fails loses its priority, so that it cannot keep the others waiting. */
    private boolean isNew(Schedule schedule) {
        return schedule.failures == 0 && schedule.task.isAwaited().getAsBoolean();
    }

    private void work(Schedule schedule) throws InterruptedException {

        long began = System.nanoTime();

        try {
            compare(schedule, schedule.task.preparation().prepare());
            rested = Deadline.after(
                    Collections.min(List.of(Duration.ofNanos(System.nanoTime() - began).multipliedBy(REST_PER_WORK),
                            interval.multipliedBy(LONGEST_REST))));
        } catch (ClusterException | RuntimeException unknown) {
            // A copy that cannot be inspected has its own alert.
            LOG.atDebug().setCause(unknown).addKeyValue("index", schedule.task.name()).log("the comparison waits");
        }
        schedule.due = Deadline.after(interval);
        // The pause also lets a result come back from Kafka.
        schedule.retry = Deadline.after(Collections.min(List.of(POLL.multipliedBy(schedules.size()), interval)));
    }

    private void compare(Schedule schedule, Turn turn) throws InterruptedException {
        try {
            turn.run(interval.multipliedBy(Math.max(ROUNDS_PER_SAMPLE, schedules.size())));
            succeed(schedule);
        } catch (ClusterException failed) {
            fail(schedule, failed.getMessage());
        } catch (RuntimeException | Error failed) {
            // Errors too: if this thread died, no index would be compared any more.
            fail(schedule, KafkaFailures.text(failed));
        }
    }

    private void succeed(Schedule schedule) {
        schedule.failures = 0;
        schedule.task.failureListener().accept(Optional.empty());
    }

    private void fail(Schedule schedule, String reason) {
        if (!closed) {
            LOG.atWarn()
                    .addKeyValue("index", schedule.task.name())
                    .addKeyValue("error", reason)
                    .log("failed to compare the clusters");
        }
        if (++schedule.failures >= FAILURES_UNTIL_ALERT) {
            schedule.task.failureListener().accept(Optional.of(reason));
        }
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}
