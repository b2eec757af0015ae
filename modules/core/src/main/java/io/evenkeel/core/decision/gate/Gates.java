package io.evenkeel.core.decision.gate;

import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.action.Command.ReplaceInstance;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.action.Mandate;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.policy.FactUse;
import io.evenkeel.core.decision.state.DataVerdict;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.facts.NodePreflight;
import io.evenkeel.core.facts.SearchPreflight;
import io.evenkeel.core.order.OrdersInForce;
import io.evenkeel.core.order.StandingOrder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The gates of each action, in fixed order (docs/understand/gates.md). The first that does not pass decides; the
 * published decision has the answers of all. The gates on orders and facts, and the deadline, are asked again right
 * before the call to AWS, on what was read just then.
 */
public final class Gates {

    private static final List<Gate<GateContext.Replacement>> REPLACEMENT = List.of(BlastRadiusGates::brake,
            OrderGates::hold, EvidenceGates::nodeIsDown, EvidenceGates::failureClass, EvidenceGates::nodeVotes,
            EvidenceGates::inputLag, NodeGates::role, NodeGates::group, NodeGates::masterQuorum, BlastRadiusGates::zone,
            BlastRadiusGates::storm, BlastRadiusGates::clusterState, BlastRadiusGates::otherDataNodes,
            BlastRadiusGates::inFlight, BlastRadiusGates::atOnce, BlastRadiusGates::perZone, BlastRadiusGates::perHour,
            node -> FactGates.of(node).foreignOperation(), node -> FactGates.of(node).membership(),
            node -> FactGates.of(node).votingConfiguration(), NodeGates::machine, node -> FactGates.of(node).capacity(),
            NodeGates::lastCopy, node -> FactGates.of(node).allocation(), node -> FactGates.of(node).diskHeadroom(),
            PaceGates::attempts, PaceGates::replaceAfter, PaceGates::replaceCoolDown, ModeGates::approval,
            ModeGates::armed);

    private static final List<Gate<GateContext.Failover>> FAILOVER =
            List.of(OrderGates::hold, EvidenceGates::clusterHasFailed, EvidenceGates::clusterVotes,
                    EvidenceGates::witness, EvidenceGates::inputLag, ServiceGates::activeCluster, ServiceGates::standby,
                    DataGates::catchUp, DataGates::follower, PaceGates::attempts, PaceGates::failOverAfter,
                    PaceGates::failOverCoolDown, ModeGates::approval, ModeGates::armed);

    private static final List<Gate<GateContext.OrderedSwitch>> SWITCH =
            List.of(EvidenceGates::ruleError, OrderGates::hold, EvidenceGates::inputLag, ServiceGates::activeCluster,
                    ServiceGates::standby, DataGates::catchUp, DataGates::follower, ModeGates::armedForOrder);

    private static final List<Gate<GateContext.OrderedReplacement>> ORDERED_REPLACEMENT = List.of(
            EvidenceGates::ruleError, BlastRadiusGates::brake, OrderGates::hold, EvidenceGates::inputLag,
            NodeGates::orderedRole, NodeGates::group, NodeGates::masterQuorum, BlastRadiusGates::clusterState,
            BlastRadiusGates::otherDataNodes, NodeGates::noneInFlight, node -> FactGates.of(node).foreignOperation(),
            NodeGates::machine, node -> FactGates.of(node).capacity(), ModeGates::armedForOrder);

    /**
     * The shards of a dead node cannot be moved, so it must really be dead, and have no last copy. For a living node,
     * Elasticsearch itself says whether the others have room.
     */
    private static final List<Gate<GateContext.OrderedReplacement>> IF_DEAD = List.of(EvidenceGates::nodeVotes,
            node -> FactGates.of(node).membership(), NodeGates::lastCopy, node -> FactGates.of(node).diskHeadroom());

    private Gates() {}

    /** Why a service without a state cannot move. */
    public static String whySideIsUnknown(DecisionState state, ServiceId service) {
        var traffic = state.traffic().get(service.value());
        var problems = traffic == null ? List.<String>of() : traffic.check().problems();
        return "it is not known yet where traffic goes" + (problems.isEmpty() ? "" : ": " + problems.getFirst());
    }

    /** Whether the action is past its dry run. */
    public static boolean isArmed(GateContext context) {
        return ModeGates.armedForOrder(context).isYes();
    }

    /** Whether the cluster that would get the traffic has caught up, by the strict rule of a planned switch. */
    public static DataVerdict data(GateContext.Move move) {
        return DataGates.verdict(move);
    }

    /** Whether the gate standby passes. */
    public static boolean isStandbyReady(GateContext.Move move) {
        return ServiceGates.standby(move).isYes();
    }

    /** Whether a hold stops the action. */
    public static boolean isStopped(GateContext context) {
        return !OrderGates.hold(context).isYes();
    }

    /** For an order of a person. */
    public static List<GateAnswer> answers(GateContext.Ordered context) {
        return switch (context) {
            case GateContext.OrderedSwitch move -> SWITCH.stream().map(gate -> gate.ask(move)).toList();
            case GateContext.OrderedReplacement node ->
                Stream.concat(ORDERED_REPLACEMENT.stream(), node.isDead() ? IF_DEAD.stream() : Stream.empty())
                        .map(gate -> gate.ask(node))
                        .toList();
        };
    }

    /** After a rule error no other gate is asked: what they look at can't be trusted. */
    public static List<GateAnswer> answers(GateContext.Automatic context) {
        var ruleError = EvidenceGates.ruleError(context);
        return ruleError.isYes() ? Stream.concat(Stream.of(ruleError), others(context)).toList() : List.of(ruleError);
    }

    /** The first that does not pass. Skips those after it: a storm has thousands of faults to evaluate each second. */
    public static Optional<GateAnswer> deciding(GateContext.Automatic context) {
        return Stream.concat(Stream.of(EvidenceGates.ruleError(context)), others(context))
                .filter(answer -> !answer.isYes())
                .findFirst();
    }

    private static Stream<GateAnswer> others(GateContext.Automatic context) {
        return switch (context) {
            case GateContext.Replacement node -> REPLACEMENT.stream().map(gate -> gate.ask(node));
            case GateContext.Failover service -> FAILOVER.stream().map(gate -> gate.ask(service));
        };
    }

    /**
     * Right before any call to AWS.
     *
     * @param standingOrders as read just now
     * @param now broker time
     */
    public static List<GateAnswer> beforeTheCall(ActionRequest request, Collection<StandingOrder> standingOrders,
            Instant now) {
        var answers = new ArrayList<>(onOrders(request.command(), request.mandate(), standingOrders, now));
        answers.add(deadline(request, now));
        return answers;
    }

    /** The gates on standing orders, for an operation that has begun. A clean-up has none. */
    public static List<GateAnswer> onOrders(Command command, @Nullable Mandate mandate,
            Collection<StandingOrder> standingOrders, Instant now) {
        if (command.cleansUp()) {
            return List.of();
        }
        var binding = standingOrders.stream()
                .filter(order -> !(mandate != null && order instanceof StandingOrder.Hold hold
                        && hold.isForcedBy(mandate)))
                .toList();
        var orders = new OrdersInForce(binding, now);
        return List.of(OrderGates.hold(orders, command.names()),
                OrderGates.disarm(orders, command.action(), command.names()));
    }

    /**
     * Right before a node is replaced.
     *
     * @param use as in the policy that the request was decided with
     */
    public static List<GateAnswer> preflight(ReplaceInstance command, NodePreflight seen, FactUse use) {
        var facts = FactGates.justRead(seen.facts(), use, command);
        return List.of(facts.foreignOperation(), PreflightGates.noSignOfLife(seen.node(), use), facts.membership(),
                facts.votingConfiguration(), facts.lastCopy(List.of()), facts.allocation(), facts.diskHeadroom(),
                facts.machine(), facts.capacity());
    }

    /**
     * Right before a service fails over. A cluster that can't be read does not block, whatever replacements need: the
     * agents have judged both.
     *
     * @param active the cluster that has failed
     */
    public static List<GateAnswer> preflight(Command.FailOver move, SearchPreflight active, SearchPreflight standby,
            FactUse use) {
        var lenient = use == FactUse.OFF ? FactUse.OFF : FactUse.OPTIONAL;
        return List.of(
                move.forShare() ? PreflightGates.stillFailsSome(active) : PreflightGates.stillFailed(active, lenient),
                PreflightGates.standby(standby, lenient));
    }

    private static GateAnswer deadline(ActionRequest request, Instant now) {
        return now.isAfter(request.expiresAt())
                ? GateAnswer.no(GateName.DEADLINE, "the request expired at " + request.expiresAt() + ", it is " + now)
                : GateAnswer.yes(GateName.DEADLINE, "expires at " + request.expiresAt());
    }
}
