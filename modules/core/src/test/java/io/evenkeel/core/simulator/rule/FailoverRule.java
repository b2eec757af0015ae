package io.evenkeel.core.simulator.rule;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.action.Command;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.simulator.world.EventQueue;
import io.evenkeel.core.simulator.world.ServiceData;
import io.evenkeel.core.simulator.world.World;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Rule 15: if the active cluster is dead, and the other one works and has the data, then traffic moves. */
final class FailoverRule extends ActionRule {
    /** The readings come in steps, so this much of {@code maxLag} is uncertain. */
    private static final long MARGIN = 3 * ServiceData.STEP;
    /** The agents' last comparison counts for a little longer than this. */
    private static final long COMPARISON_COUNTS = 40_000;

    /** Time in which the source took no writes, although HEALTH has reported no outage, and no writer has seen why. */
    private static final class Unobserved {
        private long sinceCaughtUp;
        private long sinceShardLoss;
        private long sinceReadable;
    }

    private final Map<ServiceId, Unobserved> unobserved = new HashMap<>();
    private final Map<ServiceId, ClusterId> believed = new HashMap<>();
    /** The times of the last two automatic failovers, the newest first. */
    private final Map<ServiceId, List<Long>> failovers = new HashMap<>();
    private long lastCheck = EventQueue.START;

    FailoverRule(RuleContext context) {
        super(15, "a dead cluster fails over to a good one", context);
    }

    @Override
    void note(PipelineEvent event, long now) {
        if (event instanceof PipelineEvent.ServiceMoved(var transition)) {
            believed.put(transition.service(), transition.active());
        } else if (event instanceof PipelineEvent.OutcomeWritten(var outcome) && outcome.status().isEffective()
                && outcome.request().mandate() == null
                && outcome.request().command() instanceof Command.FailOver over) {
            failovers.merge(over.service(), List.of(now), (before, _) -> List.of(now, before.getFirst()));
        }
    }

    @Override
    void check(long now) {
        for (var service : world.services()) {
            var data = world.data(service.id());
            observe(service.id(), data, now - lastCheck);
            var other = data.passive();
            if (data.active().unusable().isNow() && other.works() && !other.failsClients() && data.qualifies()) {
                demand(new Command.FailOver(service.id(), data.active().id(), other.id(), 0), data.active(),
                        context.policy().decision().failover().after(), findExcuse(service, data));
            } else {
                release(service.id().value());
            }
        }
        lastCheck = now;
    }

    private void observe(ServiceId service, ServiceData data, long elapsed) {
        var times = unobserved.computeIfAbsent(service, _ -> new Unobserved());
        long unexplained = state(data.active()).isLost() ? 0 : elapsed;
        boolean hasCaughtUp = world.now() - data.copy(data.passive()).caughtUpAt() <= ServiceData.STEP;
        times.sinceCaughtUp = hasCaughtUp ? 0 : times.sinceCaughtUp + (data.takesWrites() ? 0 : unexplained);
        times.sinceReadable = data.active().works() ? 0 : times.sinceReadable + unexplained;
        times.sinceShardLoss = data.flaw().stallsShard() ? times.sinceShardLoss + (hasCaughtUp ? 0 : unexplained) : 0;
    }

    private Optional<Excuse> findExcuse(World.Service service, ServiceData data) {
        return first(when(Excuse.MOVED_BY_HAND, !data.active().id().equals(believed.get(service.id()))),
                when(Excuse.RECOVERING, state(data.passive()) != ClusterState.HEALTHY),
                when(Excuse.COOL_DOWN, coolsDown(service, data)),
                when(Excuse.UNOBSERVED, isUnobserved(data, requireNonNull(unobserved.get(service.id())))));
    }

    private boolean coolsDown(World.Service service, ServiceData data) {
        // Time in which the pipeline stood still does not count.
        long coolDown = 2 * context.policy().decision().failOverCoolDown().toMillis();
        var last = failovers.getOrDefault(service.id(), List.of());
        if (data.kind() == ServiceData.Kind.UNCHECKED) {
            return data.active().equals(service.standby())
                    || (!last.isEmpty() && world.now() - last.getFirst() < coolDown);
        }
        return last.size() == 2 && last.getFirst() - last.getLast() < coolDown
                && world.now() - last.getFirst() < coolDown;
    }

    private static boolean isUnobserved(ServiceData data, Unobserved times) {
        long allowed = DecisionPolicy.MAX_LAG.toMillis() - MARGIN;
        return switch (data.kind()) {
            case REPLICATED -> Math.max(data.lacking() + times.sinceCaughtUp, times.sinceShardLoss) > allowed;
            case EXTERNAL -> data.lacking() + times.sinceCaughtUp > allowed || times.sinceReadable > COMPARISON_COUNTS;
            case QUEUED, UNCHECKED -> false;
        };
    }
}
