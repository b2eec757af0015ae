package io.evenkeel.replication.service;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.RewindPermit;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.time.Durations;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.replication.Replicator;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.rewind.Rewind;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.FailureCode.Effect;
import io.evenkeel.replication.rules.Report;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replication of a service from one of its clusters: a rewind if the other one needs it, and then the copying. For
 * one thread.
 */
final class Direction implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Direction.class);

    private final ReplicatedService service;
    private final ClusterId active;
    private final Supplier<RewindPermit> permit;
    private final Duration quiet;
    private final InstantSource clock;
    private final Clusters clusters;

    private volatile @Nullable Replicator replicator;
    private List<String> warnings = List.of();
    private Reporter reporter = new Reporter(null);
    private @Nullable Map<String, Long> writes;
    private Deadline quietAt;
    private boolean wasWritten;
    /** Why a person must confirm the plan. Making it again would read all ids. */
    private @Nullable String doubt;

    /**
     * @param permit the newest one
     * @param quiet for how long the other cluster must have got no write before it is rewound
     */
    Direction(ReplicatedService service, ClusterId active, Supplier<RewindPermit> permit, Duration quiet,
            InstantSource clock) {
        this.service = service;
        this.active = active;
        this.permit = permit;
        this.quiet = quiet;
        this.clock = clock;
        clusters = service.from(active, clock);
        quietAt = Deadline.after(quiet);
    }

    ClusterId active() {
        return active;
    }

    /** Empty during a rewind. Any thread may call it. */
    Optional<CopyComparison.Running> findRunning() {
        return Optional.ofNullable(replicator).map(running -> new CopyComparison.Running(active, running.status()));
    }

    /** Does what is due, and stores the report. */
    void advance() throws ClusterException, InterruptedException {
        var earlier = readReport();
        if (earlier == null || (!earlier.hasCaughtUp() && permit.get().mode() == RewindPermit.Mode.STOPPED)
                || hasMissedTurn(earlier)) {
            close();
        }
        var running = replicator;
        store(running == null ? start(earlier) : reporter.report(running.status(), clock.instant()));
        if (running != null) {
            logNew(running.status().warnings());
        }
    }

    private void logNew(List<String> current) {
        current.stream()
                .filter(warning -> !warnings.contains(warning))
                .forEach(warning -> LOG.atWarn()
                        .addKeyValue("service", service.id())
                        .addKeyValue("warning", warning)
                        .log("replication needs attention"));
        warnings = current;
    }

    /** A target that is away may return as another cluster, which must not be filled before a person accepts it. */
    private @Nullable Report readReport() throws ClusterException {
        try {
            return clusters.store().readReport(service.id(), service.selection());
        } catch (ClusterException failed) {
            close();
            throw failed;
        }
    }

    /** The traffic may have moved away and back while this process was frozen. The copies then look stopped. */
    private boolean hasMissedTurn(Report earlier) {
        try {
            return replicator != null && earlier.state() != ReplicationReading.State.COPYING
                    && readRewind().isTurning();
        } catch (ClusterException _) {
            return false;
        }
    }

    private Rewind readRewind() throws ClusterException {
        return new Rewind(clusters, service.id(), service.selection(), this::log);
    }

    private void store(Report report) throws ClusterException {
        clusters.store().writeReport(service.id(), service.selection(), report);
    }

    private Report start(@Nullable Report earlier) throws InterruptedException {
        var known = Objects.requireNonNullElseGet(earlier,
                () -> waiting(ReplicationReading.State.COPYING, "replication is starting"));
        try {
            var rewind = readRewind();
            if (rewind.isTurning()) {
                known = waiting(ReplicationReading.State.REWINDING, "the rewind is starting");
                return rewind(rewind);
            }
            return follow(known);
        } catch (ClusterException failed) {
            return new Report(clock.instant(),
                    Failure.of(failed).effect() == Effect.REFUSE ? ReplicationReading.State.STOPPED : known.state(),
                    known.completeAsOf(), known.hasCaughtUp(), failed.getMessage(), known.rejected());
        }
    }

    private Report follow(Report earlier) throws ClusterException {
        reporter = new Reporter(earlier);
        var now = permit.get();
        if (!earlier.hasCaughtUp() && now.mode() == RewindPermit.Mode.STOPPED) {
            return waiting(ReplicationReading.State.COPYING, String.valueOf(now.reason()));
        }
        clusters.store().addOwner(service.id(), service.selection());
        replicator = service.replicator(active, clock, this::log);
        try {
            replicator.start();
            return reporter.report(replicator.status(), clock.instant());
        } catch (ClusterException failed) {
            close();
            throw failed;
        }
    }

    private Report rewind(Rewind rewind) throws ClusterException, InterruptedException {
        noteWrites(rewind.readWrites());
        var now = permit.get();
        if (!quietAt.hasPassed() && wasWritten) {
            return waiting(ReplicationReading.State.WRITTEN, "the inactive cluster still gets writes");
        }
        if (now.mode() == RewindPermit.Mode.STOPPED) {
            return waiting(ReplicationReading.State.REWINDING, String.valueOf(now.reason()));
        }
        if (!quietAt.hasPassed()) {
            return waiting(ReplicationReading.State.REWINDING,
                    "the rewind starts after " + Durations.text(quiet) + " without writes to the inactive cluster");
        }
        String reason = now.mode() == RewindPermit.Mode.MANUAL ? now.reason() : doubt;
        if (reason == null) {
            store(waiting(ReplicationReading.State.REWINDING, "the unreplicated writes are being counted"));
            doubt = plan(rewind);
            reason = doubt;
        }
        if (reason != null) {
            return waiting(ReplicationReading.State.STOPPED, "a person must confirm the rewind. Reason: " + reason);
        }
        if (!rewind.readWrites().equals(writes)) {
            return waiting(ReplicationReading.State.WRITTEN, "the inactive cluster still gets writes");
        }
        rewind.run(this::requirePermit);
        return waiting(ReplicationReading.State.REWINDING, "the unreplicated writes are saved");
    }

    /** Null if it may run by itself. */
    private static @Nullable String plan(Rewind rewind) throws ClusterException, InterruptedException {
        try {
            return rewind.plan(List.of(), Progress.NONE).findDoubt().orElse(null);
        } catch (ClusterException failed) {
            if (Failure.of(failed).effect() != Effect.REFUSE) {
                throw failed;
            }
            return failed.getMessage();
        }
    }

    private void noteWrites(Map<String, Long> seen) {
        if (!seen.equals(writes)) {
            wasWritten = writes != null && !writes.entrySet().containsAll(seen.entrySet());
            writes = seen;
            quietAt = Deadline.after(quiet);
            doubt = null;
        }
    }

    private void requirePermit() throws ClusterException {
        var now = permit.get();
        if (now.mode() != RewindPermit.Mode.AUTOMATIC) {
            throw FailureCode.BLOCKED.exception(String.valueOf(now.reason()));
        }
    }

    private Report waiting(ReplicationReading.State state, String problem) {
        return Report.waiting(clock.instant(), state, problem);
    }

    private void log(String event) {
        LOG.atInfo()
                .addKeyValue("service", service.id())
                .addKeyValue("target", service.service().other(active))
                .addKeyValue("event", event)
                .log("replication has changed the target");
    }

    @Override
    public void close() {
        if (replicator != null) {
            replicator.close();
            replicator = null;
        }
    }
}
