package io.evenkeel.replication.service;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.definition.AliasCopy;
import io.evenkeel.replication.rules.PendingAlias;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finishes the moves of aliases after the source has died. Otherwise a failover would lead clients to the old index of
 * a rebuild, although the new one is complete.
 */
record AliasCompletion(AliasCopy aliases) {

    /** Leaves out the aliases that have arrived. If an operator then moves one of them, it must stay there. */
    static List<PendingAlias> findUnfinished(List<PendingAlias> pending, Map<String, TargetCheck.Copy> copies) {
        return pending.stream().filter(each -> !resolve(each.alias(), copies).equals(each.indices().keySet())).toList();
    }

    private static Set<String> resolve(String alias, Map<String, TargetCheck.Copy> copies) {
        var present = new TreeSet<String>();
        copies.forEach((name, copy) -> {
            if (copy.index() != null && copy.index().aliases().contains(alias)) {
                present.add(name);
            }
        });
        return present;
    }

    /** Moves each unfinished alias whose new indices are all copied, and returns whether one has moved. */
    boolean finish(List<PendingAlias> pending, Map<String, TargetCheck.Copy> copies) throws ClusterException {
        boolean hasMoved = false;
        for (var each : pending) {
            // The name of the alias may still belong to an old copy, and only the source can confirm its deletion.
            if (!copies.containsKey(each.alias()) && isCopied(each, copies)) {
                var present = resolve(each.alias(), copies);
                present.removeAll(each.indices().keySet());
                aliases.finish(each, present);
                hasMoved = true;
            }
        }
        return hasMoved;
    }

    private static boolean isCopied(PendingAlias pending, Map<String, TargetCheck.Copy> copies) {
        for (var index : pending.indices().entrySet()) {
            var copy = copies.get(index.getKey());
            if (copy == null || copy.isClosed() || copy.flaw().isPresent()
                    || !copy.link().sourceUuid().equals(index.getValue().uuid())
                    || !index.getValue().isCopied(copy.positions())) {
                return false;
            }
        }
        return true;
    }
}
