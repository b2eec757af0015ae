package io.evenkeel.core.decision;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.ActionOutcome.Status;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.GateAnswer.Answer;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.decision.operation.Operation;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.policy.FailoverPolicy;
import io.evenkeel.core.decision.state.Fault;
import io.evenkeel.core.decision.state.NodeSituation;
import io.evenkeel.core.health.IncidentId;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.NodeTransition;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Opens and closes faults in response to node and cluster transitions, and schedules the retry of failed operations.
 * Repeated and late transitions are recognized by their version and ignored.
 */
final class Faults {

    private final DecisionStep step;

    Faults(DecisionStep step) {
        this.step = step;
    }

    void onNode(NodeTransition transition) {
        var id = transition.node();
        var cluster = step.state().cluster(id.cluster());
        var known = cluster.nodes().get(id.name());
        if (known != null && known.version() >= transition.version()) {
            return;
        }
        var next = cluster.with(transition);
        step.state().put(next);
        var node = Objects.requireNonNull(next.nodes().get(id.name()));
        if (known == null || known.bad() != node.bad() || known.expected() != node.expected()) {
            new Freezes(step).check(next, node.target().zone());
        }
        var open = open(Action.REPLACE_INSTANCE, id.name()).stream()
                .filter(fault -> fault.cluster().equals(id.cluster()))
                .toList();
        if (known != null && (known.growsWorseBy(transition) || becomesReplaceable(known, transition))) {
            for (var fault : open) {
                if (fault.judgement().verdict() != Verdict.ACT) {
                    step.state().put(fault.worsened(transition.at()));
                }
            }
        }
        switch (transition.to()) {
            case DOWN -> {
                if (open.isEmpty()) {
                    step.state()
                            .put(Fault.opened(IncidentId.of(transition).toString(), Action.REPLACE_INSTANCE,
                                    id.cluster(), id.name(), transition.at(), node.firstFailureAt(),
                                    transition.version()));
                }
            }
            case UP, JOINING, DRAINING, RETIRED -> {
                open.forEach(fault -> close(fault, "the node is " + transition.to()));
                new Freezes(step).leave(id);
            }
            case SUSPECT, RECOVERING, FLAPPING, UNKNOWN, UNREACHABLE -> {
                // The fault stays open: the evidence gate defers until the node is DOWN again or recovers.
            }
        }
    }

    /** Failures from before a node had an Auto Scaling group may be those of another host, so they do not count. */
    private static boolean becomesReplaceable(NodeSituation known, NodeTransition transition) {
        return known.target().autoScalingGroup() == null && transition.target().autoScalingGroup() != null;
    }

    void onCluster(ClusterTransition transition) {
        var cluster = step.state().cluster(transition.cluster());
        if (cluster.version() >= transition.version()) {
            return;
        }
        step.state().put(cluster.with(transition));
        var using = step.policy().services().stream().filter(service -> service.uses(transition.cluster())).toList();
        switch (transition.to()) {
            case FAILED, OVERLOADED, QUORUM_LOST -> {
                using.forEach(service -> openFailover(service, transition, transition.firstFailureAt()));
                if (using.isEmpty()) {
                    refuseWithoutService(transition);
                }
            }
            case HEALTHY, DEGRADED -> {
                var leaving = using.stream()
                        .filter(service -> step.policy().failover(service).leavesAt(transition.searches()))
                        .toList();
                closeFailovers(transition, leaving);
                leaving.forEach(service -> openFailover(service, transition, transition.at()));
            }
            case RETIRED -> {
                closeFailovers(transition, List.of());
                new FactProblems(step).retired(transition.cluster());
            }
            case UNKNOWN -> {
                // The fault stays open: the evidence gate defers.
            }
        }
    }

    private void closeFailovers(ClusterTransition transition, List<Service> except) {
        for (var fault : step.state().faults().values()) {
            boolean staysOpen = except.stream().anyMatch(service -> service.id().value().equals(fault.name()));
            if (fault.action() == Action.FAIL_OVER && fault.cluster().equals(transition.cluster()) && !staysOpen) {
                close(fault, "the cluster is " + transition.to());
            }
        }
    }

    private void openFailover(Service service, ClusterTransition transition, Instant since) {
        var open = step.state().failover(service.id(), transition.cluster()).orElse(null);
        if (open == null) {
            step.state()
                    .put(Fault.opened(IncidentId.of(transition).toString(), Action.FAIL_OVER, transition.cluster(),
                            service.id().value(), transition.at(), since, transition.version()));
        } else if (restartsDelay(transition.from(), step.policy().failover(service))
                && open.judgement().verdict() != Verdict.ACT && open.firstFailureAt().isBefore(since)) {
            step.state().put(open.worsened(since));
        }
        if (transition.to() == ClusterState.OVERLOADED && !transition.isUpdate()) {
            // Publish the verdict again, because the alert about an overload ignores any earlier one.
            var fault = step.state().failover(service.id(), transition.cluster()).orElseThrow();
            if (fault.judgement().verdict() != Verdict.ACT) {
                step.state().put(fault.undecided());
            }
        }
    }

    /**
     * Returns whether the failover delay restarts when the cluster leaves this state. Time in a state that triggers no
     * failover does not count, because an operator may be restarting the cluster to fix that state.
     */
    private static boolean restartsDelay(ClusterState before, FailoverPolicy policy) {
        return switch (before) {
            case QUORUM_LOST, UNKNOWN -> !policy.onQuorumLost();
            case OVERLOADED -> !policy.onOverload();
            case HEALTHY, DEGRADED, FAILED, RETIRED -> false;
        };
    }

    private void refuseWithoutService(ClusterTransition transition) {
        var gate = new GateAnswer(GateName.SERVICE, Answer.NO, "no service uses cluster " + transition.cluster());
        step.publish(new ActionVerdict(IncidentId.of(transition).toString(), transition.cluster().value(),
                Action.FAIL_OVER, Verdict.REFUSE, gate.detail(), List.of(gate), step.now(), transition.version(),
                step.policy().revision()));
    }

    /** Handles an action request that had no known effect. The gates evaluate its fault again after a pause. */
    void retry(Operation operation, ActionOutcome outcome) {
        var status = outcome.status();
        if (status == Status.REFUSED || status == Status.POSTPONED) {
            step.state().recentActions().remove(operation.id());
        }
        var fault = answeredBy(operation).orElse(null);
        if (fault == null) {
            return;
        }
        step.state().put(switch (status) {
            case REFUSED -> fault.refused(step.now(), outcome.detail());
            case POSTPONED, UNKNOWN_EFFECT -> fault.postponed(step.now(), outcome.detail());
            case FAILED -> fault.failed(step.now().plus(DecisionPolicy.RETRY_AFTER));
            case STARTED, SUCCEEDED, ALREADY_DONE -> throw new IllegalArgumentException("no failure: " + outcome);
        });
    }

    /** Handles an abandoned operation. The gates evaluate the fault again immediately. */
    void retry(Operation operation) {
        answeredBy(operation).ifPresent(fault -> step.state().put(fault.retried(step.now())));
    }

    private Optional<Fault> answeredBy(Operation operation) {
        return step.state().faults().values().stream().filter(fault -> operation.answers(fault.key())).findFirst();
    }

    private List<Fault> open(Action action, String name) {
        return step.state()
                .faults()
                .values()
                .stream()
                .filter(fault -> fault.action() == action && fault.name().equals(name))
                .toList();
    }

    private void close(Fault fault, String reason) {
        step.state().faults().remove(fault.key());
        step.publish(new ActionVerdict(fault.incident(), fault.subject(), fault.action(), Verdict.CLOSED, reason,
                List.of(), step.now(), fault.version(), step.policy().revision()));
    }
}
