package io.evenkeel.probe.discovery;

import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.Target;
import java.time.Duration;

/** Publishes changes of {@code targets}. Does not block for long, and does not throw when Kafka fails. */
public interface TargetWriter {

    /** Waits until this process has read all current records of {@code targets}. False after the timeout. */
    boolean awaitCaughtUp(Duration timeout) throws InterruptedException;

    void put(Target target);

    void delete(NodeId node);
}
