package io.evenkeel.core.decision;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.Readiness;
import io.evenkeel.core.decision.gate.GateContext;
import io.evenkeel.core.decision.gate.Gates;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.state.Fault;
import io.evenkeel.core.health.IncidentId;
import java.util.List;
import java.util.function.Predicate;

/** Evaluates the gates to compute the {@link Readiness} of a service. It requests no action. */
final class ReadinessRules {

    private ReadinessRules() {}

    static Readiness decide(DecisionStep step, Service service, ClusterId active) {
        var state = step.state();
        var cluster = state.cluster(active);
        var failed = AssumedFailure.of(cluster, step.now(), step.policy(), step.now());
        var fault = Fault.opened(IncidentId.of(failed).toString(), Action.FAIL_OVER, active, service.id().value(),
                step.now(), step.now(), failed.version());
        // A copy of the state is expensive, and changes the result only for a cluster that hangs.
        var assumed = AssumedFailure.hangs(cluster)
                ? AssumedFailure.beginIn(state, active, step.policy(), step.now())
                : state;
        var failover =
                new GateContext.Failover(assumed, step.policy(), fault, service, cluster.with(failed), step.now());
        var planned = new GateContext.ManualSwitch(state, step.policy(), service, active, step.now());
        // A failover waits for a gate that will pass soon, whereas a switch is refused immediately.
        return new Readiness(blocks(Gates.answers(failover), GateAnswer::blocks),
                blocks(Gates.answers(planned), answer -> !answer.isYes() && answer.gate() != GateName.INPUT_LAG));
    }

    private static List<Readiness.Block> blocks(List<GateAnswer> answers, Predicate<GateAnswer> isBlock) {
        return answers.stream()
                .filter(isBlock)
                .map(answer -> new Readiness.Block(answer.gate(), answer.detail()))
                .toList();
    }
}
