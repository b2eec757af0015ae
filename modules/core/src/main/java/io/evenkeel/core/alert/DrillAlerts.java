package io.evenkeel.core.alert;

import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.health.IncidentId;
import io.evenkeel.core.remedy.Remedy;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Labels the alerts that a running drill explains, and pages if a drill has not undone its fault. */
public final class DrillAlerts {

    private static final Set<AlertName> OF_A_MOVE = EnumSet.of(AlertName.SERVICE_UNPROTECTED,
            AlertName.FAILOVER_INCOMPLETE, AlertName.WRITES_BLOCKED, AlertName.STANDBY_BEHIND);
    private static final Set<AlertName> OF_A_REGION =
            EnumSet.of(AlertName.VANTAGE_SILENT, AlertName.VANTAGE_UNRELIABLE, AlertName.ZONE_IMPAIRED);

    /**
     * How long the alert about an interrupted drill stays open. Without a limit, it would never be resolved if the
     * drills topic were lost. Anything that is still broken has its own alert.
     */
    private static final Duration FORGOTTEN_AFTER = Duration.ofDays(1);

    private final AlertStep step;

    DrillAlerts(AlertStep step) {
        this.step = step;
    }

    /** Returns whether the fault of this drill is expected to cause an alert with this severity and these labels. */
    public static boolean explains(DrillRun run, Alert.Severity severity, Map<String, String> labels) {
        var target = run.target();
        Predicate<AlertName> named = name -> name.label().equals(labels.get(Labels.NAME));
        String cluster = labels.get(Labels.CLUSTER);
        boolean inCluster = target.cluster().value().equals(cluster);
        boolean concerned = inCluster || (cluster == null && run.service().value().equals(labels.get(Labels.SERVICE)));
        boolean ofMove = concerned && OF_A_MOVE.stream().anyMatch(named);
        return switch (target.scope()) {
            // A single dead data node does not page unless something else has gone wrong.
            case NODE -> inCluster && (severity != Alert.Severity.PAGE || named.test(AlertName.NODE_UNREACHABLE))
                    && (Objects.equals(target.node(), labels.get(Labels.NODE))
                            || named.test(AlertName.CLUSTER_DEGRADED));
            case SWITCH -> ofMove;
            case DNS -> ofMove
                    || (concerned && (named.test(AlertName.WRITES_SPLIT) || named.test(AlertName.UNREPLICATED_WRITES)));
            case CLUSTER -> concerned || named.test(AlertName.ZONE_IMPAIRED);
            case REGION -> concerned || OF_A_REGION.stream().anyMatch(named);
        };
    }

    void on(DrillRun run) {
        if (run.isOpen()) {
            step.state().drills().put(run.id(), new KnownDrill(run, step.now()));
        } else {
            step.state().drills().remove(run.id());
        }
        update(new KnownDrill(run, step.now()));
    }

    void onTick() {
        for (var drill : step.state().drills().values()) {
            if (step.now().isAfter(drill.seenAt().plus(FORGOTTEN_AFTER))) {
                step.state().drills().remove(drill.run().id());
                step.resolve(subject(drill.run()), "The drill was interrupted a day ago");
            } else if (!drill.isAlive(step.now())) {
                update(drill);
            }
        }
    }

    private void update(KnownDrill drill) {
        var run = drill.run();
        String subject = subject(run);
        if (run.isOpen() && !drill.isAlive(step.now())) {
            step.report(interrupted(subject, run));
        } else {
            step.resolve(subject, run.isOpen() ? "The drill continues" : "The drill is undone");
        }
        // Recompute the drill labels: an alert that still fires after the drill is a real problem.
        step.state()
                .open()
                .values()
                .stream()
                .map(OpenAlert::alert)
                .filter(Alert::hasDrill)
                .map(Problem::of)
                .forEach(step::report);
    }

    private static String subject(DrillRun run) {
        return "*/drill/" + run.id();
    }

    private Problem interrupted(String subject, DrillRun run) {
        var text = AlertText.of(
                "The drill " + run.drill() + " was interrupted. " + run.target() + " may still be broken",
                new Remedy.UndoDrill(),
                run.undo() == null
                        ? "It has no fault to undo. Check where the traffic of service " + run.service() + " goes"
                        : "The drill injected the fault '" + run.undo() + "', and has not undone it",
                "Started by " + run.by());
        return new Problem(subject, new IncidentId("drill/" + run.id(), step.now()).toString(), Alert.Severity.PAGE,
                Labels.of(AlertName.DRILL_INTERRUPTED, Labels.SERVICE, run.service().value()), text, step.now());
    }

    /**
     * Returns the problem with the label {@link Labels#DRILL} if a running drill explains it, and otherwise without it.
     */
    Problem mark(Problem problem) {
        var labels = new TreeMap<>(problem.labels());
        labels.remove(Labels.DRILL);
        step.state()
                .drills()
                .values()
                .stream()
                .filter(drill -> drill.isAlive(step.now()) && explains(drill.run(), problem.severity(), labels))
                .findFirst()
                .ifPresent(drill -> labels.put(Labels.DRILL, drill.run().drill()));
        return new Problem(problem.subject(), problem.incident(), problem.severity(), labels, problem.text(),
                problem.since());
    }
}
