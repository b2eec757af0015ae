package io.evenkeel.core.decision.state;

import io.evenkeel.core.facts.FactGroup;
import io.evenkeel.core.facts.KnownFacts;
import io.evenkeel.core.health.event.NodeState;
import java.time.Instant;
import java.util.Map;
import java.util.function.Predicate;

/** A cluster's nodes together with the instances that carry them. */
public record ClusterCapacity(ClusterSituation situation, KnownFacts known) {

    /**
     * Whether the cluster has all the nodes that its Auto Scaling groups want: each group has its desired size, and a
     * node is UP on each of its instances. So a group that was made smaller on purpose lacks nothing.
     *
     * @param counted names of the groups that count
     *
     * @param since facts that were read before this do not count
     * @param without an instance that must have left
     */
    public boolean isWhole(Predicate<String> counted, Instant since, String without) {
        var groups = known.facts()
                .scalingGroups()
                .entrySet()
                .stream()
                .filter(group -> counted.test(group.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        var readAt = known.readAt().get(FactGroup.SCALING);
        boolean fresh = readAt != null && readAt.isAfter(since);
        return fresh && !groups.isEmpty() && known.facts().instance(without).isEmpty()
                && groups.stream()
                        .allMatch(group -> group.isComplete() && group.instances()
                                .entrySet()
                                .stream()
                                .filter(entry -> entry.getValue().stays())
                                .allMatch(entry -> isCarrying(entry.getKey())));
    }

    private boolean isCarrying(String instanceId) {
        return situation.nodes()
                .values()
                .stream()
                .anyMatch(node -> node.state() == NodeState.UP && node.target().incarnation().equals(instanceId));
    }
}
