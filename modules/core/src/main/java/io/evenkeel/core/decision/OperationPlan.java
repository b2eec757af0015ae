package io.evenkeel.core.decision;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.OperationStep;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.gate.GateContext;
import io.evenkeel.core.decision.gate.Gates;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.order.OneTimeOrder;
import io.evenkeel.core.order.OperationOptions;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the order of a person would do now. DECISION and {@code --dry-run} both ask here, so they agree.
 *
 * @param context null if the subject of the order is unknown
 * @param gates with their answers; a gate that the person forces passes, and says so
 * @param steps at least one
 * @param warnings what the person should know first, one sentence each
 */
public record OperationPlan(GateContext.@Nullable Ordered context, OperationOptions options, List<GateAnswer> gates,
        List<OperationStep> steps, List<String> warnings) {

    /** Changes nothing. */
    public static OperationPlan of(DecisionState state, DecisionPolicy policy, OneTimeOrder order, Instant now) {
        var options = Objects.requireNonNullElse(order.options(), OperationOptions.NONE);
        if (order.kind() == OneTimeOrder.Kind.REPLACE) {
            return state.clusters()
                    .values()
                    .stream()
                    .flatMap(cluster -> cluster.nodes().values().stream())
                    .filter(node -> node.expected() && node.target().node().toString().equals(order.subject()))
                    .filter(node -> node.target().incarnation().equals(options.target()))
                    .findFirst()
                    .map(node -> ofReplacement(new GateContext.OrderedReplacement(state, policy, node, order.id(), now),
                            options))
                    .orElseGet(() -> refused(GateName.INSTANCE,
                            order.subject() + " is not expected to run on " + options.target(),
                            OperationStep.MARKING_UNHEALTHY));
        }
        var service = policy.service(order.subject()).orElse(null);
        var known = state.services().get(order.subject());
        if (service != null && known == null) {
            return refused(GateName.SERVICE, Gates.whySideIsUnknown(state, service.id()), OperationStep.MOVING_TRAFFIC);
        }
        if (service == null || known == null) {
            return refused(GateName.SERVICE, "the policy in force has no service " + order.subject(),
                    OperationStep.MOVING_TRAFFIC);
        }
        if (order.kind() == OneTimeOrder.Kind.UNBLOCK) {
            return ofUnblock(new GateContext.OrderedSwitch(state, policy, service, known.status().active(), now),
                    known.status());
        }
        return Stream.of(service.primary(), service.standby())
                .filter(to -> to.value().equals(options.target()))
                .findFirst()
                .map(to -> ofSwitch(new GateContext.OrderedSwitch(state, policy, service, service.other(to), now),
                        order, options))
                .orElseGet(() -> refused(
                        GateName.SERVICE, service.id() + " has the clusters " + service.primary() + " and "
                                + service.standby() + ", not '" + options.target() + "'",
                        OperationStep.MOVING_TRAFFIC));
    }

    /** The first gate that does not pass. */
    public Optional<GateAnswer> blocking() {
        return gates.stream().filter(gate -> !gate.isYes()).findFirst();
    }

    /** The gates that the pre-flight check leaves out. */
    List<GateName> waived() {
        if (context instanceof GateContext.OrderedReplacement node) {
            return node.isDead()
                    ? List.of(GateName.VOTING_CONFIGURATION, GateName.ALLOCATION)
                    : List.of(GateName.EVIDENCE, GateName.MEMBERSHIP, GateName.DISK_HEADROOM);
        }
        // If writes are not blocked only because the old side is dead, it must still be dead at the call.
        if (context instanceof GateContext.OrderedSwitch move && move.service().checksData()
                && !steps.contains(OperationStep.CATCHING_UP) && !options.forced().contains(GateName.CATCH_UP)) {
            return options.forced();
        }
        return Stream.concat(Stream.of(GateName.EVIDENCE), options.forced().stream()).toList();
    }

    private static OperationPlan refused(GateName gate, String why, OperationStep step) {
        return new OperationPlan(null, OperationOptions.NONE, List.of(GateAnswer.no(gate, why)), List.of(step),
                List.of());
    }

    private static OperationPlan ofReplacement(GateContext.OrderedReplacement node, OperationOptions options) {
        var steps = new ArrayList<>(List.of(OperationStep.MARKING_UNHEALTHY, OperationStep.TERMINATING,
                OperationStep.LAUNCHING, OperationStep.JOINING));
        if (node.drains()) {
            steps.addAll(0, List.of(OperationStep.EXCLUDING, OperationStep.DRAINING));
            steps.add(OperationStep.REMOVING_EXCLUSION);
        }
        return new OperationPlan(node, options, Gates.answers(node), steps, List.of());
    }

    private static OperationPlan ofUnblock(GateContext.OrderedSwitch move, ServiceStatus status) {
        var gate = new GateAnswer(GateName.LATCH, status.isSwitching() ? GateAnswer.Answer.WAIT : GateAnswer.Answer.YES,
                status.describe());
        return new OperationPlan(move, OperationOptions.NONE, List.of(gate), List.of(OperationStep.UNBLOCKING),
                List.of("Clients with old connections can write to " + move.to() + " again."));
    }

    private static OperationPlan ofSwitch(GateContext.OrderedSwitch move, OneTimeOrder order,
            OperationOptions options) {
        var gates = Gates.answers(move)
                .stream()
                .map(gate -> !gate.isYes() && options.forced().contains(gate.gate()) ? force(gate, order) : gate)
                .toList();
        var unblocked = whyNotBlocked(move, options);
        var steps = SwitchRules.steps(move, unblocked.isEmpty());
        String unblock = CommandLine.of(new Remedy.Unblock(move.service().id()));
        var warnings = new ArrayList<String>();
        unblocked.ifPresent(
                why -> warnings.add("Writes may be lost: nothing is blocked or awaited, because " + why + "."));
        if (steps.contains(OperationStep.BLOCKING_WRITES)) {
            warnings.add("After the switch, " + move.from() + " rejects writes and replication until: " + unblock);
        }
        if (steps.contains(OperationStep.UNBLOCKING_TARGET)) {
            warnings.add(move.to()
                    + " has a write block of an earlier switch, so it cannot catch up. To remove it first: " + unblock);
        }
        return new OperationPlan(move, options, gates, steps, warnings);
    }

    private static GateAnswer force(GateAnswer gate, OneTimeOrder order) {
        return GateAnswer.yes(gate.gate(), "forced by " + order.by() + " (" + order.reason() + "): " + gate.detail());
    }

    private static Optional<String> whyNotBlocked(GateContext.OrderedSwitch move, OperationOptions options) {
        var from = move.state().cluster(move.from());
        if (!move.service().checksData()) {
            return Optional.of(move.service().id() + " has no catchUp");
        }
        if (from.acceptsNoWrites()) {
            return Optional.of(from.cluster() + " is " + from.state());
        }
        return options.forced().contains(GateName.CATCH_UP)
                ? Optional.of("you force the gate catch-up")
                : Optional.empty();
    }
}
