package io.evenkeel.core.simulator.rule;

import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.simulator.world.EventQueue;
import io.evenkeel.core.simulator.world.ServiceData;
import io.evenkeel.core.simulator.world.World;
import java.util.HashMap;
import java.util.Map;

/** Rule 16, the twin of rule 15: no automatic move with checked data goes to a cluster that lacks the data. */
final class MissingDataRule extends Rule {
    /** A comparison counts for 80 s, and HEALTH may report an outage for a while after it has ended. */
    private static final long LAG_SINCE_READING = 120_000;
    /** Until a reading has reached DECISION. */
    private static final long READ_WITHIN = 60_000;

    private final World world;
    /** For how long a reading could have shown the damage of the passive cluster. */
    private final Map<ServiceId, Long> visibleFor = new HashMap<>();
    private long lastTick = EventQueue.START;

    MissingDataRule(RuleContext context) {
        super(16, "no failover to a cluster that lacks the data");
        world = context.world();
    }

    @Override
    void on(PipelineEvent event, long now) {
        if (event instanceof PipelineEvent.InputRead(DecisionInput.Ticked _)) {
            world.services().forEach(service -> observe(service.id(), Math.min(now - lastTick, ServiceData.STEP)));
            lastTick = now;
        } else if (event instanceof PipelineEvent.Requested(var request)
                && request.command() instanceof Command.FailOver over) {
            var data = world.data(over.service());
            if (data.kind() != ServiceData.Kind.UNCHECKED && data.passive().id().equals(over.to())) {
                check(request, data, visibleFor.getOrDefault(over.service(), 0L) > READ_WITHIN);
            }
        }
    }

    private void observe(ServiceId service, long elapsed) {
        var data = world.data(service);
        boolean isVisible = data.passive().works() && switch (data.kind()) {
            case REPLICATED -> !data.copierDead().isNow();
            case QUEUED -> !data.copierDead().isNow() && data.active().works();
            case EXTERNAL, UNCHECKED -> true;
        };
        if (!data.copy(data.passive()).isDamaged()) {
            visibleFor.remove(service);
        } else if (isVisible) {
            visibleFor.merge(service, elapsed, Long::sum);
        }
    }

    private void check(ActionRequest request, ServiceData data, boolean wasDamageVisible) {
        count("applied");
        if (!data.qualifies()) {
            count(Excuse.SINCE_LAST_READING.label());
        }
        // The repair may have ended since the last tick.
        require(!wasDamageVisible || !data.copy(data.passive()).isDamaged(),
                request.id() + " was requested although half of the documents are missing");
        require(!data.copy(data.passive()).needsRewind(), request.id() + " was requested before the rewind");
        require(data.lacking() <= DecisionPolicy.MAX_LAG.toMillis() + LAG_SINCE_READING,
                request.id() + " was requested although " + data.lacking() + " ms of writes are missing");
    }
}
