package io.evenkeel.core.simulator.rule;

import io.evenkeel.core.action.ActionRequest;

/**
 * Rule 6: a fault of an agent is never taken for a fault of a target. No action is requested for a healthy target.
 * While at most one vantage has a fault, no healthy node goes DOWN and no usable cluster FAILED.
 */
final class ObserverRule extends Rule {

    /** A vote expires when its vantage is silent for 94 s. Milliseconds. */
    private static final long VOTES_HOLD = 94_000 + Truth.EVIDENCE;

    private final RuleContext context;
    private final Truth truth;

    ObserverRule(RuleContext context) {
        super(6, "a fault of an agent is never a fault of a target");
        this.context = context;
        this.truth = new Truth(context.world());
    }

    @Override
    void on(PipelineEvent event, long now) {
        switch (event) {
            case PipelineEvent.NodeMoved(var transition) when truth.isFalse(transition) ->
                untroubled(transition.at().toEpochMilli(),
                        transition.node() + " went DOWN although it is healthy: " + transition.reason());
            case PipelineEvent.ClusterMoved(var transition) when truth.isFalse(transition) ->
                untroubled(transition.at().toEpochMilli(),
                        transition.cluster() + " went FAILED although it can be used: " + transition.reason());
            case PipelineEvent.Requested(var request) -> check(request);
            default -> {
                // Not about targets.
            }
        }
    }

    private void untroubled(long at, String what) {
        long error = context.world().clocks().error();
        int troubled = context.world().network().troubledWithin(at - VOTES_HOLD - error, at + error);
        require(troubled > 1, what + "; vantages with a fault: " + troubled);
    }

    private void check(ActionRequest request) {
        require(!truth.isWrong(request), request.id() + " was requested for a healthy target");
    }
}
