package io.evenkeel.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.data.Strictness;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.OperationStep;
import io.evenkeel.core.decision.gate.GateContext;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.whatif.DecisionSnapshot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The gates and steps that an operator reviews before confirming a switch or an approval.
 *
 * @param version a fingerprint of the situation that the operator has reviewed. It changes with the result of any gate,
 *     but not with the numbers in a gate's explanation
 * @param allowed whether the command can be issued now
 * @param forceable the gates that an operator may bypass
 * @param risks what is at risk if the operator bypasses a gate, by the label of each forceable gate
 * @param losses what an approved failover would lose, by the newest readings; empty for other commands
 * @param checks what the operator must check before approving, because Evenkeel cannot
 */
public record Preview(String version, boolean allowed, List<GateAnswer> gates, List<GateName> forceable,
        Map<String, String> risks, List<String> steps, List<String> warnings, List<String> losses,
        List<String> checks) {

    public static Preview ofSwitch(OperationDraft draft) {
        var plan = draft.plan();
        var situation = new ArrayList<Object>(List.of(plan.start().subject(), plan.start().forced(), plan.steps()));
        if (plan.context() instanceof GateContext.ManualSwitch move) {
            situation.add(move.to());
            // Include the state versions of both clusters and the holds in the fingerprint. A forced gate always
            // passes, so its result would not reveal that they have changed.
            situation.add(move.state().cluster(move.from()).version());
            situation.add(move.state().cluster(move.to()).version());
            situation.add(move.overrides().holding(move.subjects()));
        }
        var risks = new TreeMap<String, String>();
        plan.gates()
                .forEach(
                        each -> plan.describeRisk(each.gate()).ifPresent(risk -> risks.put(each.gate().label(), risk)));
        return new Preview(version(situation, plan.gates()), plan.blocking().isEmpty(), plan.gates(),
                plan.gates().stream().map(GateAnswer::gate).filter(plan::canForce).toList(), risks,
                plan.steps().stream().map(OperationStep::text).toList(), plan.warnings(), List.of(), List.of());
    }

    /** Returns the preview of an approval, given the latest decision about the action and the present state. */
    public static Preview ofApproval(ActionVerdict decision, DecisionSnapshot present) {
        boolean blocked = decision.decidedBy().isPresent();
        var situation = Arrays.<Object>asList(decision.incident(), decision.subject(), decision.transitionVersion(),
                decision.verdict());
        var losses = new ArrayList<String>();
        var checks = new ArrayList<String>();
        var warnings =
                new ArrayList<>(blocked ? List.of() : List.of("Nothing waits for approval: " + decision.reason()));
        present.obstacles().forEach(why -> warnings.add("Evenkeel cannot act now: " + why));
        present.policies()
                .decision()
                .service(decision.subject())
                .filter(_ -> blocked && decision.action() == Action.FAIL_OVER)
                .ifPresent(service -> {
                    var from = present.state().activeOrPrimary(service);
                    var to = service.other(from);
                    boolean hasFailed = present.state().cluster(from).state() == ClusterState.FAILED;
                    losses.addAll(present.state()
                            .comparisons()
                            .about(service, to, present.asOf())
                            .describeLoss(hasFailed ? Strictness.LEAVE_FAILED : Strictness.LEAVE_WORKING));
                    present.risks(service).forEach(alert -> warnings.add(alert.title()));
                    checks.add(describeCheck(from, to, hasFailed));
                });
        return new Preview(version(situation, decision.gates()), blocked, decision.gates(), List.of(), Map.of(),
                List.of(), warnings, losses, checks);
    }

    private static String describeCheck(ClusterId from, ClusterId to, boolean hasFailed) {
        return "Do your applications still reach " + from + "? " + (hasFailed
                ? "On one of their hosts, request its URL with curl. If Elasticsearch responds, do not approve: "
                        + "it may still accept writes that " + to + " does not have"
                : "It has not failed completely, so it may still accept writes that " + to + " does not have");
    }

    private static String version(List<Object> situation, List<GateAnswer> gates) {
        var answers = gates.stream().map(gate -> gate.gate() + "=" + gate.answer()).toList();
        return UUID.nameUUIDFromBytes((situation + " " + answers).getBytes(UTF_8)).toString();
    }
}
