package io.evenkeel.core.alert;

import io.evenkeel.core.health.event.ClusterCause;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Defers the alerts that a start of the pipeline explains. While Evenkeel starts, it has not probed, evaluated or
 * replicated anything yet, and these alerts would blame something for that.
 *
 * <p>
 * An observed failure of a node, a cluster or an index is never deferred, and neither is an alert that is already open.
 * A deferred alert fires when the start ends, unless its problem has ended by then. The starting process itself pages
 * if it does not finish. Longer timers are no alternative: they would delay every page, and a slower host would still
 * exceed them.
 */
final class StartRules {
    private static final String REPORTED_AT = "start/reported";
    private static final String OVERDUE = "start/overdue";

    /** These alerts are evaluated at each tick and page after a delay, which begins when the start ends. */
    private static final Set<String> TIMED = Set.of("*/blind", "*/health", "*/verdicts");

    /** These alerts say that Evenkeel lacks information. The page about an overdue start already says that. */
    private static final Set<AlertName> ABOUT_EVENKEEL =
            Set.of(AlertName.VANTAGE_SILENT, AlertName.VANTAGE_UNRELIABLE, AlertName.NODE_UNKNOWN);

    /** These alerts may have another cause than the start, so they are deferred only until the start is overdue. */
    private static final Set<AlertName> ABOUT_PROTECTION =
            Set.of(AlertName.STANDBY_BEHIND, AlertName.COMPARISON_FAILING, AlertName.FAILOVER_NOT_READY,
                    AlertName.ROUTE53_DECIDES, AlertName.FACTS_MISSING, AlertName.REGISTRY_DOWN);

    private final AlertStep step;
    private final AlertState state;

    StartRules(AlertStep step) {
        this.step = step;
        this.state = step.state();
    }

    /** @param report a report for which {@link StartProblems#isProgress} is true. It has no alert of its own */
    void on(ProblemReported report) {
        if (report.status() == Alert.Status.RESOLVED) {
            end();
            return;
        }
        state.begun().put(REPORTED_AT, step.now());
        if (StartProblems.isOverdue(report)) {
            state.begun().put(OVERDUE, step.now());
        } else {
            state.begun().remove(OVERDUE);
        }
    }

    /** Ends a start whose process has stopped reporting, and fires the alerts that are no longer deferred. */
    void onTick() {
        var reportedAt = state.begun().get(REPORTED_AT);
        if (reportedAt != null && step.hasLasted(reportedAt, StartProblems.VALID_FOR)) {
            end();
        }
        state.deferred().values().forEach(deferred -> step.report(Problem.of(deferred.alert())));
    }

    private void end() {
        state.begun().remove(REPORTED_AT);
        state.begun().remove(OVERDUE);
        TIMED.stream().filter(subject -> !state.open().contains(subject)).sorted().forEach(subject -> {
            state.begun().remove(subject);
            state.deferred().remove(subject);
        });
    }

    /** Stores the problem for later and returns true, if a start explains it. */
    boolean defer(Problem problem) {
        if (!state.begun().contains(REPORTED_AT) || state.open().contains(problem.subject()) || !explains(problem)) {
            state.deferred().remove(problem.subject());
            return false;
        }
        var known = state.deferred().get(problem.subject());
        if (known == null || !known.says(problem)) {
            state.deferred().put(problem.subject(), OpenAlert.opened(problem, step.now()));
        }
        return true;
    }

    private boolean explains(Problem problem) {
        var name = AlertName.ofLabel(Objects.requireNonNull(problem.labels().get(Labels.NAME)));
        return TIMED.contains(problem.subject()) || ABOUT_EVENKEEL.contains(name)
                || (ABOUT_PROTECTION.contains(name) && !state.begun().contains(OVERDUE))
                || (name == AlertName.CLUSTER_UNKNOWN && lacksOnlyResults(state.clusters().get(problem.subject())));
    }

    /** Returns whether the cluster is UNKNOWN although no probe has found anything wrong with the cluster itself. */
    private static boolean lacksOnlyResults(@Nullable KnownCluster cluster) {
        return cluster != null && !cluster.from().isLost()
                && (cluster.cause() == ClusterCause.NONE || cluster.cause() == ClusterCause.OBSERVERS);
    }
}
