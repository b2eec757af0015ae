package io.evenkeel.server.run;

import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.events.Host;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.kafka.TopicWatch;
import io.evenkeel.topology.run.StreamsRunner;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A running instance of the HEALTH, DECISION or ALERT application. Its progress is measured by the committed offsets of
 * its consumer group.
 */
final class RunningApplication implements WatchedPart, AutoCloseable {

    private final String name;
    private final List<TopicSpec<?>> inputs;
    private final Supplier<StreamsRunner> runners;
    private final TopicWatch watch;

    private volatile StreamsRunner runner;
    private boolean closed;

    /** @param inputs the input topics that receive a record every second */
    RunningApplication(String name, List<TopicSpec<?>> inputs, Supplier<StreamsRunner> runners, TopicWatch watch) {
        this.name = name;
        this.inputs = List.copyOf(inputs);
        this.runners = runners;
        this.watch = watch;

        runner = runners.get();
        runner.start();
    }

    @Override
    public String name() {
        return name;
    }

    Optional<String> problem() {
        return runner.problem();
    }

    @Override
    public StallRules.Sample sample() throws InterruptedException {

        var ends = watch.stableEnds(inputs);
        var committed = watch.committed(runner.group());
        var owns = runner.ownership();
        var positions = new HashMap<String, StallRules.Position>();
        ends.forEach((partition, end) -> {
            long offset = committed.getOrDefault(partition, 0L);
            // Allow one unread offset, which may be the marker of the last transaction.
            positions.put(partition.toString(),
                    new StallRules.Position(offset, end > offset + 1, owns.test(partition)));
        });
        return new StallRules.Sample(positions, runner.restoring());
    }

    @Override
    public ProblemReported stalled(List<String> partitions) {
        return RunProblems.stalled(name, Host.name(), partitions, problem().orElse("is RUNNING"));
    }

    @Override
    public boolean restart() {
        if (!runner.abort()) {
            return false;
        }
        synchronized (this) {
            if (!closed) {
                runner = runners.get();
                runner.start();
            }
        }
        return true;
    }

    @Override
    public synchronized void close() {
        closed = true;
        runner.close();
    }
}
