package io.evenkeel.cli.orders;

import io.evenkeel.cli.KafkaSession;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.order.Subjects;
import java.util.Collection;

/** The nodes on the topic {@code targets}. */
record KafkaNodes(KafkaSession kafka) implements Subjects.Nodes {

    /** The keys need no schema registry. */
    @Override
    public boolean has(String name) {
        return kafka.reader().keys(kafka.topics().targets()).contains(name);
    }

    @Override
    public Collection<NodeTarget> all() {
        return kafka.reader().current(kafka.topics().targets(), NodeTarget.class);
    }
}
