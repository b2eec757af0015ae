package io.evenkeel.core.simulator.rule;

import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.Command;

/** Rule 3: a master-eligible node is never replaced automatically. */
final class MasterRule extends Rule {

    private final RuleContext context;

    MasterRule(RuleContext context) {
        super(3, "a master-eligible node is never replaced");
        this.context = context;
    }

    @Override
    void on(PipelineEvent event, long now) {
        switch (event) {
            case PipelineEvent.Requested(var request) -> check(request);
            case PipelineEvent.Called(var claim) -> check(claim.request());
            default -> {
                // Not a replacement.
            }
        }
    }

    private void check(ActionRequest request) {
        if (request.command() instanceof Command.ReplaceInstance replace) {
            require(!context.world().node(replace.node()).isMaster(), replace.node() + " is master-eligible");
        }
    }
}
