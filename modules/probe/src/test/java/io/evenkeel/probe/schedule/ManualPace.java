package io.evenkeel.probe.schedule;

import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;

/** A clock that the test moves. Tasks run on the test's thread. */
final class ManualPace implements Scheduler {

    private record Task(long at, long order, Runnable run) {}

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::at).thenComparingLong(Task::order));
    private long now;
    private long order;

    /** @param start may be negative, as nanoTime may */
    ManualPace(long start) {
        this.now = start;
    }

    @Override
    public long nanoTime() {
        return now;
    }

    @Override
    public void at(long nanoTime, Runnable task) {
        tasks.add(new Task(nanoTime, order++, task));
    }

    @Override
    public void close() {
        tasks.clear();
    }

    /** Moves the clock and runs the tasks that are due until then. */
    void pass(Duration duration) {
        long end = now + duration.toNanos();
        while (!tasks.isEmpty() && tasks.element().at() <= end) {
            var task = tasks.remove();
            now = Math.max(now, task.at());
            task.run().run();
        }
        now = Math.max(now, end);
    }

    /** Moves the clock without running tasks: the agent was stopped, or a probe took that long. */
    void jump(Duration duration) {
        now += duration.toNanos();
    }
}
