package io.evenkeel.core.simulator.rule;

import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.health.event.Vote;
import io.evenkeel.core.health.event.Vote.State;
import io.evenkeel.core.health.policy.Consequence;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.operator.OperatorOverride;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Rule 1: no action without the votes of a majority, and none before it is armed. */
final class EvidenceRule extends Rule {

    private final RuleContext context;
    private final Map<NodeId, NodeTransition> nodes = new HashMap<>();
    private final Map<ClusterId, ClusterTransition> clusters = new HashMap<>();
    private final Map<String, OperatorOverride> arming = new HashMap<>();
    private final Set<String> requested = new HashSet<>();

    EvidenceRule(RuleContext context) {
        super(1, "no action without a majority, dry-run until armed");
        this.context = context;
    }

    @Override
    void on(PipelineEvent event, long now) {
        switch (event) {
            case PipelineEvent.InputRead(DecisionInput.NodeChanged(var transition)) ->
                nodes.merge(transition.node(), transition, (a, b) -> a.version() > b.version() ? a : b);
            case PipelineEvent.InputRead(DecisionInput.ClusterChanged(var transition)) ->
                clusters.merge(transition.cluster(), transition, (a, b) -> a.version() > b.version() ? a : b);
            case PipelineEvent.InputRead(DecisionInput.OverrideSet(var override)) when override
                    .kind() == OperatorOverride.Kind.ARM || override.kind() == OperatorOverride.Kind.DISARM ->
                arming.put(override.key(), override);
            case PipelineEvent.InputRead(DecisionInput.OverrideReleased(var key)) -> arming.remove(key);
            case PipelineEvent.Requested(var request) -> check(request);
            case PipelineEvent.Called(var claim) -> require(requested.contains(claim.request().id()),
                    "AWS was called for " + claim.request().id() + ", which was not requested while armed");
            default -> {
                // Not about evidence.
            }
        }
    }

    private void check(ActionRequest request) {
        require(context.policy().decision().armed() || arming.values()
                .stream()
                .anyMatch(override -> override.expiresAt().map(request.issuedAt()::isBefore).orElse(true)
                        && OverrideCoverage.arms(override, request.command())),
                request.id() + " was requested, and nothing arms it");
        require(arming.values()
                .stream()
                .noneMatch(override -> override.expiresAt().map(request.issuedAt()::isBefore).orElse(true)
                        && OverrideCoverage.disarms(override, request.command()) && !isArmedAgain(override, request)),
                request.id() + " was requested although an operator has disarmed it");
        requested.add(request.id());
        switch (request.command()) {
            case Command.ReplaceInstance replace -> {
                var known = nodes.get(replace.node());
                require(known != null && known.to() == NodeState.DOWN
                        && known.cause().mayFollow() == Consequence.REPLACE
                        && known.target().incarnation().equals(replace.instanceId()) && isMajority(known.votes()),
                        request.id() + " was requested on " + known);
            }
            case Command.ClusterTask _ -> violated(request.id() + " is no action on AWS");
            case Command.FailOver over -> {
                var known = clusters.get(over.from());
                require(known != null && known.to() == ClusterState.FAILED && isMajority(known.votes()),
                        request.id() + " was requested on " + known);
            }
        }
    }

    /** An operator has armed exactly this subject later. */
    private boolean isArmedAgain(OperatorOverride disarm, ActionRequest request) {
        return arming.values()
                .stream()
                .anyMatch(override -> OverrideCoverage.arms(override, request.command())
                        && override.expiresAt().map(request.issuedAt()::isBefore).orElse(true)
                        && override.setAt().isAfter(disarm.setAt())
                        && OverrideCoverage.name(override).equals(OverrideCoverage.name(disarm)));
    }

    private static boolean isMajority(List<Vote> votes) {
        long count = agreeing(votes).count();
        long zones = agreeing(votes).map(Vote::zone).distinct().count();
        long possible = votes.stream().map(Vote::zone).distinct().count();
        return count >= HealthPolicy.majority(votes.size()) && zones >= Math.min(2, possible);
    }

    private static Stream<Vote> agreeing(List<Vote> votes) {
        return votes.stream().filter(vote -> vote.state() == State.DOWN || vote.state() == State.CONFIRMED_DOWN);
    }
}
