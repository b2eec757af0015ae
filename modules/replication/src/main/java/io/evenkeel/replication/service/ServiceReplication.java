package io.evenkeel.replication.service;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.RestartingWorker;
import io.evenkeel.events.kafka.TopicReader;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.replication.ReplicationStatus;
import io.evenkeel.replication.definition.CopyReopener;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replicates one service from its active cluster to the other one, for as long as this process owns the service.
 *
 * <p>
 * It follows the topic {@code service-states} to learn which cluster is active. A dedicated thread advances the current
 * {@link Direction} every second, and replaces it when the traffic moves.
 *
 * <p>
 * {@link Ownership} only avoids duplicate work, and two owners do no harm. So a copy that has caught up keeps following
 * its source while Kafka is down. A rewind and an initial sync, however, need a recent state of the service.
 */
public final class ServiceReplication implements AutoCloseable {

    /**
     * How long a cluster must have received no writes before it is rewound. By then, a DNS TTL of 10 s has expired, and
     * clients that keep their connections have revealed themselves by writing.
     */
    public static final Duration QUIET = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(ServiceReplication.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration READ_WITHIN = Duration.ofSeconds(30);

    private final ReplicatedService service;
    private final Duration quiet;
    private final InstantSource clock = InstantSource.system();
    private final TopicReader states;
    private final Ownership ownership;
    private final List<RestartingWorker> reopenings;
    private final Thread thread;

    private volatile @Nullable Seen newest;

    private volatile boolean isClosed;
    private volatile @Nullable Direction direction;
    private boolean isFailing;

    /**
     * A state of the service that was read from {@code service-states}.
     *
     * @param at the time at which Kafka appended the record
     */
    private record Seen(ServiceStatus status, Instant at) {}

    /**
     * Starts the background threads immediately. The topic {@code service-states} must exist.
     *
     * @param quiet how long a cluster must have received no writes before it is rewound
     */
    public ServiceReplication(ReplicatedService service, Ownership ownership, KafkaSettings kafka, Topics topics,
            EventSerdes serdes, Duration quiet) {
        this.service = service;
        this.quiet = quiet;
        this.ownership = ownership;
        states = TopicReader
                .fromBeginning(kafka, topics.replicationGroup() + "-" + service.id() + "-states", serdes.deserializer())
                .follow(topics.serviceStates(), entry -> {
                    var status = entry.value();
                    if (status != null && status.service().equals(service.id())) {
                        newest = new Seen(status, entry.appendedAt());
                    }
                })
                .start();

        reopenings = service.clusters().keySet().stream().map(this::startReopening).toList();
        thread = Thread.ofPlatform().name("replication-" + service.id()).daemon().start(this::run);
    }

    /**
     * Starts a background task that reopens the copies that were left closed in this cluster. Every writer runs one for
     * both clusters, because the writer that owns the service, the source cluster or Kafka may be down.
     */
    private RestartingWorker startReopening(ClusterId cluster) {
        var reopening = new CopyReopener(service.cluster(cluster), service.selection(),
                event -> LOG.atWarn()
                        .addKeyValue("service", service.id())
                        .addKeyValue("event", event)
                        .log("replication has found an index that was left closed or blocked"));
        // Unless DECISION currently permits closing a copy in this cluster, a failover may be waiting for it, so reopen
        // without delay.
        var worker =
                RestartingWorker.repeating("reopening-" + service.id() + "-" + cluster, CopyReopener.INTERVAL, () -> {
                    if (ownership.mayReplicate()) {
                        reopening.tryToFinishAbandoned(!mayCloseCopiesIn(cluster));
                    }
                });
        worker.start();
        return worker;
    }

    private boolean mayCloseCopiesIn(ClusterId cluster) {
        var status = findCurrent().orElse(null);
        if (status == null || status.active().equals(cluster)) {
            return false;
        }
        var permit = status.rewind();
        return permit != null && permit.closeBlocker() == null;
    }

    /**
     * Returns the alert about retired copies that never expire and are filling up the target, or its resolution.
     * Returns empty unless this process has checked those copies.
     */
    public Optional<ProblemReported> findCapacityProblem() {
        var current = direction;
        return current == null ? Optional.empty() : current.findCapacityProblem();
    }

    /**
     * Returns the alert about copies that continue although they may answer differently, or its resolution. Returns
     * empty unless this process has checked the copies.
     */
    public Optional<ProblemReported> findCaveatProblem() {
        var current = direction;
        return current == null ? Optional.empty() : current.findCaveatProblem();
    }

    /** Returns the alert about lifecycle policies that have not followed the traffic, or its resolution. */
    public Optional<ProblemReported> findLifecycleProblem() {
        var current = direction;
        return current == null ? Optional.empty() : current.findLifecycleProblem();
    }

    /** Returns empty unless this process is replicating the indices of the service. */
    public Optional<CopyComparison.Running> findRunning() {
        var current = direction;
        return current == null ? Optional.empty() : current.findRunning();
    }

    /** Returns empty unless this process is replicating the indices of the service into this cluster. */
    public Optional<ReplicationStatus> findStatus(ClusterId target) {
        var running = findRunning();
        if (running.isEmpty() || running.get().source().equals(target)) {
            return Optional.empty();
        }
        return Optional.of(running.get().status());
    }

    private void run() {
        try {
            while (!isClosed && !states.awaitCaughtUp(READ_WITHIN)) {
                Thread.sleep(PAUSE);
            }
            while (!isClosed) {
                advance();
                Thread.sleep(PAUSE);
            }
        } catch (InterruptedException _) {
            // Only close() interrupts this thread.
        } finally {
            turnTo(null);
        }
    }

    private void advance() throws InterruptedException {
        var seen = newest;
        if (ownership.mayReplicate() && ownership.owns(service.id()) && seen != null
                && service.service().uses(seen.status().active())) {
            turnTo(seen.status());
        } else {
            turnTo(null);
        }
        try {
            if (direction != null) {
                direction.advance();
            }
            isFailing = false;
        } catch (ClusterException failed) {
            requireNonNull(direction).countError(failed);
            // A log line is enough, because the lag grows in the meantime and fires an alert.
            warn(failed.getMessage());
        } catch (RuntimeException bug) {
            LOG.atError().setCause(bug).addKeyValue("service", service.id()).log("replication failed");
        }
    }

    /**
     * Logs a failure to store the replication report, once per outage. Comparing the messages would not detect repeats,
     * because the error names a different node at each attempt.
     */
    private void warn(@Nullable String error) {
        if (!isFailing && !isClosed) {
            LOG.atWarn()
                    .addKeyValue("service", service.id())
                    .addKeyValue("error", error)
                    .log("failed to store the report of the replication");
        }
        isFailing = true;
    }

    /**
     * Starts, reverses or stops replication, so that it copies only from the active cluster.
     *
     * @param status the routing state of the service, which names the source cluster; null to stop replicating
     */
    private void turnTo(@Nullable ServiceStatus status) {
        if (direction != null && (status == null || !direction.follows(status))) {
            direction.close();
            direction = null;
        }
        if (direction == null && status != null) {
            var active = status.active();
            direction = new Direction(service, status, this::findCurrent, quiet, clock);
            LOG.atInfo()
                    .addKeyValue("service", service.id())
                    .addKeyValue("source", active)
                    .log("replication has started");
        }
    }

    private Optional<ServiceStatus> findCurrent() {
        var seen = newest;
        if (seen == null || seen.at().plus(ServiceStatus.MAX_AGE).isBefore(clock.instant())) {
            return Optional.empty();
        }
        return Optional.of(seen.status());
    }

    /** Stops replication. Close the {@link Ownership} afterward, so that the next owner finds no batch in flight. */
    @Override
    public void close() {
        isClosed = true;
        thread.interrupt();
        reopenings.forEach(RestartingWorker::close);
        try (states) {
            var _ = thread.join(READ_WITHIN);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
