package io.evenkeel.core.simulator.rule;

import io.evenkeel.core.action.ActionOutcome.Status;
import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.operator.Instruction;
import io.evenkeel.core.operator.OperatorCommand;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Rule 1, where an operator must approve: each request needs an approval of its incident that has not expired, is for
 * this version, and was not used before, however often it was delivered. It also covers further requests if AWS refused
 * for now. If a failover first removes a write block, the approval must be valid when that step begins.
 */
final class ApprovalRule extends Rule {

    private final RuleContext context;
    private final Map<String, List<OperatorCommand>> unused = new HashMap<>();
    private final Set<String> known = new HashSet<>();
    /** Incidents whose approved request AWS has not carried out, or may not have. */
    private final Set<String> delayed = new HashSet<>();
    /** When each action began, by the id that its second request gets. */
    private final Map<String, Instant> began = new HashMap<>();

    ApprovalRule(RuleContext context) {
        super(1, "each approval allows one action");
        this.context = context;
    }

    @Override
    void on(PipelineEvent event, long now) {
        switch (event) {
            case PipelineEvent.InputRead(DecisionInput.OperatorCommandGiven(var operatorCommand)) -> {
                if (operatorCommand.instruction() instanceof Instruction.Approve(var incident, var subject, _)
                        && known.add(operatorCommand.id())) {
                    unused.computeIfAbsent(incident + " " + subject, _ -> new ArrayList<>()).add(operatorCommand);
                }
            }
            case PipelineEvent.InputRead(DecisionInput.OutcomeReported(var outcome)) when outcome
                    .status() == Status.POSTPONED || outcome.status() == Status.UNKNOWN_EFFECT ->
                delayed.add(outcome.request().incident());
            case PipelineEvent.Decided(ActionVerdict verdict) when verdict.requestId() != null ->
                began.put(verdict.requestId() + ".2", verdict.at());
            case PipelineEvent.Requested(var request) -> {
                if (context.policy().decision().safety().approval().contains(request.command().action())) {
                    approved(request);
                }
            }
            default -> {
                // Not about approvals.
            }
        }
    }

    /** A request uses up all approvals of its incident. */
    private void approved(ActionRequest request) {
        var commands = unused.remove(request.incident() + " " + request.command().subject());
        require(delayed.contains(request.incident()) || (commands != null && commands.stream()
                .anyMatch(operatorCommand -> began.getOrDefault(request.id(), request.issuedAt())
                        .isBefore(operatorCommand.expiresAt())
                        && operatorCommand.instruction() instanceof Instruction.Approve(_, _, var version)
                        && (version == null || version == request.transitionVersion()))),
                request.id() + " was requested, unused approvals are " + commands);
    }
}
