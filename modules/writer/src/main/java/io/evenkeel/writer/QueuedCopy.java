package io.evenkeel.writer;

import io.evenkeel.core.cluster.ClusterId;

/** A queued index in one of its two clusters. Each copy has its own consumer group, so it advances independently. */
public record QueuedCopy(QueuedIndex index, ClusterId cluster) {

    /** Returns {@code cluster/index}, such as {@code standby/products}. */
    public String id() {
        return cluster.value() + "/" + index.name();
    }

    /** Returns the name of the consumer group that applies the topic to this copy. */
    public String group() {
        return index.topic().name() + "." + cluster.value();
    }

    public boolean isPrimary() {
        return cluster.equals(index.primary());
    }

    /**
     * Returns the copy of the same index in the service's other cluster: the standby's for the primary, and vice versa.
     */
    public QueuedCopy peer() {
        return new QueuedCopy(index, isPrimary() ? index.standby() : index.primary());
    }
}
