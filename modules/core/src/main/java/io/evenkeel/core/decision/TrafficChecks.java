package io.evenkeel.core.decision;

import io.evenkeel.core.action.Command;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.decision.event.OperationStep;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.event.TrafficMove;
import io.evenkeel.core.decision.operation.Operation.Switch;
import io.evenkeel.core.decision.operation.OperationCause;
import io.evenkeel.core.decision.operation.StepProgress;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.state.ClusterSituation;
import io.evenkeel.core.decision.state.KnownTraffic;
import io.evenkeel.core.decision.state.ServiceSituation;
import io.evenkeel.core.facts.TrafficCheck;
import io.evenkeel.core.health.IncidentId;
import io.evenkeel.core.health.event.ClusterState;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Compares where the traffic should go with where it actually goes. A switch ends when clients have followed it. If
 * traffic is moved outside Evenkeel, the state of the service adopts that move. This class never changes Route 53.
 */
final class TrafficChecks {

    private final DecisionStep step;
    private final SwitchRules switches;

    TrafficChecks(DecisionStep step) {
        this.step = step;
        this.switches = new SwitchRules(step);
    }

    void on(TrafficCheck check) {
        step.state().put(new KnownTraffic(check, step.now()));
        step.policy().service(check.service().value()).ifPresent(service -> on(check, service));
    }

    private void on(TrafficCheck check, Service service) {
        var known = step.state().services().get(service.id().value());
        if (known == null) {
            side(check, service, null).ifPresent(side -> new ServiceRules(step).introduce(service, side));
        } else if (!known.status().isSwitching() && step.now().minus(check.age()).isAfter(known.status().since())) {
            // Checks during a switch are ignored, because the switch reads Route 53 itself. So are checks from before
            // the last traffic move, which are outdated.
            compare(check, service, known);
        }
    }

    /** Returns the cluster that Route 53 points to, or empty if the check does not show it. */
    private Optional<ClusterId> side(TrafficCheck check, Service service, @Nullable ServiceStatus status) {
        var rules = MetricRules.of(service, check.metric(), check.name(), step.now().minus(check.age()));
        if (rules.isPresent()) {
            return rules.get().side(status);
        }
        for (var cluster : List.of(service.primary(), service.standby())) {
            if (cluster.value().equals(check.record())) {
                return Optional.of(cluster);
            }
        }
        return Optional.empty();
    }

    private void compare(TrafficCheck check, Service service, ServiceSituation known) {
        var active = known.status().active();
        var other = step.state().cluster(service.other(active));
        boolean works = other.state() == ClusterState.HEALTHY || other.state() == ClusterState.DEGRADED;
        if (!side(check, service, known.status()).equals(Optional.of(other.cluster()))) {
            confirm(check, active);
            reportIgnoredMetric(check, service, known);
        } else if (works || active.equals(service.primary())) {
            adopt(known.status(), other.cluster());
            confirm(check, other.cluster());
        } else {
            reportChangedBack(known, other);
        }
    }

    private void confirm(TrafficCheck check, ClusterId active) {
        if (Objects.equals(check.name(), active.value()) && check.searchable()) {
            switches.complete(check.service(), "new connections reach " + active);
        }
    }

    private void adopt(ServiceStatus status, ClusterId to) {
        switches.forget(status.service(), "somebody has moved traffic to " + to);
        String incident = new IncidentId(status.service().value(), step.now()).toString();
        var command = new Command.FailOver(status.service(), status.active(), to, status.version());
        switches.awaitClients(external(incident, command), new TrafficMove(step.now(), false),
                "Route 53 leads to " + to);
    }

    /**
     * Reports that Route 53 was changed back to a failed cluster. Evenkeel never reverts an operator's change in Route
     * 53, even if the change is wrong.
     */
    private void reportChangedBack(ServiceSituation known, ClusterSituation failed) {
        var status = known.status();
        var command = new Command.FailOver(status.service(), failed.cluster(), status.active(), status.version());
        var move = switches.of(status.service()).orElseGet(() -> external(incident(known), command));
        if (move.step() != OperationStep.CHANGED_BACK) {
            var next = move.with(move.progress().at(OperationStep.CHANGED_BACK, step.now()).overdue());
            step.state().put(next);
            step.report(next, OperationProgress.Status.OVERDUE,
                    next.step().text() + " to " + failed.cluster() + ", which is " + failed.state()
                            + ". Evenkeel does not change it again: move traffic to " + status.active() + " by hand");
        }
    }

    /**
     * Reports that DNS points to the primary although the standby is active. This is not adopted as a failback:
     * Evenkeel would then publish the metric value 1, which selects the primary, so one wrong response from a resolver
     * could undo a failover.
     */
    private void reportIgnoredMetric(TrafficCheck check, Service service, ServiceSituation known) {
        var status = known.status();
        var metric = service.metric();
        if (metric != null && status.active().equals(service.standby())
                && Objects.equals(check.name(), service.primary().value()) && switches.of(service.id()).isEmpty()
                && step.now().isAfter(status.since().plus(metric.followedWithin()))) {
            var move = external(incident(known),
                    new Command.FailOver(service.id(), service.primary(), service.standby(), status.version()));
            var next = move.with(move.progress().at(OperationStep.CHANGED_BACK, step.now()).overdue());
            step.state().put(next);
            step.report(next, OperationProgress.Status.OVERDUE,
                    "the DNS name leads to " + service.primary() + ", although " + service.standby()
                            + " is active. Check that the PRIMARY record follows the metric UsePrimary");
        }
    }

    /** Returns the last incident of the service, or a new id if it has had none since it was first seen. */
    private String incident(ServiceSituation known) {
        return Objects.requireNonNullElse(known.incident(),
                new IncidentId(known.status().service().value(), step.now()).toString());
    }

    private Switch external(String incident, Command.FailOver command) {
        return new Switch(command.service() + "#" + command.serviceVersion(),
                new OperationCause.Observed(incident, "somebody has changed Route 53"), command,
                StepProgress.start(OperationStep.AWAITING_CLIENTS, step.now(), step.now()), false, false);
    }
}
