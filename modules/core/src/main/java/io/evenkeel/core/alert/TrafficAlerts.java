package io.evenkeel.core.alert;

import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.IncidentId;
import io.evenkeel.core.facts.TrafficCheck;

/** The alerts about a failover that clients have not followed, and about one that would not work. */
final class TrafficAlerts {

    private final AlertStep step;

    TrafficAlerts(AlertStep step) {
        this.step = step;
    }

    /** @param decision about a failover that AWS has accepted */
    void on(Decision decision) {
        String subject = decision.subject() + "/progress";
        if (decision.verdict() == Decision.Verdict.DONE || decision.verdict() == Decision.Verdict.REFUSE) {
            step.resolve(subject, decision.reason());
        } else {
            step.report(new Problem(subject, new IncidentId(subject, step.now()).toString(),
                    decision.verdict() == Decision.Verdict.OVERDUE ? Severity.PAGE : Severity.WARN,
                    Labels.of(AlertName.FAILOVER_INCOMPLETE, Labels.SERVICE, decision.subject()),
                    AlertTexts.following(decision), step.now()));
        }
    }

    void on(TrafficCheck check) {
        String subject = check.service() + "/readiness";
        if (check.problems().isEmpty()) {
            step.resolve(subject, "A failover of " + check.service() + " is possible again");
        } else {
            step.report(new Problem(subject, new IncidentId(subject, step.now()).toString(), Severity.WARN,
                    Labels.of(AlertName.FAILOVER_NOT_READY, Labels.SERVICE, check.service().value()),
                    AlertTexts.notReady(check), step.now()));
        }
    }
}
