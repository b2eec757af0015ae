package io.evenkeel.server.run;

import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.TopicWatch;
import io.evenkeel.topology.run.Changelogs;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The last stable offsets. A transaction that stays open holds them, and no reader can pass it. */
record OpenTransactions(List<TopicSpec<?>> topics, TopicWatch watch) implements WatchedPart {

    /** Evenkeel does not read its dead letters. */
    static OpenTransactions on(Topics topics, TopicWatch watch) {
        return new OpenTransactions(
                Changelogs.withTopics(topics).stream().filter(topic -> !topic.equals(topics.deadLetters())).toList(),
                watch);
    }

    @Override
    public String name() {
        return RunProblems.TRANSACTIONS;
    }

    @Override
    public StallDetector.Sample sample() throws InterruptedException {
        // In this order, so that a record that is written in between does not look like a transaction.
        var ends = watch.ends(topics);
        var positions = new HashMap<String, StallDetector.Position>();
        watch.stableEnds(topics)
                .forEach((partition, stable) -> positions.put(partition.toString(),
                        new StallDetector.Position(stable, stable < ends.getOrDefault(partition, 0L), true)));
        return new StallDetector.Sample(positions, Map.of());
    }

    @Override
    public ProblemReported stalled(List<String> partitions) {
        return RunProblems.openTransactions(partitions);
    }

    /** Only its producer, the broker or a person can end a transaction. */
    @Override
    public boolean restart() {
        return true;
    }
}
