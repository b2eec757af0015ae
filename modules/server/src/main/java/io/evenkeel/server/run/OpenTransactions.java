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

/**
 * Watches the last stable offsets of Evenkeel's topics. A transaction that stays open holds the offset back, and no
 * consumer can read past it.
 */
record OpenTransactions(List<TopicSpec<?>> topics, TopicWatch watch) implements WatchedPart {

    /** Watches all topics except the dead letters, which Evenkeel does not read. */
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
    public StallRules.Sample sample() throws InterruptedException {
        // Read the end offsets first, so that a record written between the two reads does not look like an open
        // transaction.
        var ends = watch.ends(topics);
        var positions = new HashMap<String, StallRules.Position>();
        watch.stableEnds(topics)
                .forEach((partition, stable) -> positions.put(partition.toString(),
                        new StallRules.Position(stable, stable < ends.getOrDefault(partition, 0L), true)));
        return new StallRules.Sample(positions, Map.of());
    }

    @Override
    public ProblemReported stalled(List<String> partitions) {
        return RunProblems.openTransactions(partitions);
    }

    /** Does nothing, because an open Kafka transaction can be ended only by its producer, the broker or an operator. */
    @Override
    public boolean restart() {
        return true;
    }
}
