package io.evenkeel.drills;

import io.evenkeel.admin.AdminSession;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.time.Durations;
import io.evenkeel.drills.load.DrillClient;
import io.evenkeel.drills.report.Report;
import io.evenkeel.drills.stage.StageFailure;
import io.evenkeel.drills.stage.StageRunner;
import io.evenkeel.events.kafka.KafkaFailures;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * Runs one drill: it starts the clients, injects the fault, waits for the recovery, fails back and returns a report.
 *
 * <p>
 * The undo step is stored in Kafka before the fault begins. The runner attempts the undo however the drill ends, even
 * if Kafka is down. An undo never moves traffic. The runner fails back only after a recovery, and only with a regular
 * switch. Not thread-safe.
 *
 * <pre>
 * clients are served -> gates -> undo is stored -> fault -> recovery -> writes are read back
 *                    -> undo -> healthy -> switch back -> protected -> alerts resolve -> writes are read back
 * </pre>
 */
public final class DrillRunner {

    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration FIRST_WRITE_WITHIN = Duration.ofMinutes(1);
    /**
     * How long after the undo the drill still waits for Evenkeel to detect the fault. A node that restarts is down for
     * much longer than its fault lasted.
     */
    private static final Duration DETECTED_WITHIN = Duration.ofMinutes(2);
    /**
     * The drill waits up to this long after a traffic move before it removes the write block. It is Java's default DNS
     * cache time, so an application may see the move this much later than the drill's clients.
     */
    private static final Duration DNS_CACHED_FOR = Duration.ofSeconds(30);

    private final DrillGates gates;
    private final Drill drill;
    private final DrillEnvironment site;
    private final AdminSession session;
    private final DrillRun.Target target;
    private final Duration patience;
    private final BooleanSupplier interrupted;
    private final StageRunner stages;
    private final DrillClients clients;
    private final TrafficMoves moves;
    private final Measurement measurement;
    private final RunRecord record;
    private final Instant abortAt;
    private ServiceSnapshot now;
    /** When the drill's clients last followed a traffic move. */
    private @Nullable Instant followedAt;
    private String waitsFor = "";
    private boolean detected;
    private boolean isFaultInPlace;

    private static final class Ended extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final DrillRun.Status status;

        Ended(DrillRun.Status status, String reason) {
            super(reason);
            this.status = status;
        }
    }

    /**
     * Publishes the record of this run, which prevents other drills from starting.
     *
     * @param target the target that the gates have allowed
     * @param patience how long to wait if the gates stop passing before the fault
     * @param interrupted whether the operator wants to abort
     */
    public DrillRunner(DrillGates gates, DrillRun.Target target, Duration patience, Consumer<String> out,
            BooleanSupplier interrupted) throws InterruptedException {
        this.gates = gates;
        this.target = target;
        this.patience = patience;
        this.interrupted = interrupted;
        drill = gates.drill();
        site = gates.site();
        session = gates.session();
        stages = new StageRunner(out, POLL, this::watch);
        now = ServiceSnapshot.read(session.fleet(), site.service());
        var startedAt = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        abortAt = startedAt.plus(drill.abort().after());
        record = new RunRecord(session, new DrillRun(UUID.randomUUID().toString().substring(0, 8), drill.name(),
                gates.attribution().by(), site.service().id(), target, DrillRun.Status.RUNNING, null, startedAt, null));
        clients = new DrillClients(site, target.cluster(), this::await);
        moves = new TrafficMoves(gates, this::await, this::watch);
        measurement = new Measurement(gates, record.run(), clients.all());
    }

    /** Runs the drill and returns its report. Not reusable: create an instance for each run. */
    public Report run() throws InterruptedException {
        var reasons = new ArrayList<String>();
        var status = DrillRun.Status.PASSED;
        try (record) {
            try {
                play();
            } catch (RuntimeException failed) {
                status = statusAfter(failed);
                reasons.add(failed instanceof KafkaException || failed.getMessage() == null
                        ? KafkaFailures.text(failed)
                        : failed.getMessage());
            } finally {
                undoAtLast().ifPresent(reasons::add);
                clients.all().forEach(DrillClient::close);
            }
            if (status != DrillRun.Status.PASSED && measurement.hasFault() && target.scope() != DrillRun.Scope.NODE) {
                reasons.addAll(moves.describeRest(record.run(), now));
            }
            var report = measurement.report(status, reasons, moves.notes(), stages.reached());
            store(run -> run.withStatus(Objects.requireNonNull(report.verdict()))
                    .withResult(measurement.result(report)));
            return report;
        }
    }

    private static DrillRun.Status statusAfter(RuntimeException failed) {
        return switch (failed) {
            case Ended ended -> ended.status;
            case StageFailure _ -> DrillRun.Status.FAILED;
            default -> DrillRun.Status.ABORTED;
        };
    }

    private void play() throws InterruptedException {
        requireGates();
        clients.start(record.run().id());
        var served = drill.before().served();
        stages.awaitNone("the clients are served", () -> DrillClients.whyNotServed(clients.all(), served),
                served.plus(FIRST_WRITE_WITHIN));
        clients.rememberCluster();
        requireGates();
        int nodes = now.cluster(target.cluster()).nodes().size();
        causeFault();
        awaitRecovery(nodes);
        await("Evenkeel's clients were served for " + Durations.text(drill.observe()),
                () -> DrillClients.whyNotServed(awaited(), drill.observe())
                        .or(() -> measurement.whyNotObserved(drill.observe())));
        if (followedAt == null && !now.active().equals(Optional.of(target.cluster()))) {
            awaitMove();
        }
        restartPlainClients(followedAt == null ? target.cluster() : other());
        clients.readBack(client -> clients.usesServiceName(client) || client.whyNotServed(POLL).isEmpty());
        measurement.recovered();
        undo(record::lookForEnd);
        awaitHealthy("both clusters are healthy", nodes);
        if (!now.active().equals(Optional.of(target.cluster()))) {
            goBack();
        }
        await("its alerts are resolved", () -> now.alertOf(record.run()));
        clients.all().forEach(DrillClient::stop);
        clients.readBack(clients::usesServiceName);
    }

    /**
     * Restarts the plain clients, as an operator must. With their old connections they could hang forever, or write to
     * the passive cluster when its write block is removed, which stops replication. Even a client that is served may
     * still have such a connection in its pool.
     */
    private void restartPlainClients(ClusterId active) throws InterruptedException {
        for (var client : clients.plain()) {
            boolean served = clients.isServedBy(client, active);
            client.restart();
            stages.reach("restarted: " + client.plan().name(),
                    (served ? "(it was already served by " : "(until now it was NOT served by ") + active + ")");
            await("served: " + client.plan().name(), () -> client.whyNotServed(POLL));
        }
    }

    /**
     * Returns the clients that must be served before the drill continues. A client that is not judged must not keep the
     * fault in place indefinitely, and a plain client may need to be restarted first.
     */
    private List<DrillClient> awaited() {
        return measurement.sinceFault().compareTo(drill.abort().outage().plus(drill.observe())) < 0
                ? clients.all()
                        .stream()
                        .filter(client -> client.plan().judged() || !clients.usesServiceName(client))
                        .toList()
                : clients.judged();
    }

    private void requireGates() throws InterruptedException {
        String node = target.node();
        var wanted = node == null ? null : new Subject.Named(node);
        switch (gates.await(wanted, record.run().id(), patience, stages::print, interrupted)) {
            case DrillGates.Clearance.Refused(var reason, _) -> throw new Ended(DrillRun.Status.REFUSED, reason);
            case DrillGates.Clearance.Allowed(var allowed) when !allowed.equals(target) ->
                throw new Ended(DrillRun.Status.REFUSED, "the target has changed since the plan was shown");
            case DrillGates.Clearance.Allowed _ -> {
            }
        }
    }

    private void causeFault() throws InterruptedException {
        var fault = gates.fault();
        record.lookForEnd();
        isFaultInPlace = true;
        watch();
        var storedAt = record.change(run -> run.withUndo(fault instanceof DrillFault.Shell ? drill.fault() : null));
        measurement.faultBegins(storedAt, stages.reached().size());
        stages.restartClock();
        stages.print("the times below count from the fault");
        stages.reach("fault: " + drill.fault(), target.toString());
        switch (fault) {
            case DrillFault.Shell shell -> {
                ShellCommand.run(shell.run(), record.run(), this::watch);
                stages.reach("the fault command has exited", "");
            }
            case DrillFault.Termination _ -> site.terminate()
                    .apply(target.cluster(), Objects.requireNonNull(target.instance()))
                    .ifPresent(failure -> {
                        throw new StageFailure("AWS has not terminated " + target.instance() + ": " + failure.detail());
                    });
            case DrillFault.HealthCheck _ -> moves.bypass(other(), () -> whyNotOn(other()));
            case DrillFault.PlannedSwitch _ -> moves.switchTo(other());
        }
    }

    private void awaitRecovery(int nodes) throws InterruptedException {
        if (drill.lasts().isPresent()) {
            stages.stays("the fault lasts", () -> true, drill.lasts().get().minus(measurement.sinceFault()));
            undo(record::lookForEnd);
            await("detected", this::whyNotDetected, DETECTED_WITHIN);
            awaitHealthy("the cluster is healthy again", nodes);
        } else if (target.scope() == DrillRun.Scope.NODE) {
            await("detected", this::whyNotDetected);
            awaitHealthy("the cluster is healthy again", nodes);
            stages.require("the instance was replaced",
                    () -> session.fleet()
                            .nodeTargets()
                            .stream()
                            .noneMatch(node -> node.incarnation().equals(target.instance())
                                    && node.phase() == NodeTarget.Phase.EXPECTED));
        } else {
            awaitMove();
        }
        measurement.observeFromNow();
    }

    private void awaitMove() throws InterruptedException {
        await(other() + " is active", () -> whyNotOn(other()));
        await("Evenkeel's clients have followed", () -> clients.whyNotUsing(other()));
        followedAt = Instant.now();
    }

    private Optional<String> whyNotDetected() {
        return detected ? Optional.empty() : Optional.of("Evenkeel has not noticed the fault");
    }

    private void awaitHealthy(String name, int nodes) throws InterruptedException {
        await(name, () -> now.whyUnhealthy().or(() -> whyIncomplete(nodes)));
    }

    private Optional<String> whyIncomplete(int nodes) {
        if (now.cluster(target.cluster()).nodes().size() < nodes) {
            return Optional.of("a node of " + target.cluster() + " is missing");
        }
        return Optional.empty();
    }

    /**
     * Fails back. It first waits for the stale DNS window of the applications. An application that still ignored the
     * failback would write to the wrong cluster as soon as the write block is removed.
     */
    private void goBack() throws InterruptedException {
        if (target.scope() == DrillRun.Scope.SWITCH) {
            unblock();
        }
        waitAfterMove("applications accept a failback", site.staleDnsWindow());
        moves.switchTo(target.cluster());
        await("Evenkeel's clients are back", () -> clients.whyNotUsing(target.cluster())
                .or(() -> DrillClients.whyNotServed(clients.judged(), POLL)));
        followedAt = Instant.now();
        restartPlainClients(target.cluster());
        unblock();
        if (target.scope() != DrillRun.Scope.SWITCH) {
            await("its unreplicated writes are discarded", site.discardUnreplicated());
        }
        if (!site.service().replicated().isEmpty()) {
            await(other() + " could take over again", () -> DrillGates.whyNoSwitch(gates.draftSwitch(other())));
        }
    }

    /** Removes the write block, which also blocks replication. */
    private void unblock() throws InterruptedException {
        var direct = site.service().direct();
        if (direct != null) {
            waitAfterMove("applications have seen the move",
                    Collections.min(List.of(DNS_CACHED_FOR, site.staleDnsWindow())));
            moves.unblock(direct);
        }
    }

    private void waitAfterMove(String name, Duration time) throws InterruptedException {
        var end = Objects.requireNonNullElseGet(followedAt, Instant::now).plus(time);
        if (Instant.now().isBefore(end)) {
            await(name, () -> Optional.of("for " + time.toSeconds() + " s after the move")
                    .filter(_ -> Instant.now().isBefore(end)));
        }
    }

    private void undo(Runnable beforeStore) throws InterruptedException {
        if (record.run().undo() != null && gates.fault() instanceof DrillFault.Shell shell) {
            ShellCommand.run(shell.undo(), record.run(), () -> {});
            isFaultInPlace = false;
            beforeStore.run();
            store(run -> run.withUndo(null));
            stages.reach("the fault is undone", "");
        }
    }

    private Optional<String> undoAtLast() throws InterruptedException {
        try {
            undo(() -> {});
            return Optional.empty();
        } catch (StageFailure failed) {
            return Optional.of("The fault is not undone: " + failed.getMessage() + ". Try again: "
                    + CommandLine.of(new Remedy.UndoDrill()));
        }
    }

    /**
     * Stores a change to the run's record in Kafka. A failure is tolerated, because the undo and the report must not
     * depend on Kafka. If the record is not updated, an alert asks an operator to check.
     */
    private void store(UnaryOperator<DrillRun> change) throws InterruptedException {
        try {
            record.change(change);
        } catch (RuntimeException failed) {
            stages.print("failed to store this step in Kafka. When Kafka works again, run: "
                    + CommandLine.of(new Remedy.UndoDrill()));
        }
    }

    private void await(String name, Supplier<Optional<String>> obstacle) throws InterruptedException {
        await(name, obstacle, drill.abort().after());
    }

    private void await(String name, Supplier<Optional<String>> obstacle, Duration limit) throws InterruptedException {
        stages.awaitNone(name, () -> {
            var found = now.whyOutdated().or(obstacle);
            waitsFor = found.map(why -> ": " + why).orElse("");
            return found;
        }, limit);
    }

    /** Reads the situation again, and throws if the drill must abort. */
    private void watch() {
        if (interrupted.getAsBoolean() || record.isEndedElsewhere()) {
            throw new Ended(DrillRun.Status.ABORTED, "an operator has stopped the drill");
        }
        now = ServiceSnapshot.read(session.fleet(), site.service());
        detected |= measurement.hasFault() && now.hasDetected(target);
        // Nothing is broken before the fault or after the undo, so stale data is then a reason to wait, not to abort.
        var unprotected = isFaultInPlace ? now.whyUnprotected() : now.whyHeld();
        unprotected.or(() -> now.realFailure(record.run()))
                .or(() -> measurement.hasFault() ? clients.outageOver(drill.abort().outage()) : Optional.empty())
                .ifPresent(reason -> {
                    throw new Ended(DrillRun.Status.ABORTED, reason);
                });
        if (Instant.now().isAfter(abortAt)) {
            throw new Ended(DrillRun.Status.ABORTED,
                    "the drill has taken longer than " + Durations.text(drill.abort().after()) + waitsFor);
        }
    }

    private Optional<String> whyNotOn(ClusterId cluster) {
        if (now.active().equals(Optional.of(cluster))) {
            return Optional.empty();
        }
        return Optional.of(site.service().id() + " does not run on " + cluster + ". See: "
                + CommandLine.of(new Remedy.Explain(Subject.of(site.service().id()))));
    }

    private ClusterId other() {
        return site.service().other(target.cluster());
    }
}
