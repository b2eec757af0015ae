package io.evenkeel.server.run;

import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.events.Host;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.kafka.TopicWatch;
import io.evenkeel.topology.run.TickWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Watches that this process keeps publishing ticks, the records that advance the pipeline's clock. Ticks need their own
 * check: without them, the HEALTH, DECISION and ALERT applications have no input, so none of them would count as
 * stalled.
 */
record RunningTicks(TickWriter writer, List<TopicSpec<?>> topics, TopicWatch watch) implements WatchedPart {

    @Override
    public String name() {
        return RunProblems.TICKS;
    }

    @Override
    public StallRules.Sample sample() throws InterruptedException {
        var positions = new HashMap<String, StallRules.Position>();
        watch.stableEnds(topics)
                .keySet()
                .forEach(partition -> positions.put(partition.toString(),
                        new StallRules.Position(writer.newestOffset(partition), true, true)));
        return new StallRules.Sample(positions, Map.of());
    }

    @Override
    public ProblemReported stalled(List<String> partitions) {
        return RunProblems.noTicks(Host.name(), partitions);
    }

    @Override
    public boolean restart() {
        writer.start();
        return true;
    }
}
