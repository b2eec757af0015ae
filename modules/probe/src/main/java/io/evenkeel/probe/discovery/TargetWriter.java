package io.evenkeel.probe.discovery;

import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.Target;

/** Publishes changes of {@code targets}. Does not block for long, and does not throw when Kafka fails. */
public interface TargetWriter {

    void put(Target target);

    void delete(NodeId node);
}
