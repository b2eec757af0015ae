package io.evenkeel.core.simulator.rule;

import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.Command.ReplaceInstance;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.decision.policy.FactUse;
import io.evenkeel.core.facts.FactGroup;
import io.evenkeel.core.facts.KnownFacts;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/**
 * Rule 4, for data: where facts are required, each group must be fresh. Where the locations of last copies are known,
 * no node is replaced that has, or last had, the only started copy of a shard.
 */
final class FactsRule extends Rule {

    private final RuleContext context;
    private final Map<ClusterId, Map<FactGroup, Long>> readAt = new HashMap<>();

    FactsRule(RuleContext context) {
        super(4, "no replacement without facts, none of a last copy");
        this.context = context;
    }

    @Override
    void on(PipelineEvent event, long now) {
        switch (event) {
            case PipelineEvent.InputRead(DecisionInput.FactsRead(var facts, _, var receivedAt)) -> {
                var known = readAt.computeIfAbsent(facts.cluster(), _ -> new EnumMap<>(FactGroup.class));
                facts.ages()
                        .forEach((group, age) -> known.merge(group, receivedAt.minus(age).toEpochMilli(), Math::max));
            }
            case PipelineEvent.Requested(var request) when request.command() instanceof ReplaceInstance replace ->
                requested(request, replace);
            default -> {
                // Not about facts.
            }
        }
    }

    private void requested(ActionRequest request, ReplaceInstance replace) {
        var use = context.policy().decision().safety().facts();
        if (use == FactUse.OFF) {
            return;
        }
        var known = readAt.getOrDefault(replace.node().cluster(), Map.of());
        long oldest = request.issuedAt().minus(KnownFacts.MAX_AGE).toEpochMilli();
        if (use == FactUse.REQUIRED) {
            for (var group : FactGroup.values()) {
                require(known.getOrDefault(group, 0L) >= oldest,
                        request.id() + " was requested without fresh " + group);
            }
        }
        var node = context.world().node(replace.node());
        boolean knowsCopies = known.getOrDefault(FactGroup.COPIES, 0L) >= oldest;
        if (knowsCopies && node.instance().equals(replace.instanceId())) {
            int last = context.world().shards(replace.node().cluster()).lastCopies(node);
            require(last == 0,
                    request.id() + " was requested, and " + node + " has the last copy of " + last + " shards");
        }
    }
}
