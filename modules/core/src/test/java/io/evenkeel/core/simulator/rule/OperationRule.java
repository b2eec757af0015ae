package io.evenkeel.core.simulator.rule;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.decision.event.OperationStep;
import io.evenkeel.core.operator.Instruction;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Rule 11: at most one request of an operator command changes AWS, and it never ends a living master. Traffic only
 * moves to a blocked cluster if the other one is dead and the block could not be removed. No write block stays on the
 * active cluster, and no exclusion stays after its replacement.
 */
final class OperationRule extends Rule {

    /** Milliseconds in which the cluster works. A request may be lost and expire before the next one is published. */
    private static final long REMOVED_WITHIN = 30 * 60_000;

    private final RuleContext context;
    private final Set<String> unusedCommands = new HashSet<>();
    private final Set<String> knownCommands = new HashSet<>();
    private final Set<String> effectiveRequests = new HashSet<>();
    /** Incidents in which a clean-up has failed. */
    private final Set<String> stillBlocked = new HashSet<>();
    /** Since when a restriction has been unwanted. */
    private final Map<Restriction, Long> unwanted = new LinkedHashMap<>();

    /** @param subject the service that is blocked, or the node that is excluded */
    private record Restriction(ClusterId cluster, String subject) {}

    OperationRule(RuleContext context) {
        super(11, "an operation leaves nothing behind");
        this.context = context;
    }

    @Override
    void on(PipelineEvent event, long now) {
        switch (event) {
            case PipelineEvent.InputRead(DecisionInput.OperatorCommandGiven(var operatorCommand)) -> {
                if (operatorCommand.instruction() instanceof Instruction.Start start
                        && knownCommands.add(operatorCommand.id())) {
                    unusedCommands.add(start.incident());
                }
            }
            case PipelineEvent.TookEffect(var request) -> tookEffect(request);
            case PipelineEvent.OutcomeWritten(var outcome) when outcome.request().command().cleansUp()
                    && outcome.status().isEnd() && !outcome.status().isEffective() ->
                stillBlocked.add(outcome.request().incident());
            case PipelineEvent.ServiceMoved(var move) -> {
                unwanted.keySet().removeIf(restriction -> restriction.subject().equals(move.service().value()));
                unwanted.put(new Restriction(move.active(), move.service().value()), now);
            }
            case PipelineEvent.Decided(OperationProgress progress) when progress.action() == Action.REPLACE_INSTANCE ->
                progressed(progress, now);
            case PipelineEvent.DecisionStored _ ->
                unwanted.replaceAll((restriction, since) -> check(restriction, since, now));
            default -> {
                // Not about operations.
            }
        }
    }

    private void tookEffect(ActionRequest request) {
        if (request.command() instanceof Command.FailOver move) {
            require(!context.world().cluster(move.to()).restrictions().contains(move.subject())
                    || (stillBlocked.contains(request.incident()) && !new Truth(context.world()).isWrong(request)),
                    request.id() + " moved traffic to a cluster that rejects writes");
        }
        if (request.mandate() == null || request.command() instanceof Command.ClusterTask) {
            return;
        }
        // Rule 2 counts the effects of one request.
        if (effectiveRequests.add(request.id())) {
            require(unusedCommands.remove(request.incident()), request.id() + " has no operator command of its own");
        }
        if (request.command() instanceof Command.ReplaceInstance replace
                && context.world().node(replace.node()).isMaster()) {
            require(!new Truth(context.world()).isWrong(request), request.id() + " ended a living master");
        }
    }

    private void progressed(OperationProgress progress, long now) {
        var exclusion = new Restriction(NodeId.parse(progress.subject()).cluster(), progress.subject());
        if (progress.status().isEnd()) {
            unwanted.put(exclusion, now);
        } else if (progress.step() == OperationStep.EXCLUDING) {
            unwanted.remove(exclusion);
        }
    }

    /** Returns since when it could have been removed. */
    private long check(Restriction restriction, long since, long now) {
        var cluster = context.world().cluster(restriction.cluster());
        if (!cluster.restrictions().contains(restriction.subject()) || !cluster.hasMaster()) {
            return now;
        }
        require(now - since < REMOVED_WITHIN, restriction + " was not removed");
        return since;
    }
}
