package io.evenkeel.core.decision;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.OperationStep;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.gate.GateContext;
import io.evenkeel.core.decision.gate.Gates;
import io.evenkeel.core.decision.gate.UnblockGates;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.facts.CopiedIndices;
import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.core.operator.Instruction;
import io.evenkeel.core.operator.OperatorCommand;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What an operator command would do now. The DECISION application and {@code --dry-run} both use this plan, so they
 * always agree.
 *
 * @param context null if the subject of the command is unknown
 * @param gates the result of each gate. A gate that the operator forces passes, and its detail says that it was forced
 * @param steps the steps of the operation; never empty
 * @param warnings what the operator should know beforehand, one sentence each
 */
public record OperationPlan(GateContext.@Nullable Manual context, Instruction.Start start, List<GateAnswer> gates,
        List<OperationStep> steps, List<String> warnings) {

    /** Computes the plan without changing the state. */
    public static OperationPlan of(DecisionState state, DecisionPolicy policy, OperatorCommand command,
            Instruction.Start start, Instant now) {
        var plan = start instanceof Instruction.Replace replace
                ? ofNode(state, policy, command.id(), replace, now)
                : ofService(state, policy, start, now);
        var gates = new ArrayList<GateAnswer>();
        for (var gate : plan.gates()) {
            boolean isForced = !gate.isYes() && start.forced().contains(gate.gate()) && plan.canForce(gate.gate());
            gates.add(isForced ? force(gate, command) : gate);
        }
        return new OperationPlan(plan.context(), start, List.copyOf(gates), plan.steps(), plan.warnings());
    }

    private static OperationPlan ofNode(DecisionState state, DecisionPolicy policy, String commandId,
            Instruction.Replace start, Instant now) {
        for (var cluster : state.clusters().values()) {
            for (var node : cluster.nodes().values()) {
                if (node.expected() && node.target().node().toString().equals(start.subject())
                        && node.target().incarnation().equals(start.instance())) {
                    return ofReplacement(new GateContext.ManualReplacement(state, policy, node, commandId, now), start);
                }
            }
        }
        return refused(start, GateName.INSTANCE, start.subject() + " is not expected to run on " + start.instance(),
                OperationStep.MARKING_UNHEALTHY);
    }

    private static OperationPlan ofService(DecisionState state, DecisionPolicy policy, Instruction.Start start,
            Instant now) {
        var service = policy.service(start.subject()).orElse(null);
        var known = state.services().get(start.subject());
        if (service != null && known == null) {
            return refused(start, GateName.SERVICE, Gates.whyActiveClusterIsUnknown(state, service.id()),
                    OperationStep.MOVING_TRAFFIC);
        }
        if (service == null || known == null) {
            return refused(start, GateName.SERVICE, "the policy in force has no service " + start.subject(),
                    OperationStep.MOVING_TRAFFIC);
        }
        if (!(start instanceof Instruction.Switch move)) {
            return ofUnblock(new GateContext.ManualSwitch(state, policy, service, known.status().active(), now), start,
                    known.status());
        }
        for (var to : List.of(service.primary(), service.standby())) {
            if (to.value().equals(move.to())) {
                return ofSwitch(new GateContext.ManualSwitch(state, policy, service, service.other(to), now), move);
            }
        }
        String why = service.id() + " has the clusters " + service.primary() + " and " + service.standby() + ", not '"
                + move.to() + "'";
        return refused(start, GateName.SERVICE, why, OperationStep.MOVING_TRAFFIC);
    }

    /** Returns whether an operator may force this gate. A hold on everything can never be forced. */
    public boolean canForce(GateName gate) {
        boolean isAllHeld = context != null && context.overrides()
                .holding(context.subjects())
                .stream()
                .anyMatch(OperatorOverride.Hold::coversEverything);
        return start.forceable().contains(gate) && !(gate == GateName.HOLD && isAllHeld);
    }

    /**
     * Returns one sentence that says what is at risk if an operator forces this gate. Every offer to force a gate must
     * include it. Empty if the gate cannot be forced.
     */
    public Optional<String> describeRisk(GateName gate) {
        if (!canForce(gate)) {
            return Optional.empty();
        }
        return Optional.of(switch (gate) {
            case CATCH_UP ->
                "Evenkeel then neither blocks writes nor waits for the copy, so the newest writes may be lost too.";
            case STANDBY -> "Searches and writes may then fail, because the new cluster may not work.";
            case FOLLOWER -> "Writes then fail, because follower indices reject them.";
            case WRITE_ATTEMPTS ->
                "The old cluster then accepts those writes, and they restore no fence. The active cluster lacks them, and replication stops until a rewind.";
            case HOLD -> "That may disrupt the work that the hold protects.";
            default ->
                "Evenkeel then acts on a state that may be outdated, so clients may reach a cluster that has failed.";
        });
    }

    /** Says how to let this gate pass without a loss. If there is such a way, offer it instead of forcing the gate. */
    public Optional<String> describeRepair(GateName gate) {
        return gate == GateName.CATCH_UP && context instanceof GateContext.ManualSwitch move
                ? move.describeRepair()
                : Optional.empty();
    }

    /** Returns the first gate that does not pass. */
    public Optional<GateAnswer> blocking() {
        return gates.stream().filter(gate -> !gate.isYes()).findFirst();
    }

    /** Returns the gates that the pre-flight check skips. */
    List<GateName> waived() {
        if (context instanceof GateContext.ManualReplacement node) {
            return node.isDead()
                    ? withForced(GateName.VOTING_CONFIGURATION, GateName.ALLOCATION)
                    : withForced(GateName.EVIDENCE, GateName.MEMBERSHIP, GateName.DISK_HEADROOM);
        }
        // If the switch skips the write block only because the old cluster is dead, keep the evidence gate: that
        // cluster must still be dead when Route 53 is called.
        if (context instanceof GateContext.ManualSwitch move && move.service().checksData()
                && !steps.contains(OperationStep.CATCHING_UP) && !start.forced().contains(GateName.CATCH_UP)) {
            return start.forced();
        }
        return withForced(GateName.EVIDENCE);
    }

    private List<GateName> withForced(GateName... unproven) {
        var waived = new ArrayList<>(List.of(unproven));
        waived.addAll(start.forced());
        return List.copyOf(waived);
    }

    private static OperationPlan refused(Instruction.Start start, GateName gate, String why, OperationStep step) {
        return new OperationPlan(null, start, List.of(GateAnswer.no(gate, why)), List.of(step), List.of());
    }

    private static OperationPlan ofReplacement(GateContext.ManualReplacement node, Instruction.Start start) {
        var steps = new ArrayList<>(List.of(OperationStep.MARKING_UNHEALTHY, OperationStep.TERMINATING,
                OperationStep.LAUNCHING, OperationStep.JOINING));
        if (node.drains()) {
            steps.addAll(0, List.of(OperationStep.EXCLUDING, OperationStep.DRAINING));
            steps.add(OperationStep.REMOVING_EXCLUSION);
        }
        return new OperationPlan(node, start, Gates.answers(node), steps, List.of());
    }

    private static OperationPlan ofUnblock(GateContext.ManualSwitch move, Instruction.Start start,
            ServiceStatus status) {
        return new OperationPlan(move, start, UnblockGates.answers(move, status), List.of(OperationStep.UNBLOCKING),
                List.of("Without the block, clients with old connections can write to " + move.to() + " again."));
    }

    private static OperationPlan ofSwitch(GateContext.ManualSwitch move, Instruction.Switch start) {
        var unblocked = whyNotBlocked(move, start);
        var steps = SwitchRules.steps(move, unblocked.isEmpty());
        String unblock = CommandLine.of(new Remedy.Unblock(move.service().id()));
        var warnings = new ArrayList<String>();
        if (unblocked.isPresent()) {
            warnings.add("Writes may be lost: nothing is blocked or awaited, because " + unblocked.get() + ".");
        }
        if (steps.contains(OperationStep.BLOCKING_WRITES)) {
            warnings.addAll(describeRetries(move));
            warnings.add("After the switch, " + move.from() + " rejects writes and replication until: " + unblock);
        }
        if (unblocked.isPresent() && !move.service().replicated().isEmpty()) {
            warnings.add("After the switch, Evenkeel fences " + move.from()
                    + ": its replicated indices reject writes until applications have left it. Logs are not blocked.");
        }
        var gates = Gates.answers(move);
        if (gates.stream().anyMatch(gate -> gate.gate() == GateName.CATCH_UP && !gate.isYes())) {
            move.describeRepair().ifPresent(warnings::add);
        }
        return new OperationPlan(move, start, gates, steps, warnings);
    }

    /** Names the entries whose writes the switch rejects for a moment, and those that it never blocks. */
    private static List<String> describeRetries(GateContext.ManualSwitch move) {
        var appendOnly = move.state()
                .comparisons()
                .replication(move.service(), move.to())
                .map(known -> known.reading().data())
                .map(ReplicatedData::indices)
                .map(CopiedIndices::appendOnly)
                .orElse(List.of());
        var blocked = new ArrayList<String>();
        var logs = new ArrayList<String>();
        for (var entry : requireNonNull(move.service().direct()).entries()) {
            (entry.onlyAppends() || appendOnly.contains(entry.pattern().inclusion()) ? logs : blocked)
                    .add(entry.pattern().describe());
        }
        var lines = new ArrayList<String>();
        if (!blocked.isEmpty()) {
            lines.add("Writers to " + String.join(", ", blocked) + " get HTTP 403 until they reach " + move.to()
                    + ", and must retry.");
        }
        if (!logs.isEmpty()) {
            lines.add("The logs in " + String.join(", ", logs)
                    + " are not blocked. The rewind carries their last lines over to " + move.to() + ".");
        }
        return lines;
    }

    private static GateAnswer force(GateAnswer gate, OperatorCommand command) {
        return GateAnswer.yes(gate.gate(),
                "forced by " + command.by() + " (" + command.reason() + "): " + gate.detail());
    }

    private static Optional<String> whyNotBlocked(GateContext.ManualSwitch move, Instruction.Start start) {
        var from = move.state().cluster(move.from());
        if (!move.service().checksData()) {
            return Optional.of(move.service().id() + " lists no indices");
        }
        if (from.isLost()) {
            return Optional.of(from.cluster() + " is " + from.state());
        }
        if (start.forced().contains(GateName.CATCH_UP)) {
            return Optional.of("you force the gate catch-up");
        }
        return Optional.empty();
    }
}
