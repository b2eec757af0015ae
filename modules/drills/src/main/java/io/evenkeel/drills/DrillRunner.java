package io.evenkeel.drills;

import io.evenkeel.actions.CallFailure;
import io.evenkeel.actions.TrafficSwitch;
import io.evenkeel.admin.AdminSession;
import io.evenkeel.admin.OperationState;
import io.evenkeel.admin.OrderDraft;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.text.CommandLine;
import io.evenkeel.core.time.Durations;
import io.evenkeel.drills.load.DrillClient;
import io.evenkeel.drills.load.Ledger;
import io.evenkeel.drills.load.Round;
import io.evenkeel.drills.load.WriteKind;
import io.evenkeel.drills.report.Report;
import io.evenkeel.drills.stage.StageFailure;
import io.evenkeel.drills.stage.StageRunner;
import io.evenkeel.events.kafka.KafkaFailures;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * Runs one drill. Whatever happens, it undoes the fault. It moves traffic back only after a recovery, and only with a
 * switch.
 *
 * <pre>
 * clients are served -> gates -> undo is stored -> fault -> recovery -> writes are read back
 *                    -> undo -> healthy -> switch back -> alerts end -> writes are read back
 * </pre>
 */
public final class DrillRunner {

    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration FIRST_WRITE_WITHIN = Duration.ofSeconds(30);
    private static final Duration DIRECT_FOUND_WITHIN = Ledger.LATE_AFTER.plusSeconds(5);
    private static final Duration QUEUED_FOUND_WITHIN = Duration.ofMinutes(2);

    private final DrillGates gates;
    private final Drill drill;
    private final Site site;
    private final AdminSession session;
    private final DrillRun.Target target;
    private final BooleanSupplier interrupted;
    private final StageRunner stages;
    private final List<DrillClient> clients = new ArrayList<>();
    private final Measurement measurement;
    private final RunRecord record;
    private final Instant abortAt;
    /** See {@link DrillClient#cluster}. */
    private final Map<DrillClient, String> firstCluster = new HashMap<>();
    private Situation now;
    private String waitsFor = "";
    private boolean detected;
    /** The switch that is ordered, and has not ended. */
    private @Nullable OrderDraft ordered;

    private static final class Ended extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final DrillRun.Status status;

        Ended(DrillRun.Status status, String reason) {
            super(reason);
            this.status = status;
        }
    }

    /**
     * Publishes that the drill runs, so that no other one starts.
     *
     * @param target as the gates have allowed it
     * @param interrupted whether the person wants to abort
     */
    public DrillRunner(DrillGates gates, DrillRun.Target target, Consumer<String> out, BooleanSupplier interrupted)
            throws InterruptedException {
        this.gates = gates;
        this.target = target;
        this.interrupted = interrupted;
        drill = gates.drill();
        site = gates.site();
        session = gates.session();
        stages = new StageRunner(out, POLL, this::watch);
        now = Situation.read(session.fleet(), site.service());
        var startedAt = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        abortAt = startedAt.plus(drill.abort().after());
        record = new RunRecord(session, new DrillRun(UUID.randomUUID().toString().substring(0, 8), drill.name(),
                gates.author().name(), site.service().id(), target, DrillRun.Status.RUNNING, "", startedAt));
        measurement = new Measurement(gates, record.run(), clients);
    }

    /** For one use. */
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
                clients.forEach(DrillClient::close);
            }
            if (status != DrillRun.Status.PASSED && measurement.hasFault() && target.scope() != DrillRun.Scope.NODE) {
                reasons.addAll(describeTraffic());
            }
            var report = measurement.report(status, reasons, stages.reached());
            store(run -> run.withStatus(Objects.requireNonNull(report.verdict())));
            return report;
        }
    }

    private List<String> describeTraffic() {
        var lines = new ArrayList<String>();
        Optional.ofNullable(ordered)
                .flatMap(OrderDraft::stopCommand)
                .ifPresent(stop -> lines
                        .add("The switch that is ordered continues. To stop it before its call to AWS: " + stop));
        lines.add("Check where traffic goes with 'evenkeel status'. The way back is: "
                + CommandLine.evenkeel("switch", site.service().id().value(), "--to", target.cluster().value()) + " "
                + CommandLine.REASON);
        return lines;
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
        site.clients()
                .forEach(plan -> clients.add(new DrillClient(plan, site.access(), record.run().id() + clients.size())));
        stages.awaitNone("the clients are served", () -> whyNotServed(clients, drill.before().served()),
                drill.before().served().plus(FIRST_WRITE_WITHIN));
        for (var client : clients) {
            firstCluster.put(client,
                    client.cluster()
                            .orElseThrow(() -> new StageFailure(
                                    "the login of the drill needs the privilege view_index_metadata on "
                                            + client.plan().index())));
        }
        requireGates();
        int nodes = now.cluster(target.cluster()).nodes().size();
        causeFault();
        awaitRecovery(nodes);
        await("the clients are served again",
                () -> whyNotServed(awaited(), drill.observe()).or(() -> measurement.whyNotObserved(drill.observe())));
        var readBackAt = Instant.now();
        readBack(clients.stream()
                .filter(client -> client.plan().judged() || client.whyNotServed(POLL).isEmpty())
                .toList());
        measurement.recovered();
        undo();
        awaitHealthy("both clusters are healthy", nodes);
        if (!now.active().equals(Optional.of(target.cluster()))) {
            goBack(readBackAt);
        }
        await("its alerts are resolved", () -> now.alertOf(record.run()));
        clients.forEach(DrillClient::stop);
        readBack(judged());
    }

    private void requireGates() {
        switch (gates.check(target.node(), record.run().id())) {
            case DrillGates.Answer.Refused(var reason, _) -> throw new Ended(DrillRun.Status.REFUSED, reason);
            case DrillGates.Answer.Allowed(var allowed) when !allowed.equals(target) ->
                throw new Ended(DrillRun.Status.REFUSED, "the target has changed since the plan was shown");
            case DrillGates.Answer.Allowed _ -> {
            }
        }
    }

    private void causeFault() throws InterruptedException {
        var fault = gates.fault();
        record.lookForEnd();
        watch();
        var storedAt = record.change(run -> run.withUndo(fault instanceof Fault.Shell ? drill.fault() : ""));
        measurement.faultBegins(storedAt, stages.reached().size());
        stages.restartClock();
        stages.reach("fault: " + drill.fault(), target.toString());
        switch (fault) {
            case Fault.Shell shell -> {
                ShellCommand.run(shell.run(), record.run(), this::watch);
                stages.reach("its command has ended", "");
            }
            case Fault.Termination _ ->
                site.terminate().apply(target.cluster(), target.instance()).ifPresent(failure -> {
                    throw new StageFailure("AWS has not terminated " + target.instance() + ": " + failure.detail());
                });
            case Fault.HealthCheck _ -> failHealthCheck();
            case Fault.Switchover _ -> operate("switched to " + other(), () -> gates.draftSwitch(other()));
        }
    }

    /** A metric must be repeated until Evenkeel has adopted it. The other strategies change nothing at a repeat. */
    private void failHealthCheck() throws InterruptedException {
        var traffic = site.traffic().get();
        var calledAt = new AtomicReference<>(Instant.EPOCH);
        var metric = site.service().metric();
        await("Evenkeel has adopted the move", () -> {
            if (calledAt.get().equals(Instant.EPOCH)
                    || (metric != null && calledAt.get().plus(metric.publishEvery()).isBefore(Instant.now()))) {
                calledAt.set(Instant.now());
                switch (traffic.switchTo(other())) {
                    case TrafficSwitch.Switching.Switched _ -> {
                    }
                    case TrafficSwitch.Switching.Unclear(var detail) ->
                        throw new StageFailure("Route 53 was not changed: " + detail);
                    case CallFailure failure ->
                        throw new StageFailure("the call to AWS has failed: " + failure.detail());
                }
            }
            return whyNotOn(other());
        });
    }

    private void awaitRecovery(int nodes) throws InterruptedException {
        if (drill.lasts().isPresent()) {
            stages.stays("the fault lasts", () -> true, drill.lasts().get().minus(measurement.sinceFault()));
            undo();
            stages.require("Evenkeel has noticed the fault", () -> detected);
            awaitHealthy("the cluster is healthy again", nodes);
        } else if (target.scope() == DrillRun.Scope.NODE) {
            await("detected", () -> Optional.of("Evenkeel has not noticed the fault").filter(_ -> !detected));
            awaitHealthy("the cluster is healthy again", nodes);
            stages.require("the instance was replaced",
                    () -> session.fleet()
                            .nodeTargets()
                            .stream()
                            .noneMatch(node -> node.incarnation().equals(target.instance())
                                    && node.phase() == NodeTarget.Phase.EXPECTED));
        } else {
            await(other() + " is active", () -> whyNotOn(other()));
            await("the clients have followed", () -> whyNotUsing(other()));
        }
        measurement.observeFromNow();
    }

    private void awaitHealthy(String name, int nodes) throws InterruptedException {
        await(name,
                () -> now.whyUnhealthy()
                        .or(() -> Optional.of("a node of " + target.cluster() + " is missing")
                                .filter(_ -> now.cluster(target.cluster()).nodes().size() < nodes)));
    }

    private void readBack(List<DrillClient> whose) throws InterruptedException {
        for (var client : whose) {
            var readBack = client.readBack();
            var givenUpAt = Instant.now()
                    .plus(client.plan().writes() == WriteKind.QUEUED ? QUEUED_FOUND_WITHIN : DIRECT_FOUND_WITHIN);
            await("read back: " + client.plan().name(),
                    () -> (readBack.search() || Instant.now().isAfter(givenUpAt)) && readBack.finish()
                            ? Optional.empty()
                            : Optional.of("writes are missing"));
        }
    }

    private void goBack(Instant readBackAt) throws InterruptedException {
        for (var client : judged()) {
            if (client.plan().writes() == WriteKind.DIRECT && target.scope() != DrillRun.Scope.SWITCH) {
                await("its lost writes are deleted", () -> deleteUncopied(client, readBackAt));
            }
        }
        if (target.scope() == DrillRun.Scope.SWITCH) {
            unblock();
        }
        operate("switched back to " + target.cluster(), () -> gates.draftSwitch(target.cluster()));
        await("the clients are back", () -> whyNotUsing(target.cluster()).or(() -> whyNotServed(judged(), POLL)));
        unblock();
    }

    private Optional<String> deleteUncopied(DrillClient client, Instant before) {
        try {
            client.deleteUncopied(target.cluster().value(), before);
            return Optional.empty();
        } catch (IOException failed) {
            return Optional.of(target.cluster() + " answers: " + failed.getMessage());
        }
    }

    /** A blocked cluster takes no replication either. */
    private void unblock() throws InterruptedException {
        if (site.service().catchUp() != null) {
            operate("the write block is removed",
                    () -> session.orders().draftUnblock(site.service().id().value(), gates.author()));
        }
    }

    /** Waits for the gates, gives the order, and waits for its end. */
    private void operate(String name, Supplier<OrderDraft> drafts) throws InterruptedException {
        var draft = drafts.get();
        if (draft.plan().blocking().isPresent()) {
            await("the gates pass", () -> DrillGates.whyNoSwitch(drafts.get()));
            draft = drafts.get();
        }
        watch();
        ordered = draft;
        session.orders().start(draft);
        String incident = draft.incident();
        var expiresAt = Instant.now().plus(OrderDraft.ANSWERED_WITHIN);
        await(name, () -> {
            var decisions = session.history().decisions(incident);
            String step = decisions.isEmpty() ? "no run process has answered the order" : decisions.getLast().reason();
            var state = OperationState.of(decisions);
            if (state == OperationState.REFUSED
                    || (state == OperationState.NOT_STARTED && Instant.now().isAfter(expiresAt))) {
                throw new StageFailure(
                        name + ": did not happen: " + step + ". See: " + CommandLine.evenkeel("why", incident));
            }
            return Optional.of(step).filter(_ -> state != OperationState.DONE);
        });
        ordered = null;
    }

    private void undo() throws InterruptedException {
        if (!record.run().undo().isEmpty() && gates.fault() instanceof Fault.Shell shell) {
            ShellCommand.run(shell.undo(), record.run(), () -> {});
            store(run -> run.withUndo(""));
            stages.reach("the fault is undone", "");
        }
    }

    private Optional<String> undoAtLast() throws InterruptedException {
        try {
            undo();
            return Optional.empty();
        } catch (StageFailure failed) {
            return Optional.of("The fault is not undone: " + failed.getMessage() + ". Try again: evenkeel drill undo");
        }
    }

    /** The undo and the report must not depend on Kafka. Without the record, an alert asks a person to look. */
    private void store(UnaryOperator<DrillRun> change) throws InterruptedException {
        try {
            record.change(change);
        } catch (RuntimeException failed) {
            stages.print("Kafka does not know this step. When it works again, run: evenkeel drill undo");
        }
    }

    private void await(String name, Supplier<Optional<String>> obstacle) throws InterruptedException {
        await(name, obstacle, drill.abort().after());
    }

    private void await(String name, Supplier<Optional<String>> obstacle, Duration limit) throws InterruptedException {
        stages.awaitNone(name, () -> {
            var found = obstacle.get();
            waitsFor = found.map(why -> ": " + why).orElse("");
            return found;
        }, limit);
    }

    /** Reads the situation again, and throws if the drill must abort. */
    private void watch() {
        if (interrupted.getAsBoolean() || record.isEndedElsewhere()) {
            throw new Ended(DrillRun.Status.ABORTED, "a person has stopped the drill");
        }
        now = Situation.read(session.fleet(), site.service());
        detected |= measurement.hasFault() && now.hasDetected(target);
        now.whyUnprotected()
                .or(() -> now.realFailure(record.run()))
                .or(this::longOutage)
                .or(() -> Optional
                        .of("the drill has taken longer than " + Durations.text(drill.abort().after()) + waitsFor)
                        .filter(_ -> Instant.now().isAfter(abortAt)))
                .ifPresent(reason -> {
                    throw new Ended(DrillRun.Status.ABORTED, reason);
                });
    }

    private Optional<String> longOutage() {
        var limit = drill.abort().outage();
        return judged().stream()
                .filter(client -> measurement.hasFault() && Round.outages(client.rounds())
                        .stream()
                        .anyMatch(outage -> outage.length().compareTo(limit) > 0))
                .findFirst()
                .map(client -> "the client '" + client.plan().name() + "' was not served for more than "
                        + Durations.text(limit));
    }

    private Optional<String> whyNotOn(ClusterId cluster) {
        return Optional
                .of(site.service().id() + " does not run on " + cluster + ". See: "
                        + CommandLine.evenkeel("why", site.service().id().value()))
                .filter(_ -> !now.active().equals(Optional.of(cluster)));
    }

    private Optional<String> whyNotUsing(ClusterId cluster) {
        boolean first = cluster.equals(target.cluster());
        return judged().stream()
                .filter(client -> client.cluster()
                        .filter(used -> used.equals(firstCluster.get(client)) == first)
                        .isEmpty())
                .findFirst()
                .map(client -> "the client '" + client.plan().name() + "' does not use " + cluster + " yet");
    }

    private static Optional<String> whyNotServed(List<DrillClient> which, Duration time) {
        return which.stream().flatMap(client -> client.whyNotServed(time).stream()).findFirst();
    }

    /** A client that is only compared must not keep the fault in place. */
    private List<DrillClient> awaited() {
        return measurement.sinceFault().compareTo(drill.abort().outage().plus(drill.observe())) < 0
                ? clients
                : judged();
    }

    private List<DrillClient> judged() {
        return clients.stream().filter(client -> client.plan().judged()).toList();
    }

    private ClusterId other() {
        return site.service().other(target.cluster());
    }
}
