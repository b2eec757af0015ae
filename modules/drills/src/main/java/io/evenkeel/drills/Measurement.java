package io.evenkeel.drills;

import io.evenkeel.admin.History;
import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.time.Durations;
import io.evenkeel.drills.load.DrillClient;
import io.evenkeel.drills.load.Round;
import io.evenkeel.drills.report.ClientFigures;
import io.evenkeel.drills.report.RecoveryTimeline;
import io.evenkeel.drills.report.Report;
import io.evenkeel.drills.report.ReportPage;
import io.evenkeel.drills.stage.StageRunner;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Records the times of a drill, and builds the report from these times, the clients' results and the topics. Not
 * thread-safe.
 */
final class Measurement {

    private final Drill drill;
    private final DrillEnvironment site;
    private final History history;
    private final DrillRun run;
    private final List<DrillClient> clients;
    private final Map<DrillClient, Optional<Integer>> movesAtRecovery = new HashMap<>();
    private @Nullable FaultStart fault;
    private @Nullable Instant observedFrom;
    private @Nullable Instant recoveredAt;

    /** The start of the fault by the local clock and by the broker's clock, so that the two clocks need not agree. */
    private record FaultStart(Instant at, Instant atBroker, int stagesBefore) {}

    /** @param clients a live view of the run's clients */
    Measurement(DrillGates gates, DrillRun run, List<DrillClient> clients) {
        this.drill = gates.drill();
        this.site = gates.site();
        this.history = gates.session().history();
        this.run = run;
        this.clients = clients;
    }

    void faultBegins(Instant atBroker, int stagesSoFar) {
        fault = new FaultStart(Instant.now().truncatedTo(ChronoUnit.MILLIS), atBroker, stagesSoFar);
    }

    private FaultStart fault() {
        return Objects.requireNonNull(fault, "the fault has not begun");
    }

    boolean hasFault() {
        return fault != null;
    }

    Duration sinceFault() {
        return Duration.between(fault().at(), Instant.now());
    }

    void observeFromNow() {
        observedFrom = Instant.now();
    }

    Optional<String> whyNotObserved(Duration time) {
        if (observedFrom == null || Instant.now().isBefore(observedFrom.plus(time))) {
            return Optional.of("the drill observes them for " + Durations.text(time));
        }
        return Optional.empty();
    }

    /** Marks the end of the recovery. Everything after it counts as the failback. */
    void recovered() {
        recoveredAt = Instant.now();
        clients.forEach(client -> movesAtRecovery.put(client, client.moves()));
    }

    /**
     * Builds the report.
     *
     * @param status PASSED if the drill ran to completion. The objectives then decide the verdict
     */
    Report report(DrillRun.Status status, List<String> problems, List<String> notes, List<StageRunner.Reached> stages) {
        String title = "Drill " + drill.name() + " on " + run.service();
        String description = drill.description() + " Target: " + run.target() + ". Started by " + run.by() + "."
                + site.unmeasured().map(" "::concat).orElse("")
                + (site.isLab() ? " This is the lab, where AWS is simulated." : "");
        if (!hasFault()) {
            return new Report(run.id(), title, description, run.startedAt(), Duration.ZERO, status, problems, List.of(),
                    List.of(), RecoveryTimeline.NONE, notes);
        }
        var reasons = new ArrayList<>(problems);
        var course = RecoveryTimeline.NONE;
        try {
            course = readCourse();
            site.queue()
                    .map(topic -> history.queuedIds(topic, run.startedAt()))
                    .ifPresent(ids -> clients.forEach(client -> client.countDoubled(ids)));
        } catch (ReadFailedException failed) {
            reasons.add("The report is incomplete: " + failed.getMessage());
        }
        var objectives = new ArrayList<Report.Objective>();
        var figures = new ArrayList<ClientFigures>();
        for (var client : clients) {
            figures.add(figures(client));
            // If the drill did not complete, its writes were not read back, so no objective may count as met.
            if (client.plan().judged() && status == DrillRun.Status.PASSED) {
                judge(figures.getLast(), objectives, reasons);
            }
        }
        objectives.stream()
                .filter(objective -> !objective.isMet())
                .map(Report.Objective::describe)
                .forEach(reasons::add);
        var steps = stages.stream()
                .skip(fault().stagesBefore())
                .map(reached -> new RecoveryTimeline.Entry(reached.after().truncatedTo(ChronoUnit.MILLIS), "Drill",
                        (reached.name() + " " + reached.detail()).strip()))
                .toList();
        return new Report(run.id(), title, description, fault().at(), sinceFault().truncatedTo(ChronoUnit.MILLIS),
                status == DrillRun.Status.PASSED && !reasons.isEmpty() ? DrillRun.Status.FAILED : status, reasons,
                objectives, figures, course.with(served().stream().toList(), steps), notes);
    }

    /** Returns the result that is stored for the dashboard. */
    DrillRun.Result result(Report report) {
        var outage = clients.stream()
                .filter(client -> hasFault() && client.plan().judged())
                .map(client -> figures(client).outage())
                .max(Comparator.naturalOrder());
        return new DrillRun.Result(Duration.between(run.startedAt(), Instant.now()).truncatedTo(ChronoUnit.MILLIS),
                outage.orElse(null), new ReportPage(report).html());
    }

    private RecoveryTimeline readCourse() {
        return RecoveryTimeline.of(history.events(fault().atBroker(), fault().atBroker().plus(sinceFault())),
                Set.copyOf(site.service().names()), fault().atBroker(),
                recoveredAt == null ? null : fault().atBroker().plus(Duration.between(fault().at(), recoveredAt)));
    }

    private ClientFigures figures(DrillClient client) {
        return ClientFigures.of(client.plan(), client.rounds(), client.writes(),
                movesAtRecovery.getOrDefault(client, client.moves()).orElse(null), fault().at(), recoveredAt);
    }

    private void judge(ClientFigures client, List<Report.Objective> objectives, List<String> reasons) {
        String of = " of the client '" + client.name() + "'";
        objectives.add(new Report.Objective("RTO" + of, drill.rto(), client.outage()));
        if (run.target().scope() != DrillRun.Scope.NODE || client.outageOnWayBack().isPositive()) {
            objectives
                    .add(new Report.Objective("RTO" + of + " during failback", drill.rto(), client.outageOnWayBack()));
        }
        objectives.add(new Report.Objective("RPO of the " + client.kind().label() + " writes" + of,
                drill.rpo().getOrDefault(client.kind(), Duration.ZERO), Objects.requireNonNull(client.rpo())));
        if (client.writes().doubled() > 0) {
            reasons.add(client.writes().doubled() + " writes" + of + " were stored twice");
        }
    }

    /**
     * Returns the end of the last outage of the first judged client. Empty if it had no outage, or is still failing.
     */
    private Optional<RecoveryTimeline.Milestone> served() {
        var rounds = clients.stream()
                .filter(client -> client.plan().judged())
                .findFirst()
                .orElseThrow()
                .rounds()
                .stream()
                .filter(round -> round.endedAt().isAfter(fault().at())
                        && (recoveredAt == null || round.startedAt().isBefore(recoveredAt)))
                .toList();
        if (rounds.isEmpty() || !rounds.getLast().isServed()) {
            return Optional.empty();
        }
        return Round.outages(rounds)
                .reversed()
                .stream()
                .findFirst()
                .map(outage -> new RecoveryTimeline.Milestone(RecoveryTimeline.Stage.SERVED,
                        Duration.between(fault().at(), outage.to()).truncatedTo(ChronoUnit.MILLIS)));
    }
}
