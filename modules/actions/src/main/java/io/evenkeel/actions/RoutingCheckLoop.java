package io.evenkeel.actions;

import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.facts.TrafficCheck;
import io.evenkeel.events.Topics;
import io.evenkeel.events.UndecodableEventException;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.events.kafka.KafkaClients;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.RestartingWorker;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Deserializer;

/**
 * Runs the {@link RoutingCheck} of each service and publishes the results to {@code decision-inputs}. A check runs
 * every few minutes, or twice per metric period if a CloudWatch metric steers the service's traffic.
 *
 * <p>
 * Only the process that owns the single partition of {@code service-states} does this, because the whole AWS account
 * shares a limit of 5 requests per second to Route 53. It makes at most one such call per second, and none while a
 * service fails over.
 */
public final class RoutingCheckLoop implements RestartingWorker.Task {

    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration EVERY = Duration.ofMinutes(3);
    private static final Duration AFTER_PROBLEM = Duration.ofSeconds(30);
    /**
     * The shorter interval between routing checks. It applies for 10 minutes after a failover, while clients follow the
     * DNS change, and after a first problem, which may be transient.
     */
    private static final Duration SOON = Duration.ofSeconds(10);
    private static final Duration FOLLOWING = Duration.ofMinutes(10);
    private static final Duration BETWEEN_CALLS = Duration.ofSeconds(1);
    private static final int FIRST_CHECKS_AT_ONCE = 10;

    private final List<RoutingCheck> rehearsals;
    private final Topics topics;
    private final EventPublisher publisher;
    private final Deserializer<Object> decoder;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Map<ServiceId, ServiceStatus> states = new HashMap<>();
    private final Map<ServiceId, Long> nextNanos = new HashMap<>();
    private final Set<ServiceId> withProblems = new HashSet<>();
    private final Set<ServiceId> moved = new HashSet<>();
    private boolean owner;
    private long lastCallNanos = System.nanoTime() - BETWEEN_CALLS.toNanos();

    public RoutingCheckLoop(KafkaSettings kafka, Topics topics, EventPublisher publisher, Deserializer<Object> decoder,
            List<RoutingCheck> rehearsals) {
        this.rehearsals = rehearsals;
        this.topics = topics;
        this.publisher = publisher;
        this.decoder = decoder;
        consumer = new KafkaClients(kafka, "evenkeel-traffic").member(topics.prefix() + "traffic-checks", 100,
                Duration.ofMinutes(5), KafkaClients.IDLE_FETCH_WAIT);
        consumer.subscribe(List.of(topics.serviceStates().name()), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> assigned) {
                owner |= !assigned.isEmpty();
                consumer.seekToBeginning(assigned);
            }

            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> revoked) {
                owner &= revoked.isEmpty();
            }
        });
    }

    @Override
    public void runOnce() {
        for (var record : consumer.poll(POLL)) {
            try {
                if (record.value() != null
                        && decoder.deserialize(record.topic(), record.value()) instanceof ServiceStatus status) {
                    onStatus(status);
                }
            } catch (UndecodableEventException _) {
                // Skip the record, which may be from before the schema registry was rebuilt. DECISION republishes each
                // service state.
            }
        }
        if (owner) {
            long now = System.nanoTime();
            boolean route53IsBusy = states.values().stream().anyMatch(ServiceStatus::isSwitching);
            var due = rehearsals.stream()
                    .filter(rehearsal -> rehearsal.service().metric() != null || !route53IsBusy)
                    .filter(rehearsal -> dueIn(rehearsal, now) <= 0)
                    .sorted(Comparator.comparingLong(rehearsal -> dueIn(rehearsal, now)))
                    .toList();
            chooseNext(due, states.keySet()).stream()
                    .gather(Gatherers.mapConcurrent(FIRST_CHECKS_AT_ONCE, this::run))
                    .forEach(result -> result.ifPresent(checked -> finish(checked.getKey(), checked.getValue())));
        }
    }

    /**
     * Returns the checks to run now. Nothing replicates or protects a service until a check has found its active
     * cluster, so such checks run together, and overlap their probes.
     *
     * @param due the longest overdue first
     */
    private static List<RoutingCheck> chooseNext(List<RoutingCheck> due, Set<ServiceId> withState) {
        if (due.isEmpty() || withState.contains(due.getFirst().service().id())) {
            return due.stream().limit(1).toList();
        }
        return due.stream()
                .filter(rehearsal -> !withState.contains(rehearsal.service().id()))
                .limit(FIRST_CHECKS_AT_ONCE)
                .toList();
    }

    private long dueIn(RoutingCheck rehearsal, long now) {
        var next = nextNanos.get(rehearsal.service().id());
        return next == null ? Long.MIN_VALUE : next - now;
    }

    /**
     * Schedules a routing check if the routing of the service has changed. Most states are repeats, or differ only in
     * what the gates have found. The check queues behind those that are already due, so that no service starves.
     */
    private void onStatus(ServiceStatus status) {
        var before = states.put(status.service(), status);
        if (before == null || !before.hasSameRouting(status)) {
            long now = System.nanoTime();
            nextNanos.computeIfPresent(status.service(), (_, next) -> next - now < 0 ? next : now);
        }
        if (before != null && !before.active().equals(status.active())) {
            moved.add(status.service());
        }
    }

    /** Returns empty if the thread is interrupted. */
    private Optional<Map.Entry<Service, TrafficCheck>> run(RoutingCheck rehearsal) {
        try {
            return Optional.of(Map.entry(rehearsal.service(), rehearsal.run(this::awaitTurn).check()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private void finish(Service service, TrafficCheck check) {
        boolean first = !check.problems().isEmpty() && withProblems.add(service.id());
        if (check.problems().isEmpty()) {
            withProblems.remove(service.id());
        }
        boolean following = isFollowing(service);
        if (!first || following) {
            publish(check);
        }
        var usual = check.problems().isEmpty() ? EVERY : AFTER_PROBLEM;
        long pause = (first || following || !states.containsKey(service.id()) ? SOON : usual).toNanos();
        var metric = service.metric();
        nextNanos.put(service.id(),
                System.nanoTime() + (metric == null ? pause : Math.min(pause, metric.publishEvery().toNanos())));
    }

    private void publish(TrafficCheck check) {
        var _ = publisher.send(topics.decisionInputs(), check);
    }

    private boolean isFollowing(Service service) {
        var status = states.get(service.id());
        return status != null && (moved.contains(service.id()) || status.active().equals(service.standby()))
                && status.since().plus(FOLLOWING).isAfter(Instant.now());
    }

    private synchronized void awaitTurn() {
        long wait = lastCallNanos + BETWEEN_CALLS.toNanos() - System.nanoTime();
        try {
            Thread.sleep(Duration.ofNanos(Math.max(0, wait)));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        lastCallNanos = System.nanoTime();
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
