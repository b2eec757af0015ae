package io.evenkeel.core.decision;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.Decision.Verdict;
import io.evenkeel.core.decision.event.FailoverTransition;
import io.evenkeel.core.decision.event.FailoverTransition.State;
import io.evenkeel.core.decision.event.Incidents;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.state.KnownTraffic;
import io.evenkeel.core.decision.state.ServiceSituation;
import io.evenkeel.core.decision.state.ServiceSituation.Progress;
import io.evenkeel.core.facts.TrafficCheck;
import io.evenkeel.core.health.event.ClusterState;
import java.time.Duration;
import java.time.Instant;

/**
 * Compares where traffic should go with where it goes. A failover ends when clients reach the standby. If somebody
 * moves traffic, the state of the service follows. Nothing here leads to an action.
 */
final class TrafficRules {

    /** Route 53 needs up to 60 s, and resolvers keep the old answer for its TTL. */
    private static final Duration REACHED_WITHIN = Duration.ofMinutes(5);

    private final DecisionStep step;

    TrafficRules(DecisionStep step) {
        this.step = step;
    }

    /** A service starts on its primary when it is new, and when the configuration gives it other clusters. */
    void introduceServices() {
        for (var service : step.policy().services()) {
            var known = step.state().services().get(service.id().value());
            if (known == null) {
                start(service, 0, "first seen");
            } else if (!fits(known.status(), service)) {
                String reason = "the configuration names other clusters";
                if (known.progress() != Progress.NONE) {
                    report(known, Progress.REACHED, reason);
                }
                start(service, known.status().version(), reason);
            }
        }
    }

    private static boolean fits(ServiceStatus status, Service service) {
        return status.state() == State.ON_PRIMARY
                ? status.active().equals(service.primary())
                : service.uses(status.active());
    }

    private void start(Service service, long previousVersion, String reason) {
        step.move(new FailoverTransition(service.id(), service.primary(), State.ON_PRIMARY, step.now(),
                step.nextVersion(previousVersion), previousVersion, "", reason), Instant.EPOCH);
    }

    void onCheck(TrafficCheck check) {
        step.state().put(new KnownTraffic(check, step.now()));
        var situation = step.state().services().get(check.service().value());
        var known =
                step.policy().services().stream().filter(service -> service.id().equals(check.service())).findFirst();
        // What was read before the newest move says nothing about it.
        if (situation != null && known.isPresent()
                && step.now().minus(check.age()).isAfter(situation.status().since())) {
            compare(check, known.get(), situation);
        }
    }

    private void compare(TrafficCheck check, Service service, ServiceSituation situation) {
        boolean atPrimary = check.record().equals(service.primary().value());
        boolean atStandby = check.record().equals(service.standby().value());
        switch (situation.status().state()) {
            case ON_PRIMARY -> {
                if (atStandby) {
                    move(situation, State.FAILED_OVER, service.standby(), "Route 53 leads to " + service.standby());
                }
            }
            case FAILED_OVER -> {
                if (atPrimary) {
                    onChangedBack(service, situation);
                } else if (check.name().equals(service.standby().value()) && check.searchable()) {
                    report(situation, Progress.REACHED, "clients reach " + service.standby());
                }
            }
            case FAILING_OVER -> {
                // The request reads Route 53 itself.
            }
        }
    }

    private void onChangedBack(Service service, ServiceSituation situation) {
        var primary = step.state().cluster(service.primary());
        if (primary.state() == ClusterState.HEALTHY || primary.state() == ClusterState.DEGRADED) {
            report(situation, Progress.REACHED, "somebody has moved traffic back to " + service.primary());
            move(situation, State.ON_PRIMARY, service.primary(), "traffic is back on " + service.primary());
        } else {
            report(situation, Progress.CHANGED_BACK,
                    "somebody has changed Route 53 back to " + service.primary() + ", which is " + primary.state()
                            + ". Evenkeel does not change it again: move traffic to " + service.standby() + " by hand");
        }
    }

    private void move(ServiceSituation from, State to, ClusterId active, String reason) {
        var status = from.status();
        step.move(
                new FailoverTransition(status.service(), active, to, step.now(), step.nextVersion(status.version()),
                        status.version(), Incidents.of(status.service().value(), step.now()), reason),
                from.lastFailoverAt());
    }

    /** Follows failovers until clients reach the standby. */
    void follow() {
        for (var situation : step.state().services().values()) {
            var status = situation.status();
            if (status.state() == State.FAILED_OVER && situation.progress() == Progress.NONE) {
                report(situation, Progress.WAITING,
                        "AWS has accepted the change, clients follow to " + status.active());
            } else if (situation.progress() == Progress.WAITING && isLate(status.since())) {
                var traffic = step.state().traffic().get(status.service().value());
                report(situation, Progress.LATE,
                        "clients do not reach " + status.active() + " after " + REACHED_WITHIN.toMinutes() + " min: "
                                + (traffic == null
                                        ? "there is no DNS result for the service"
                                        : whyLate(traffic.check(), status.active())));
            }
        }
    }

    private static String whyLate(TrafficCheck check, ClusterId active) {
        return !check.problems().isEmpty()
                ? String.join("; ", check.problems())
                : check.name().equals(active.value())
                        ? "searches there fail"
                        : "the name still leads to the other cluster. Check its TTL and the resolver";
    }

    private boolean isLate(Instant since) {
        return !step.now().isBefore(since.plus(REACHED_WITHIN));
    }

    private void report(ServiceSituation situation, Progress next, String reason) {
        if (situation.progress() != next) {
            step.state().put(situation.at(next));
            step.publish(situation.incident(), situation.status().service().value(), Decision.Action.FAIL_OVER,
                    switch (next) {
                        case NONE, WAITING -> Verdict.IN_PROGRESS;
                        case LATE, CHANGED_BACK -> Verdict.OVERDUE;
                        case REACHED -> Verdict.DONE;
                    }, reason);
        }
    }
}
