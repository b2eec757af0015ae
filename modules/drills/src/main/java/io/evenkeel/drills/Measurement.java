package io.evenkeel.drills;

import io.evenkeel.admin.History;
import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.time.Durations;
import io.evenkeel.drills.load.DrillClient;
import io.evenkeel.drills.load.Round;
import io.evenkeel.drills.report.ClientFigures;
import io.evenkeel.drills.report.Course;
import io.evenkeel.drills.report.Report;
import io.evenkeel.drills.stage.StageRunner;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Notes the times of a drill, and turns them, its clients and the topics into its report. Not thread-safe. */
final class Measurement {

    private final Drill drill;
    private final Site site;
    private final History history;
    private final DrillRun run;
    private final List<DrillClient> clients;
    private final Map<DrillClient, Integer> movesAtRecovery = new HashMap<>();
    /** The same moment by both clocks, so that they need not agree. */
    private Instant faultAt = Instant.MAX;
    private Instant faultAtBroker = Instant.MAX;
    private int stagesBeforeFault;
    private Instant observedFrom = Instant.MAX;
    private Instant recoveredAt = Instant.MAX;

    /** @param clients a live view */
    Measurement(DrillGates gates, DrillRun run, List<DrillClient> clients) {
        this.drill = gates.drill();
        this.site = gates.site();
        this.history = gates.session().history();
        this.run = run;
        this.clients = clients;
    }

    void faultBegins(Instant atBroker, int stagesSoFar) {
        faultAt = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        faultAtBroker = atBroker;
        stagesBeforeFault = stagesSoFar;
    }

    boolean hasFault() {
        return !faultAt.equals(Instant.MAX);
    }

    Duration sinceFault() {
        return Duration.between(faultAt, Instant.now());
    }

    void observeFromNow() {
        observedFrom = Instant.now();
    }

    Optional<String> whyNotObserved(Duration time) {
        return Optional.of("the drill observes them for " + Durations.text(time))
                .filter(_ -> Instant.now().isBefore(observedFrom.plus(time)));
    }

    /** What follows is the way back. */
    void recovered() {
        recoveredAt = Instant.now();
        clients.forEach(client -> movesAtRecovery.put(client, client.moves()));
    }

    /** @param status PASSED if it has come to its end. Then the objectives decide */
    Report report(DrillRun.Status status, List<String> problems, List<StageRunner.Reached> stages) {
        String title = "Drill " + drill.name() + " on " + run.service();
        String description = drill.description() + " Target: " + run.target() + ". Started by " + run.by() + "."
                + (site.isLab() ? " This is the lab, where AWS is simulated." : "");
        if (!hasFault()) {
            return new Report(run.id(), title, description, run.startedAt(), Duration.ZERO, status, problems, List.of(),
                    List.of(), Course.NONE);
        }
        var reasons = new ArrayList<>(problems);
        var course = Course.NONE;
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
            // Unless it came to its end, writes were not read back, and nothing may count as met.
            if (client.plan().judged() && status == DrillRun.Status.PASSED) {
                judge(figures.getLast(), objectives, reasons);
            }
        }
        objectives.stream()
                .filter(objective -> !objective.isMet())
                .map(Report.Objective::describe)
                .forEach(reasons::add);
        var steps = stages.stream()
                .skip(stagesBeforeFault)
                .map(reached -> new Course.Entry(reached.after().truncatedTo(ChronoUnit.MILLIS), "Drill",
                        (reached.name() + " " + reached.detail()).strip()))
                .toList();
        return new Report(run.id(), title, description, faultAt, sinceFault().truncatedTo(ChronoUnit.MILLIS),
                status == DrillRun.Status.PASSED && !reasons.isEmpty() ? DrillRun.Status.FAILED : status, reasons,
                objectives, figures, course.with(served().stream().toList(), steps));
    }

    private Course readCourse() {
        return Course.of(history.events(faultAtBroker, faultAtBroker.plus(sinceFault())), Site.names(site.service()),
                faultAtBroker,
                recoveredAt.equals(Instant.MAX)
                        ? recoveredAt
                        : faultAtBroker.plus(Duration.between(faultAt, recoveredAt)));
    }

    private ClientFigures figures(DrillClient client) {
        return ClientFigures.of(client.plan(), client.rounds(), client.writes(),
                movesAtRecovery.getOrDefault(client, client.moves()), faultAt, recoveredAt);
    }

    private void judge(ClientFigures client, List<Report.Objective> objectives, List<String> reasons) {
        String of = " of the client '" + client.name() + "'";
        objectives.add(new Report.Objective("RTO" + of, drill.rto(), client.outage()));
        if (run.target().scope() != DrillRun.Scope.NODE || client.outageOnWayBack().isPositive()) {
            objectives
                    .add(new Report.Objective("RTO" + of + " on the way back", drill.rto(), client.outageOnWayBack()));
        }
        objectives.add(new Report.Objective("RPO of the " + client.kind().label() + " writes" + of,
                drill.rpo().getOrDefault(client.kind(), Duration.ZERO), Objects.requireNonNull(client.rpo())));
        if (client.writes().doubled() > 0) {
            reasons.add(client.writes().doubled() + " writes" + of + " were stored twice");
        }
    }

    /**
     * The end of the last outage of the first client, which knows only DNS. Empty if it had none, or is still failing.
     */
    private Optional<Course.Milestone> served() {
        var rounds = clients.getFirst()
                .rounds()
                .stream()
                .filter(round -> round.endedAt().isAfter(faultAt) && round.startedAt().isBefore(recoveredAt))
                .toList();
        return Round.outages(rounds)
                .reversed()
                .stream()
                .findFirst()
                .filter(_ -> rounds.getLast().isServed())
                .map(outage -> new Course.Milestone(Course.Stage.SERVED,
                        Duration.between(faultAt, outage.to()).truncatedTo(ChronoUnit.MILLIS)));
    }
}
