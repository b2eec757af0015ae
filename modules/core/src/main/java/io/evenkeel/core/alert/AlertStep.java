package io.evenkeel.core.alert;

import io.evenkeel.core.alert.Alert.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The context for processing one input: the state, the policy, the time, and the alerts produced so far. */
final class AlertStep {

    private static final Duration RESTARTED_WITHIN = Duration.ofMinutes(2);

    /**
     * How long {@link #pageUnlessExplained} delays a page, so that a cluster failure can explain the problem first. The
     * HEALTH application detects that a whole cluster is down up to 15 s after it detects the first failed node.
     */
    private static final Duration EXPLAINED_WITHIN = Duration.ofSeconds(20);

    private final AlertState state;
    private final AlertPolicy policy;
    private final Instant now;
    private final List<Alert> alerts = new ArrayList<>();

    AlertStep(AlertState state, AlertPolicy policy, Instant now) {
        this.state = state;
        this.policy = policy;
        this.now = now;
    }

    AlertState state() {
        return state;
    }

    AlertPolicy policy() {
        return policy;
    }

    Instant now() {
        return now;
    }

    /** Returns whether a problem has lasted longer than a restart takes. Shorter problems warn and do not page. */
    boolean outlastsRestart(Instant since) {
        return hasLasted(since, RESTARTED_WITHIN);
    }

    /**
     * Returns whether a problem has lasted for {@code time}. Periods in which the pipeline was not running do not
     * count, because the problem may have ended unnoticed.
     */
    boolean hasLasted(Instant since, Duration time) {
        return !now.isBefore(state.clock().gaps().after(since, time));
    }

    /**
     * Returns INFO until a broader cause, such as the failure of the whole cluster, would have been detected, and PAGE
     * after that. The first page should name the broadest cause.
     */
    Severity pageUnlessExplained(Instant since) {
        return hasLasted(since, EXPLAINED_WITHIN) ? Severity.PAGE : Severity.INFO;
    }

    List<Alert> alerts() {
        return List.copyOf(alerts);
    }

    /** Opens the alert of the subject, or publishes a new version if its content has changed. */
    void report(Problem found) {
        if (new StartRules(this).defer(found)) {
            return;
        }
        var problem = new DrillAlerts(this).mark(found);
        var open = state.open().get(problem.subject());
        if (open == null || !open.says(problem)) {
            var next = open == null ? OpenAlert.opened(problem, now) : open.changed(problem, now);
            state.open().put(problem.subject(), next);
            alerts.add(next.alert());
        }
    }

    /** Resolves the open alert of the subject. Does nothing if the subject has no open alert. */
    void resolve(String subject, String line) {
        state.deferred().remove(subject);
        var open = state.open().get(subject);
        if (open != null) {
            resolve(subject, open.alert().title(), line);
        }
    }

    /** Resolves the open alert under a new title, because its old title would state the opposite of the present. */
    void resolve(String subject, String title, String line) {
        state.deferred().remove(subject);
        var open = state.open().get(subject);
        if (open != null) {
            state.open().remove(subject);
            alerts.add(open.resolved(title, line, now));
        }
    }
}
