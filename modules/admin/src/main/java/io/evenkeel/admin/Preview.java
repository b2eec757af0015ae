package io.evenkeel.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.OperationStep;
import io.evenkeel.core.decision.gate.GateContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/**
 * What a person sees before an order starts something.
 *
 * @param version differs once the situation has changed, but not when only the numbers of a gate have
 * @param allowed whether the order can be given now
 * @param forceable the gates that a person may override
 */
public record Preview(String version, boolean allowed, List<GateAnswer> gates, List<GateName> forceable,
        List<String> steps, List<String> warnings) {

    public static Preview ofSwitch(OrderDraft draft) {
        var plan = draft.plan();
        var situation = new ArrayList<Object>(List.of(plan.start().subject(), plan.start().forced(), plan.steps()));
        if (plan.context() instanceof GateContext.OrderedSwitch move) {
            situation.add(move.to());
            // A forced gate passes whatever it finds, so its answer would hide these changes.
            situation.add(move.state().cluster(move.from()).version());
            situation.add(move.state().cluster(move.to()).version());
            situation.add(move.orders().holding(move.subjects()));
        }
        return new Preview(version(situation, plan.gates()), plan.blocking().isEmpty(), plan.gates(),
                plan.gates().stream().map(GateAnswer::gate).filter(plan::canForce).toList(),
                plan.steps().stream().map(OperationStep::text).toList(), plan.warnings());
    }

    /** @param decision the newest one about the action */
    public static Preview ofApproval(ActionVerdict decision) {
        boolean blocked = decision.decidedBy().isPresent();
        var situation = Arrays.<Object>asList(decision.incident(), decision.subject(), decision.transitionVersion(),
                decision.verdict());
        return new Preview(version(situation, decision.gates()), blocked, decision.gates(), List.of(), List.of(),
                blocked ? List.of() : List.of("Nothing waits for approval: " + decision.reason()));
    }

    private static String version(List<Object> situation, List<GateAnswer> gates) {
        var answers = gates.stream().map(gate -> gate.gate() + "=" + gate.answer()).toList();
        return UUID.nameUUIDFromBytes((situation + " " + answers).getBytes(UTF_8)).toString();
    }
}
