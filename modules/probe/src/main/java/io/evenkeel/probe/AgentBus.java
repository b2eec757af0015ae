package io.evenkeel.probe;

import io.evenkeel.core.cluster.Target;
import io.evenkeel.core.facts.ClusterFacts;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.probe.schedule.ResultOutbox;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The agent's side of Kafka: it publishes results and facts, and consumes targets and its share of them. */
interface AgentBus extends ResultOutbox.Sink, AutoCloseable {

    /** Receives each record of {@code targets}. */
    @FunctionalInterface
    interface TargetListener {
        /** @param value null for a tombstone */
        void changed(String key, @Nullable Target value, Instant appendedAt);
    }

    /** Receives all shares of this agent each time they change. */
    @FunctionalInterface
    interface ShareListener {
        void changed(Shares shares);
    }

    /** Starts to read {@code targets} from the beginning, and joins the consumer group of the vantage to get shares. */
    void start(TargetListener targets, ShareListener shares);

    /** Waits until the listener has received all current records of {@code targets}. False after the timeout. */
    boolean awaitCaughtUp(Duration timeout) throws InterruptedException;

    void publish(ClusterFacts facts);

    void publish(DataComparison comparison);

    @Override
    void close();
}
