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
import io.evenkeel.replication.definition.Reopening;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replicates one service while this process owns it, away from its active cluster. {@link Ownership} only saves work:
 * two owners do no harm. So a copy that has caught up keeps following while Kafka is down.
 */
public final class ServiceReplication implements AutoCloseable {

    /** A TTL of 10 s has passed by then, and clients that keep their connections have written. */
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

    /** @param at append time */
    private record Seen(ServiceStatus status, Instant at) {}

    /**
     * Starts at once. The topic {@code service-states} must exist.
     *
     * @param quiet for how long a cluster must have got no write before it is rewound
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

    /** Every writer does this in both clusters, because the owner, the other cluster or Kafka may be dead. */
    private RestartingWorker startReopening(ClusterId cluster) {
        var reopening = new Reopening(service.cluster(cluster), service.selection(),
                event -> LOG.atWarn()
                        .addKeyValue("service", service.id())
                        .addKeyValue("event", event)
                        .log("replication has found a copy that was left closed"));
        var worker = RestartingWorker.repeating("reopening-" + service.id() + "-" + cluster, Reopening.INTERVAL, () -> {
            // While no copy may be closed, a failover may be waiting for this one.
            boolean mayBeClosed = findCurrent().filter(status -> !status.active().equals(cluster))
                    .map(ServiceStatus::rewind)
                    .filter(permit -> permit.closeBlocker() == null)
                    .isPresent();
            reopening.tryToFinishAbandoned(!mayBeClosed);
        });
        worker.start();
        return worker;
    }

    /** The alert about copies that never expire, or its resolution. Empty unless this process has checked them. */
    public Optional<ProblemReported> findCapacityProblem() {
        return Optional.ofNullable(direction).flatMap(Direction::findCapacityProblem);
    }

    /** Empty unless this process is copying the indices of the service. */
    public Optional<CopyComparison.Running> findRunning() {
        return Optional.ofNullable(direction).flatMap(Direction::findRunning);
    }

    /** Empty unless this process is copying the indices of the service into this cluster. */
    public Optional<ReplicationStatus> findStatus(ClusterId target) {
        return findRunning().filter(running -> !running.source().equals(target)).map(CopyComparison.Running::status);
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
            // Only close interrupts it.
        } finally {
            turnTo(null);
        }
    }

    private void advance() throws InterruptedException {
        var seen = newest;
        turnTo(ownership.owns(service.id()) && seen != null && service.service().uses(seen.status().active())
                ? seen.status()
                : null);
        try {
            if (direction != null) {
                direction.advance();
            }
            isFailing = false;
        } catch (ClusterException failed) {
            requireNonNull(direction).countError(failed);
            // The lag grows meanwhile, and that raises an alert.
            warn(failed.getMessage());
        } catch (RuntimeException bug) {
            LOG.atError().setCause(bug).addKeyValue("service", service.id()).log("replication failed");
        }
    }

    /** Once for each outage. The error names another node at each attempt. */
    private void warn(@Nullable String error) {
        if (!isFailing && !isClosed) {
            LOG.atWarn()
                    .addKeyValue("service", service.id())
                    .addKeyValue("error", error)
                    .log("failed to store the report of the replication");
        }
        isFailing = true;
    }

    /** @param status null to stop */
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
        return Optional.ofNullable(newest)
                .filter(seen -> !seen.at().plus(ServiceStatus.MAX_AGE).isBefore(clock.instant()))
                .map(Seen::status);
    }

    /** Close the {@link Ownership} afterwards, so that the next owner finds no batch in flight. */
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
