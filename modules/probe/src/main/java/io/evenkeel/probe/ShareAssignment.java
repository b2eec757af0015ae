package io.evenkeel.probe;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns assigned partitions into shares of the targets: share n belongs to this agent while partition n does. An agent
 * that loses its group keeps its shares until it is assigned others: it is better to probe a target twice than not at
 * all.
 */
final class ShareAssignment implements ConsumerRebalanceListener {

    private static final Logger LOG = LoggerFactory.getLogger(ShareAssignment.class);

    private final Consumer<Collection<TopicPartition>> pause;
    private final String group;
    private final AgentBus.ShareListener listener;
    private final Set<Integer> shares = new HashSet<>();
    private boolean lost;

    /** @param pause called with the assigned partitions, so that no record of them is read */
    ShareAssignment(Consumer<Collection<TopicPartition>> pause, String group, AgentBus.ShareListener listener) {
        this.pause = pause;
        this.group = group;
        this.listener = listener;
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> added) {
        pause.accept(added);
        if (lost) {
            lost = false;
            shares.clear();
        }
        added.forEach(partition -> shares.add(partition.partition()));
        notifyListener();
    }

    /** From now on revoked partitions don't count, until new ones are assigned. */
    void keep() {
        lost = true;
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> revoked) {
        if (lost) {
            return;
        }
        revoked.forEach(partition -> shares.remove(partition.partition()));
        notifyListener();
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> gone) {
        lost = true;
        LOG.atWarn()
                .setMessage("agent lost its consumer group and rejoins; it keeps its shares until then")
                .addKeyValue("group", group)
                .addKeyValue("shares", shares)
                .log();
    }

    private void notifyListener() {
        try {
            listener.changed(new Shares(shares));
        } catch (RuntimeException e) {
            // A bug in the listener must not end the membership.
            LOG.atError().setMessage("share listener failed").setCause(e).addKeyValue("group", group).log();
        }
    }
}
