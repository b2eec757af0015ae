package io.evenkeel.core.decision;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.OperationStep;
import io.evenkeel.core.decision.event.Steering;
import io.evenkeel.core.decision.event.Steering.Mode;
import io.evenkeel.core.decision.gate.GateContext;
import io.evenkeel.core.decision.gate.Gates;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.state.ClusterSituation;
import io.evenkeel.core.decision.state.Fault;
import io.evenkeel.core.health.event.ClusterState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides, for each service with a metric, whether Evenkeel controls the traffic or leaves that to Route 53's own
 * checks. The first matching line wins:
 *
 * <pre>
 * MOVING   a switch is in the step MOVING_TRAFFIC
 * DRY_RUN  failovers of the service are not armed
 * ACTIVE   the service runs on its standby, or has no route53Checks
 * PINNED   a hold or a pending approval stops its failover
 * BLIND    Evenkeel cannot assess the primary, or cannot fail over although no gate objects to the failover itself
 * ACTIVE   otherwise, even while another gate blocks
 * </pre>
 */
final class SteeringRules {
    /**
     * If the HEALTH application lags by more than this, Evenkeel cannot assess the cluster and leaves the traffic to
     * Route 53's own checks. This is longer than another process needs to take over HEALTH.
     */
    private static final Duration MAX_HEALTH_LAG = Duration.ofSeconds(30);
    /**
     * The gates that block because Evenkeel cannot trust its own view. If only these block, a failover may still be
     * right, so Route 53's own checks decide.
     */
    private static final List<GateName> EVIDENCE_GATES = List.of(GateName.WITNESS, GateName.INPUT_LAG);

    private final DecisionStep step;

    SteeringRules(DecisionStep step) {
        this.step = step;
    }

    void update() {
        for (var service : step.policy().services()) {
            var known = step.state().services().get(service.id().value());
            if (known != null) {
                var steering = service.metric() == null ? Steering.ACTIVE : steering(service, known.status().active());
                if (!steering.equals(known.status().steering())) {
                    step.state().put(known.with(steering));
                }
            }
        }
    }

    private Steering steering(Service service, ClusterId active) {
        var move = new GateContext.ManualSwitch(step.state(), step.policy(), service, active, step.now());
        var current = new SwitchRules(step).of(service.id()).orElse(null);
        if (current != null && current.step() == OperationStep.MOVING_TRAFFIC) {
            return unlessSilent(Mode.MOVING, service);
        }
        if (!Gates.isArmed(move)) {
            return new Steering(Mode.DRY_RUN, service.hasRoute53Checks(),
                    service.hasRoute53Checks() ? "Evenkeel is in dry run" : null);
        }
        if (active.equals(service.standby()) || !service.hasRoute53Checks()) {
            return unlessSilent(Mode.ACTIVE, service);
        }
        var blocks = blocks(service);
        if (Gates.isStopped(move) || blocks.contains(GateName.APPROVAL)) {
            return unlessSilent(Mode.PINNED, service);
        }
        var blindness = blindness(service, blocks);
        if (blindness.isPresent()) {
            return new Steering(Mode.BLIND, true, blindness.get());
        }
        return unlessSilent(Mode.ACTIVE, service);
    }

    private @Nullable Fault fault(Service service) {
        return step.state().failover(service.id(), service.primary()).orElse(null);
    }

    private List<GateName> blocks(Service service) {
        var fault = fault(service);
        return fault == null ? List.of() : fault.judgement().blocks().stream().map(Fault.Block::gate).toList();
    }

    private Optional<String> blindness(Service service, List<GateName> blocks) {
        var primary = step.state().cluster(service.primary());
        var standby = step.state().cluster(service.standby());
        var isolations = step.state().isolations();
        if (isolations.contains(primary.cluster().value()) || isolations.contains(standby.cluster().value())) {
            return Optional.of("a rule of Evenkeel has failed");
        }
        if (!isJudged(primary)) {
            return Optional.of("Evenkeel cannot judge " + primary.cluster());
        }
        if (primary.state() == ClusterState.FAILED && !isJudged(standby)) {
            return Optional.of(primary.cluster() + " has failed, and Evenkeel cannot judge " + standby.cluster());
        }
        if (!blocks.isEmpty() && EVIDENCE_GATES.containsAll(blocks)) {
            return Optional.of(blocks.contains(GateName.WITNESS)
                    ? "Evenkeel cannot distinguish a dead " + primary.cluster() + " from a cut link"
                    : primary.cluster() + " has failed, and Evenkeel is too far behind to act");
        }
        var fault = fault(service);
        if (fault != null && (fault.requests().failed() > 0 || fault.requests().delay() != null)) {
            return Optional.of("the failover has not worked");
        }
        return Optional.empty();
    }

    private boolean isJudged(ClusterSituation cluster) {
        if (cluster.state() == ClusterState.UNKNOWN || cluster.state() == ClusterState.RETIRED) {
            return false;
        }
        var upTo = step.state().watermarks().of(cluster.cluster());
        return upTo.isPresent() && upTo.get().plus(MAX_HEALTH_LAG).isAfter(step.now());
    }

    /**
     * Returns the steering for this mode, marked as decided by Route 53 if the CloudWatch metric has no current value.
     * Route 53 acts on the values that have arrived, not on those that Evenkeel intends to publish.
     */
    private Steering unlessSilent(Mode mode, Service service) {
        if (service.hasRoute53Checks() && isSilent(service)) {
            return new Steering(mode, true, "the metric UsePrimary has no current value");
        }
        return new Steering(mode, false, null);
    }

    private boolean isSilent(Service service) {
        var traffic = step.state().traffic().get(service.id().value());
        if (traffic == null) {
            return true;
        }
        var rules = MetricRules.of(service, traffic.check().metric(), null, traffic.at().minus(traffic.check().age()));
        return rules.isEmpty() || rules.get().isSilent();
    }
}
