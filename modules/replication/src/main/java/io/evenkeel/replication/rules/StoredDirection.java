package io.evenkeel.replication.rules;

import io.evenkeel.core.cluster.ClusterId;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Compares the direction of replication that two clusters have stored with the direction that Route 53 implies. A
 * process that has lost its own state uses it to find out whether it may resume without an operator.
 *
 * @param forward the rules for copying from the cluster that Route 53 points to
 * @param back the registry of that cluster
 * @param hadWriter whether a writer of the service has ever replicated into either cluster
 */
public record StoredDirection(IndexRules forward, Registry back, boolean hadWriter) {

    /**
     * Returns whether replication has ever run between the clusters, either with {@code evenkeel replicate} or in the
     * pipeline.
     */
    public boolean exists() {
        return hadWriter || !selected(forward.registry()).isEmpty() || !selected(back).isEmpty();
    }

    /**
     * Returns why the stored state does not confirm the direction. It is empty if the state confirms it, or if there is
     * no stored state.
     */
    public Optional<String> findConflict(ClusterId source, ClusterId target) {
        if (!selected(back).isEmpty()) {
            return Optional.of("replication last copied into " + source + ", which may therefore lack writes that only "
                    + target + " has");
        }
        var links = selected(forward.registry());
        if (links.isEmpty() && hadWriter) {
            return Optional.of("neither cluster has a record of its source. One of them may have been replaced");
        }
        for (var link : links.entrySet()) {
            var conflict = findConflict(link.getKey(), link.getValue(), source, target);
            if (conflict.isPresent()) {
                return conflict;
            }
        }
        return Optional.empty();
    }

    private Optional<String> findConflict(String index, FollowedIndex link, ClusterId source, ClusterId target) {
        if (!link.sourceCluster().equals(forward.source().clusterUuid())) {
            return Optional.of(target + " was copied from a cluster with another UUID than " + source + " has now");
        }
        if (link.isTurned()) {
            return Optional.of("a rewind of " + index + " in the other direction had begun");
        }
        if (forward.source().find(index, link.sourceUuid()) == null) {
            return Optional.of(source + " has deleted or replaced " + index + " since it was copied");
        }
        if (link.targetUuid() != null && forward.target().find(index, link.targetUuid()) == null) {
            return Optional.of(target + " has deleted or replaced its copy of " + index);
        }
        return Optional.empty();
    }

    private SortedMap<String, FollowedIndex> selected(Registry registry) {
        var links = new TreeMap<>(registry.links());
        links.entrySet().removeIf(link -> !forward.selection().claims(link.getKey(), link.getValue()));
        return links;
    }
}
