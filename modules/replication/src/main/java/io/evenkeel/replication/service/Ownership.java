package io.evenkeel.replication.service;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaClients;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.RestartingWorker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds out whether this writer owns a service, as a member of its consumer group. Thread-safe.
 *
 * <p>
 * Every member keeps checking that it reaches both clusters. A member asks for a rebalance only when that could change
 * the choice of the {@link OwnerAssignor}: the owner when it loses a cluster, and any other member when it gets one
 * back. The owner stays the owner until the group says otherwise, so replication continues while Kafka is down.
 */
final class Ownership implements AutoCloseable {

    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration POLL_WITHIN = Duration.ofMinutes(1);
    /** The owner keeps the service through shorter failures. By then, the others have noticed a dead cluster too. */
    private static final Duration GIVES_WAY_AFTER = Duration.ofSeconds(10);
    /** It needs the privileges of replication, but no elected master. */
    private static final String CHECK = "/_cluster/state/version?local=true";

    private record Outage(String reason, Deadline givesWay) {}

    private final Map<ClusterId, Outage> outages = new ConcurrentHashMap<>();
    private final List<RestartingWorker> workers = new ArrayList<>();
    private volatile boolean isOwner;

    /** Starts at once. */
    Ownership(ReplicatedService service, KafkaSettings kafka, Topics topics) {
        String group = topics.replicationGroup(service.id());
        service.clusters()
                .forEach((id, cluster) -> workers
                        .add(RestartingWorker.repeating(group + "-" + id, PAUSE, () -> check(id, cluster.client()))));
        workers.add(new RestartingWorker(group, () -> new Membership(kafka, group, topics.serviceStates().name())));
        workers.forEach(RestartingWorker::start);
    }

    boolean isOwner() {
        return isOwner;
    }

    /** Why this writer has been unable to use a cluster for some time. */
    Optional<String> findUnreachable() {
        return outages.values()
                .stream()
                .filter(outage -> outage.givesWay().hasPassed())
                .map(Outage::reason)
                .findFirst();
    }

    private void check(ClusterId id, ClusterClient cluster) {
        try {
            cluster.get(CHECK).orThrow();
            outages.remove(id);
        } catch (ClusterException failed) {
            outages.putIfAbsent(id, new Outage(failed.getMessage(), Deadline.after(GIVES_WAY_AFTER)));
        }
    }

    private boolean reachesClusters() {
        return isOwner ? findUnreachable().isEmpty() : outages.isEmpty();
    }

    /** The topic has one partition. Its member is the owner, and reads nothing. */
    private final class Membership implements RestartingWorker.Task, ConsumerRebalanceListener {

        private final KafkaConsumer<byte[], byte[]> consumer;
        /** Whether this member reached both clusters when it last looked, or last told the group. */
        private volatile boolean reached;

        Membership(KafkaSettings kafka, String group, String topic) {
            consumer = new KafkaClients(kafka, "evenkeel").member(group, 1, POLL_WITHIN, KafkaClients.IDLE_FETCH_WAIT,
                    OwnerAssignor.properties(this::announce));
            consumer.subscribe(List.of(topic), this);
        }

        private OwnerAssignor.Candidate announce() {
            reached = reachesClusters();
            return new OwnerAssignor.Candidate(reached, isOwner);
        }

        @Override
        public void runOnce() {
            var _ = consumer.poll(PAUSE);
            boolean reaches = reachesClusters();
            if (reaches != reached && reaches != isOwner) {
                consumer.enforceRebalance(
                        reaches ? "this writer reaches both clusters again" : "the owner cannot reach a cluster");
            }
            reached = reaches;
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            consumer.pause(partitions);
            isOwner = !partitions.isEmpty();
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            // Each rebalance begins with this call, but usually gives the partition back.
        }

        @Override
        public void wakeup() {
            consumer.wakeup();
        }

        @Override
        public void close() {
            KafkaClients.leave(consumer);
        }
    }

    @Override
    public void close() {
        workers.forEach(RestartingWorker::stop);
        workers.forEach(RestartingWorker::close);
    }
}
