package io.evenkeel.replication.service;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.alert.ReplicationProblems;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.RewindPermit;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.event.TrafficMove;
import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.core.facts.ReplicatedData.Cause;
import io.evenkeel.core.facts.ReplicatedData.Flaw;
import io.evenkeel.core.facts.ReplicationReading.Problem;
import io.evenkeel.core.facts.ReplicationReading.State;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.replication.Replicator;
import io.evenkeel.replication.SyncMeter;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.definition.AliasCopy;
import io.evenkeel.replication.rewind.Rewind;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.FailureCode.Effect;
import io.evenkeel.replication.rules.PendingAlias;
import io.evenkeel.replication.rules.ReplicationReport;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.replication.seed.SeedCleanup;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replicates a service in one direction, from its active cluster to the other one. It first runs a {@link Reversal} if
 * the target needs one, and then a {@link Replicator}. Each call of {@link #advance} stores a {@link ReplicationReport}
 * in the target. {@link ServiceReplication} replaces the instance whenever the traffic moves. Not thread-safe, except
 * where noted.
 */
final class Direction implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Direction.class);
    /**
     * After each check of the copies in the target, wait this many times its duration before the next one. With many
     * shards, the checks then take a quarter of the time.
     */
    private static final int REST_PER_CHECK = 3;
    private static final Duration LONGEST_REST = Duration.ofSeconds(5);

    private final ReplicatedService service;
    private final ClusterId active;
    private final @Nullable TrafficMove move;
    private final ServicePermit permit;
    private final InstantSource clock;
    private final Clusters clusters;
    private final Reversal reversal;
    private final AbandonedSeeds abandoned;
    private final LifecycleHandover lifecycles;
    /** The results of comparisons that the inventory has not received yet, by the UUID of the copy. */
    private final Map<String, Flaw> compared = new ConcurrentHashMap<>();
    private TargetCheck target;
    private volatile @Nullable Replicator replicator;
    private List<String> warnings = List.of();

    private SyncMeter meter = new SyncMeter();
    /** The time of the last report that this instance has stored; null if there is none. */
    private @Nullable Instant reportedAt;
    /** Tracks what the target would lack in a failover. Null until the first report, and during a reversal. */
    private @Nullable TargetInventory inventory;
    private @Nullable SourceView source;
    private List<PendingAlias> pendingAliases = List.of();
    private @Nullable ReplicatedData data;
    private @Nullable String checkFailure;
    private Deadline nextCheck = Deadline.after(Duration.ZERO);

    /**
     * @param current returns the newest routing state of the service, or empty if that state is too old to rely on
     * @param quiet how long the target must have received no writes before it is rewound
     */
    Direction(ReplicatedService service, ServiceStatus status, Supplier<Optional<ServiceStatus>> current,
            Duration quiet, InstantSource clock) {
        this.service = service;

        this.clock = clock;
        active = status.active();
        move = status.move();
        permit = new ServicePermit(service, active, current, clock);
        clusters = service.from(active, clock);
        abandoned = new AbandonedSeeds(
                new SeedCleanup(service.from(service.service().other(active), clock), service.selection(), this::log));
        lifecycles = new LifecycleHandover(service, active, permit::isTrafficOnSource, clock);
        target = new TargetCheck(clusters, service.selection());
        reversal = new Reversal(permit::rewind,
                move != null && move.isVerified() ? ReplicatedData.leftBy(move, service.service()) : null, quiet, clock,
                this::store);
    }

    /** Returns whether the traffic has not moved since this instance was created. */
    boolean follows(ServiceStatus status) {
        return status.active().equals(active) && Objects.equals(status.move(), move);
    }

    /** Returns the running replication, or empty during a rewind. Any thread may call this. */
    Optional<CopyComparison.Running> findRunning() {
        var running = replicator;
        if (running == null) {
            return Optional.empty();
        }
        return Optional.of(new CopyComparison.Running(active, running.statusOfCopies(), compared::put));
    }

    /**
     * Returns the alert about retired copies that never expire and are filling up the target, or its resolution. Any
     * thread may call this.
     */
    Optional<ProblemReported> findCapacityProblem() {
        var running = replicator;
        if (running == null) {
            return Optional.empty();
        }
        return running.capacity()
                .map(capacity -> new ReplicationProblems(service.id()).retiredCopies(capacity.warning()));
    }

    /** See {@link LifecycleHandover#findProblem}. Any thread may call this. */
    Optional<ProblemReported> findLifecycleProblem() {
        return lifecycles.findProblem();
    }

    /** Returns the alert about copies that have caveats, or its resolution. Any thread may call this. */
    Optional<ProblemReported> findCaveatProblem() {
        var running = replicator;
        if (running == null) {
            return Optional.empty();
        }
        return running.caveats().map(new ReplicationProblems(service.id())::caveats);
    }

    /** Starts replication or advances a reversal if needed, and stores a report in the target. */
    void advance() throws ClusterException, InterruptedException {
        logNewWarnings();
        var earlier = readReport();
        if (earlier == null) {
            forgetInventory();
        }
        if (earlier == null || (!earlier.hasCaughtUp() && permit.rewind().mode() == RewindPermit.Mode.STOPPED)
                || permit.isFenced() || hasMissedTurn(earlier)) {
            stopReplicator();
        }
        var running = replicator;
        var known = Objects.requireNonNullElseGet(earlier,
                () -> ReplicationReport.waiting(clock.instant(), State.COPYING, "replication is starting"));
        store(running == null ? start(known) : report(running, known));

    }

    void countError(ClusterException failed) {
        clusters.target().counters().countError(Failure.of(failed));
    }

    private void logNewWarnings() {
        var current = new ArrayList<>(abandoned.warnings());
        var running = replicator;
        if (running != null) {
            current.addAll(running.status().warnings());
            current.addAll(running.status().listAdvice());
        }
        for (String warning : current) {
            if (!warnings.contains(warning)) {
                LOG.atWarn()
                        .addKeyValue("service", service.id())
                        .addKeyValue("warning", warning)
                        .log("replication needs attention");
            }
        }
        warnings = current;
    }

    /**
     * Returns the stored report, or null if there is none or it predates the last traffic move. If the target is
     * unreachable, replication stops: the target may come back as a different cluster, which must not be synced until
     * an operator accepts it.
     */
    private @Nullable ReplicationReport readReport() throws ClusterException {
        try {
            var report = clusters.store().readReport(service.id());
            if (report != null && reportedAt != null && report.at().isBefore(reportedAt)) {
                // The target has gone back in time, as after the restore of its disks. Its own report describes what it
                // has now, so nothing that this process remembers may replace that.
                reportedAt = null;
                forgetInventory();
            }
            if (report != null && reportedAt == null && move != null && report.at().isBefore(move.at())) {
                return null;
            }
            return report;
        } catch (ClusterException failed) {
            stopReplicator();
            throw failed;
        }
    }

    /**
     * Returns whether replication must reverse although this instance is already replicating. That happens if the
     * traffic moved away and back while this process was stalled. The copies then look stopped.
     */
    private boolean hasMissedTurn(ReplicationReport earlier) {
        try {
            return replicator != null && earlier.hasStop() && readRewind().isTurning();
        } catch (ClusterException _) {
            return false;
        }
    }

    private Rewind readRewind() throws ClusterException {
        return new Rewind(clusters, service.id(), service.selection(), this::log);
    }

    private void store(ReplicationReport report) throws ClusterException {
        var whole = inventory == null
                ? report.about(service.selection().expressions())
                : inventory.complete(report, pendingAliases);
        clusters.store().writeReport(service.id(), permit.announce(whole));
        reportedAt = report.at();
    }

    private ReplicationReport start(ReplicationReport earlier) throws ClusterException, InterruptedException {
        boolean isTurning = false;
        try {
            var rewind = readRewind();
            isTurning = rewind.isTurning();
            if (isTurning) {
                forgetInventory();
                return reversal.advance(rewind, target);
            }
            return follow(earlier);
        } catch (ClusterException failed) {
            countError(failed);
            return isTurning ? reportFailedReversal(failed) : reportFailedStart(earlier, failed);
        }
    }

    /**
     * After a verified planned switch, the target may still be usable, so the last stored report applies. Otherwise the
     * target is unusable until it is rewound.
     */
    private ReplicationReport reportFailedReversal(ClusterException failed) throws ClusterException {
        var report = ReplicationReport.waiting(clock.instant(), isRefusal(failed) ? State.REFUSED : State.REWINDING,
                failed.getMessage());
        if (move == null || !move.isVerified()) {
            return report.with(ReplicatedData.unusable(Cause.NEEDS_REWIND, clock.instant()));
        }
        var stored = readReport();
        return stored == null
                ? report
                : report.with(Reversal.checkAlone(stored, target, clock.instant())).with(stored.memory());
    }

    /** Keeps the stops of the earlier report, because nothing shows that they have ended. The source may be dead. */
    private ReplicationReport reportFailedStart(ReplicationReport earlier, ClusterException failed)
            throws ClusterException, InterruptedException {
        var problems = new ArrayList<Problem>();
        problems.add(new Problem(isRefusal(failed) ? State.REFUSED : State.COPYING, null, failed.getMessage()));
        earlier.problems().stream().filter(problem -> problem.state() != State.COPYING).forEach(problems::add);
        ReplicatedData checked;
        if (earlier.memory().verified().isEmpty()) {
            checked = checkData(earlier);
        } else {
            forgetInventory();
            checked = Reversal.checkAlone(earlier, target, clock.instant());
        }
        return new ReplicationReport(clock.instant(), List.of(), ReportLimits.limit(problems, checked),
                earlier.hasCaughtUp(), checked, earlier.memory());
    }

    private static boolean isRefusal(ClusterException failed) {
        return Failure.of(failed).effect() == Effect.REFUSE;
    }

    private ReplicationReport follow(ReplicationReport earlier) throws ClusterException, InterruptedException {
        meter = new SyncMeter();
        var now = permit.rewind();
        if (!hasCaughtUp(earlier) && now.mode() == RewindPermit.Mode.STOPPED) {
            return ReplicationReport.waiting(clock.instant(), State.COPYING, String.valueOf(now.reason()))
                    .with(Objects.requireNonNullElseGet(checkData(earlier),
                            () -> ReplicatedData.unusable(Cause.INITIAL_SYNC, clock.instant())));
        }
        // OpenSearch would count each rejected batch as a write attempt, and that would keep the fence up for good.
        if (permit.isFenced()) {
            return reportFailedStart(earlier, FailureCode.BLOCKED.exception(String.valueOf(now.reason())));
        }
        clusters.store().addOwner(service.id(), service.selection());
        var started = service.replicator(active, permit, clock, this::log);
        replicator = started;
        try {
            started.start();
        } catch (ClusterException failed) {
            stopReplicator();
            throw failed;
        }
        return report(started, earlier);
    }

    /** A wider pattern may need an initial sync, so the report on a narrower one does not count. */
    private boolean hasCaughtUp(ReplicationReport report) {
        return report.hasCaughtUp()
                && service.selection().findBeyond(new Selection(report.selection(), Set.of())).isEmpty();
    }

    private ReplicationReport report(Replicator running, ReplicationReport earlier) throws InterruptedException {
        var checked = checkData(earlier);
        var status = running.status();
        var closed = requireNonNull(inventory).closedAndComplete();
        boolean hasCaughtUp = hasCaughtUp(earlier) || running.statusOfCopies()
                .indices()
                .stream()
                .allMatch(index -> closed.contains(index.index()) || index.hasCaughtUp());
        var problems = new ArrayList<Problem>();
        if (checkFailure != null) {
            problems.add(new Problem(State.COPYING, null, "failed to check the copies: " + checkFailure));
        }
        problems.addAll(inventory.problems());
        problems.addAll(StatusProblems.list(status, closed));
        if (move != null && !move.isVerified() && !hasCaughtUp
                && problems.removeIf(problem -> problem.state() == State.WRITTEN)) {
            // The traffic came back before replication had reversed. So the foreign writes in the target come from
            // applications, and a rewind must save them.
            problems.add(new Problem(State.STOPPED, null,
                    "the cluster has writes from the time when it had the traffic. A rewind saves them"));
            checked = ReplicatedData.unusable(Cause.NEEDS_REWIND, clock.instant());
        }
        var sync = meter.measure(status, clusters.target().counters().documents(), clock.instant());
        return new ReplicationReport(clock.instant(), List.of(), ReportLimits.limit(problems, checked), hasCaughtUp,
                checked == null ? null : checked.withSync(sync.orElse(null)), ReplicationReport.Memory.NONE);
    }

    /**
     * Determines what the target would lack in a failover. If the target cannot be checked, the last result is kept, so
     * the reported lag grows.
     */
    private @Nullable ReplicatedData checkData(ReplicationReport earlier) throws InterruptedException {
        if (inventory == null) {
            data = earlier.data();
            inventory = new TargetInventory(service.service().replicated(), earlier, service.pace());
            pendingAliases = earlier.memory().pendingAliases();
        }
        if (nextCheck.hasPassed()) {
            var poll = replicator == null ? null : replicator.lastPoll().orElse(null);
            if (poll != null && (source == null || !poll.at().equals(source.at()))) {
                source = SourceView.read(clusters.source(), poll, inventory.replacements());
                pendingAliases = poll.pendingAliases();
                inventory.noteSeeds(poll.indices(), poll.at());
            }
            for (String copy : List.copyOf(compared.keySet())) {
                inventory.noteComparison(copy, requireNonNull(compared.remove(copy)));
            }
            var began = clock.instant();
            try {
                var copies = readCopies();
                data = inventory.update(source, copies, began);
                if (repair(copies, inventory.suspects())) {
                    data = inventory.update(source, readCopies(), began);
                }
                checkFailure = null;
            } catch (ClusterException failed) {
                checkFailure = failed.getMessage();
            }
            nextCheck = Deadline.after(Collections
                    .min(List.of(LONGEST_REST, Duration.between(began, clock.instant()).multipliedBy(REST_PER_CHECK))));
        }
        return data;
    }

    private Map<String, TargetCheck.Copy> readCopies() throws ClusterException, InterruptedException {
        var copies = target.read();
        pendingAliases = AliasCompletion.findUnfinished(pendingAliases, copies);
        return copies;
    }

    /**
     * Lets names find what the copies already have, and returns whether it has changed the target. While the source
     * responds, the replicator moves the aliases. Once the traffic moves, only applications may do that.
     */
    private boolean repair(Map<String, TargetCheck.Copy> copies, Set<String> suspects) throws ClusterException {
        boolean isSourceSilent =
                source == null || clock.instant().isAfter(source.at().plus(service.pace().nextPollWithin()));
        if (isSourceSilent && permit.isTrafficOnSource()
                && new AliasCompletion(new AliasCopy(clusters, this::log)).finish(pendingAliases, copies)) {
            return true;
        }
        return target.refresh(copies, suspects);
    }

    private void forgetInventory() {
        inventory = null;
        source = null;
        target = new TargetCheck(clusters, service.selection());
        nextCheck = Deadline.after(Duration.ZERO);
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
        abandoned.close();
        lifecycles.close();
        stopReplicator();
    }

    private void stopReplicator() {
        if (replicator != null) {
            replicator.close();
            replicator = null;
        }
    }
}
