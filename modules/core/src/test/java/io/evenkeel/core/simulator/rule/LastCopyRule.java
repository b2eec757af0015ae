package io.evenkeel.core.simulator.rule;

import io.evenkeel.core.action.Command.ReplaceInstance;
import io.evenkeel.core.decision.policy.FactUse;
import io.evenkeel.core.facts.ScalingInstance;
import io.evenkeel.core.simulator.world.Node;
import java.util.HashMap;
import java.util.Map;

/**
 * Rule 4, for what AWS does afterwards: no shard loses its last copy with an instance that Evenkeel has ended, and no
 * instance is ended while its group lacks another one, unless a person has allowed it.
 */
final class LastCopyRule extends Rule {

    /** Facts may be this old, in milliseconds, and a request waits up to as long for its call. */
    private static final long KNOWN_AFTER = 120_000;

    private final RuleContext context;
    private final Map<String, ReplaceInstance> ended = new HashMap<>();

    LastCopyRule(RuleContext context) {
        super(4, "no shard loses its last copy by an action");
        this.context = context;
    }

    @Override
    void on(PipelineEvent event, long now) {
        if (context.policy().decision().safety().facts() != FactUse.REQUIRED) {
            return;
        }
        switch (event) {
            case PipelineEvent.TookEffect(var request) when request.command() instanceof ReplaceInstance replace ->
                ended.put(replace.instanceId(), replace);
            case PipelineEvent.Requested(var request) when request.command() instanceof ReplaceInstance replace
                    && replace.overridden() == null ->
                context.world()
                        .cluster(replace.node().cluster())
                        .nodes()
                        .stream()
                        .filter(node -> !node.id().equals(replace.node()) && lacks(node, now))
                        .findFirst()
                        .ifPresent(node -> violated(request.id() + " was requested while the group lacks " + node));
            default -> {
                // Ends no instance.
            }
        }
    }

    private static boolean lacks(Node node, long now) {
        return node.group() != null && !ScalingInstance.inService("").in(node.lifecycleState()).stays()
                && now - node.lifecycleSince() > KNOWN_AFTER;
    }

    @Override
    void checkOverdue(long now) {
        ended.forEach((instance, replace) -> {
            int lost = context.world().shards(replace.node().cluster()).lostWith(instance);
            require(lost == 0, lost + " shards had their last copy on " + instance + ", which Evenkeel has ended");
        });
    }
}
