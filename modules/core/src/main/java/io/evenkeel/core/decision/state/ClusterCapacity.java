package io.evenkeel.core.decision.state;

import io.evenkeel.core.facts.FactGroup;
import io.evenkeel.core.facts.KnownFacts;
import io.evenkeel.core.health.event.NodeState;
import java.time.Instant;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Compares the nodes of a cluster with the EC2 instances of its Auto Scaling groups, to detect when a replacement is
 * complete.
 */
public record ClusterCapacity(ClusterSituation situation, KnownFacts known) {

    /**
     * Returns whether the cluster has all the nodes that its Auto Scaling groups want: each group has its desired size,
     * and a node is UP on each of its instances. So a group that was scaled in on purpose is still complete.
     *
     * @param counted selects the groups to check, by name
     * @param since facts that were read before this time are not accepted
     * @param without an instance that must have left its group
     */
    public boolean isWhole(Predicate<String> counted, Instant since, String without) {
        var readAt = known.readAt().get(FactGroup.SCALING);
        if (readAt == null || !readAt.isAfter(since) || known.facts().instance(without).isPresent()) {
            return false;
        }
        var groups = known.facts()
                .scalingGroups()
                .entrySet()
                .stream()
                .filter(group -> counted.test(group.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        for (var group : groups) {
            if (!group.isComplete()) {
                return false;
            }
            for (var instance : group.instances().entrySet()) {
                if (instance.getValue().stays() && !isCarrying(instance.getKey())) {
                    return false;
                }
            }
        }
        return !groups.isEmpty();
    }

    private boolean isCarrying(String instanceId) {
        return situation.nodes()
                .values()
                .stream()
                .anyMatch(node -> node.state() == NodeState.UP && node.target().incarnation().equals(instanceId));
    }
}
