package io.evenkeel.simulator.rule;

import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.Command.FailOver;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.decision.event.FailoverTransition;
import io.evenkeel.core.decision.event.FailoverTransition.State;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import java.util.HashMap;
import java.util.Map;

/** Rule 5: traffic only moves to a standby that has been healthy for long enough, once, and after a cool-down. */
final class StandbyRule extends Rule {

    private final RuleContext context;
    private final Map<ClusterId, ClusterTransition> clusters = new HashMap<>();
    private final Map<ServiceId, FailoverTransition> services = new HashMap<>();
    private final Map<ServiceId, Long> failedOverAt = new HashMap<>();

    StandbyRule(RuleContext context) {
        super(5, "a proven standby, a latch, a cool-down");
        this.context = context;
    }

    @Override
    void on(PipelineEvent event, long now) {
        switch (event) {
            case PipelineEvent.InputRead(DecisionInput.ClusterChanged(var transition)) ->
                clusters.merge(transition.cluster(), transition, (a, b) -> a.version() > b.version() ? a : b);
            case PipelineEvent.Requested(var request) when request.command() instanceof FailOver over ->
                requested(request, over);
            case PipelineEvent.ServiceMoved(var transition) -> moved(transition, now);
            default -> {
                // Not about services.
            }
        }
    }

    private void requested(ActionRequest request, FailOver over) {
        long at = request.issuedAt().toEpochMilli();
        var standby = clusters.get(over.to());
        require(standby != null && standby.to() == ClusterState.HEALTHY
                && standby.at().plus(context.policy().decision().standbyProof()).toEpochMilli() <= at,
                request.id() + " was requested to a standby that is " + standby);
        var service = services.get(over.service());
        require(service != null && service.version() == over.epoch() && service.state() == State.FAILING_OVER
                && service.active().equals(over.from()),
                request.id() + " was requested while the service is " + service);
        long last = failedOverAt.getOrDefault(over.service(), Long.MIN_VALUE / 2);
        require(at - last >= context.policy().decision().coolDown().toMillis(),
                request.id() + " was requested in the cool-down");
    }

    private void moved(FailoverTransition next, long now) {
        var known = services.put(next.service(), next);
        long before = known == null ? 0 : known.version();
        require(next.previousVersion() == before && next.version() > before,
                next.service() + " went from version " + next.previousVersion() + ", known is " + before);
        if (known != null) {
            boolean allowed = switch (known.state()) {
                case ON_PRIMARY -> next.state() == State.FAILING_OVER;
                case FAILING_OVER -> next.state() != State.FAILING_OVER;
                case FAILED_OVER -> false;
            };
            require(allowed, next.service() + " went from " + known.state() + " to " + next.state());
        }
        if (next.state() == State.FAILED_OVER) {
            failedOverAt.put(next.service(), now);
        }
    }
}
