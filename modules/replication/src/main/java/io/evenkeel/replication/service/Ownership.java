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
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/**
 * Tracks which services this writer owns, as a member of the consumer group of all writers. Ownership only avoids
 * duplicate work. Safety does not depend on it, because every write to the target is conditional. Thread-safe.
 *
 * <p>
 * Every member continuously checks that it can reach the clusters of each service. A member requests a rebalance only
 * when that could change the choice of the {@link OwnerAssignor}: the owner does so when it loses a cluster, and any
 * other member when it regains one. An owner keeps its services until the group reassigns them, so replication
 * continues while Kafka is down.
 */
public final class Ownership implements AutoCloseable {

    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration POLL_WITHIN = Duration.ofMinutes(1);
    /**
     * How long the owner of a service must be unable to reach a cluster before it offers the service to other writers.
     * If the cluster itself is down, the other writers have noticed that too by then.
     */
    private static final Duration GIVES_WAY_AFTER = Duration.ofSeconds(10);
    /**
     * The request that tests whether this writer can use a cluster. It needs the privileges of replication, but no
     * elected master.
     */
    private static final String CHECK = "/_cluster/state/version?local=true";

    private record Outage(String reason, Deadline givesWay) {}

    /** Tracks whether this writer can reach the clusters of one service. */
    private static final class Reachability {
        private final Map<ClusterId, Outage> outages = new ConcurrentHashMap<>();
        /**
         * The clusters that have not responded yet. A new writer must not take a service from a working owner before
         * both have.
         */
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

    /** The reachability of the clusters, by service name. The map does not change after construction. */
    private final Map<String, Reachability> services = new HashMap<>();
    private final List<RestartingWorker> workers = new ArrayList<>();
    private final BooleanSupplier mayReplicate;
    private volatile Set<String> owned = Set.of();

    /**
     * Starts the background threads immediately. If there is no replicated service, the writer does not join the group.
     *
     * @param mayReplicate while it is false, this writer takes no service from a writer that can work
     */
    public Ownership(List<ReplicatedService> replicated, KafkaSettings kafka, Topics topics,
            BooleanSupplier mayReplicate) {
        this.mayReplicate = mayReplicate;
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

    /** Returns whether this writer may replicate at all. While it may not, its replication changes no cluster. */
    boolean mayReplicate() {
        return mayReplicate.getAsBoolean();
    }

    public boolean owns(ServiceId service) {
        return owned.contains(service.value());
    }

    /**
     * Returns the error if this writer has been unable to use a cluster of the service for some time, whether or not it
     * is the owner.
     */
    public Optional<String> findUnreachable(ServiceId service) {
        return requireNonNull(services.get(service.value())).findUnreachable();
    }

    /**
     * The membership in the consumer group. A consumer must subscribe to a topic to join a group, but this one is
     * assigned no partition and reads nothing.
     */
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
            boolean isOwner = owned.contains(service);
            return mayReplicate()
                    ? requireNonNull(services.get(service)).toCandidate(isOwner)
                    : new Candidate(false, isOwner);
        }

        @Override
        public void own(Set<String> assigned) {
            owned = assigned;
        }

        @Override
        public void runOnce() {
            var _ = consumer.poll(PAUSE);
            for (var each : announced.entrySet()) {
                String service = each.getKey();
                var before = each.getValue();
                var now = toCandidate(service);
                if (now.reachesClusters() != before.reachesClusters() && now.reachesClusters() != now.isOwner()) {
                    consumer.enforceRebalance((now.isOwner()
                            ? "the owner cannot reach a cluster of "
                            : "this writer now reaches the clusters of ") + service);
                }
            }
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
