package io.evenkeel.replication.service;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaClients;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.RestartingWorker;
import io.evenkeel.replication.service.OwnerAssignor.Candidate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/**
 * Finds out which services this writer owns, as a member of the consumer group of all writers. Thread-safe.
 *
 * <p>
 * Every member keeps checking that it reaches the clusters of each service. A member asks for a rebalance only when
 * that could change the choice of the {@link OwnerAssignor}: the owner of a service when it loses a cluster, and any
 * other member when it gets one back. An owner stays the owner until the group says otherwise, so replication continues
 * while Kafka is down.
 */
public final class Ownership implements AutoCloseable {

    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration POLL_WITHIN = Duration.ofMinutes(1);
    /** The owner keeps the service through shorter failures. By then, the others have noticed a dead cluster too. */
    private static final Duration GIVES_WAY_AFTER = Duration.ofSeconds(10);
    /** It needs the privileges of replication, but no elected master. */
    private static final String CHECK = "/_cluster/state/version?local=true";

    private record Outage(String reason, Deadline givesWay) {}

    /** Whether this writer reaches the clusters of one service. */
    private static final class Reachability {
        private final Map<ClusterId, Outage> outages = new ConcurrentHashMap<>();
        /** A new writer must not take a service from a working owner before both clusters have responded. */
        private final Set<ClusterId> unchecked = ConcurrentHashMap.newKeySet();

        void check(ClusterId id, ClusterClient cluster) {
            try {
                cluster.get(CHECK).orThrow();
                outages.remove(id);
                unchecked.remove(id);
            } catch (ClusterException failed) {
                outages.putIfAbsent(id, new Outage(failed.getMessage(), Deadline.after(GIVES_WAY_AFTER)));
            }
        }

        Optional<String> findUnreachable() {
            return outages.values()
                    .stream()
                    .filter(outage -> outage.givesWay().hasPassed())
                    .map(Outage::reason)
                    .findFirst();
        }

        Candidate toCandidate(boolean isOwner) {
            return new Candidate(unchecked.isEmpty() && (isOwner ? findUnreachable().isEmpty() : outages.isEmpty()),
                    isOwner);
        }
    }

    /** By the name of the service. It does not change after the constructor. */
    private final Map<String, Reachability> services = new HashMap<>();
    private final List<RestartingWorker> workers = new ArrayList<>();
    private volatile Set<String> owned = Set.of();

    /** Starts at once. Without a service, it does not join the group. */
    public Ownership(List<ReplicatedService> replicated, KafkaSettings kafka, Topics topics) {
        String group = topics.replicationGroup();
        for (var service : replicated) {
            var reachability = new Reachability();
            reachability.unchecked.addAll(service.clusters().keySet());
            services.put(service.id().value(), reachability);
            service.clusters()
                    .forEach((id, cluster) -> workers
                            .add(RestartingWorker.repeating(group + "-" + service.id() + "-" + id, PAUSE,
                                    () -> reachability.check(id, cluster.client()))));
        }
        if (!replicated.isEmpty()) {
            workers.add(new RestartingWorker(group, () -> new Membership(kafka, group, topics.serviceStates().name())));
        }
        workers.forEach(RestartingWorker::start);
    }

    public boolean owns(ServiceId service) {
        return owned.contains(service.value());
    }

    /**
     * Why this writer has been unable to use a cluster of the service for some time, whether or not it is the owner.
     */
    public Optional<String> findUnreachable(ServiceId service) {
        return requireNonNull(services.get(service.value())).findUnreachable();
    }

    /** A consumer must subscribe to a topic to join a group. This one gets no partition, and reads nothing. */
    private final class Membership implements RestartingWorker.Task, OwnerAssignor.Member {
        private final KafkaConsumer<byte[], byte[]> consumer;
        /** What this member sent to the group at the last rebalance. */
        private volatile Map<String, Candidate> announced = Map.of();

        Membership(KafkaSettings kafka, String group, String topic) {
            consumer = new KafkaClients(kafka, "evenkeel").member(group, 1, POLL_WITHIN, KafkaClients.IDLE_FETCH_WAIT,
                    OwnerAssignor.properties(this));
            consumer.subscribe(List.of(topic));
        }

        @Override
        public Map<String, Candidate> announce() {
            announced = services.keySet().stream().collect(Collectors.toMap(name -> name, this::toCandidate));
            return announced;
        }

        private Candidate toCandidate(String service) {
            return requireNonNull(services.get(service)).toCandidate(owned.contains(service));
        }

        @Override
        public void own(Set<String> assigned) {
            owned = assigned;
        }

        @Override
        public void runOnce() {
            var _ = consumer.poll(PAUSE);
            announced.forEach((service, before) -> {
                var now = toCandidate(service);
                if (now.reachesClusters() != before.reachesClusters() && now.reachesClusters() != now.isOwner()) {
                    consumer.enforceRebalance((now.isOwner()
                            ? "the owner cannot reach a cluster of "
                            : "this writer now reaches the clusters of ") + service);
                }
            });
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
