package io.evenkeel.replication.lifecycle;

import static java.util.Objects.requireNonNull;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.definition.Lifecycle;
import io.evenkeel.elasticsearch.definition.Policy;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Selection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Switches the lifecycle policies of indices in one cluster on or off. The stored {@link Lifecycles} have an entry for
 * as long as a policy may be off, so each step can be repeated after a crash, or by a second process.
 *
 * @param events receives a message for each change
 */
public record LifecycleSwitch(ReplicatedCluster cluster, Consumer<String> events) {

    /** Reads the lifecycles of these indices, by name. A closed index is left out, because it cannot be changed. */
    Map<String, Lifecycle> read(Collection<IndexMetadata> indices) throws ClusterException {
        var names = indices.stream().filter(LifecycleSwitch::isChangeable).map(IndexMetadata::name).toList();
        return cluster.lifecycles().read(cluster.lifecycles().readSettings(names), cluster.hasIsm());
    }

    static boolean isChangeable(IndexMetadata index) {
        return index.isOpen() && !index.hidesMetadata();
    }

    private Map<String, Lifecycle> readManaged(Collection<IndexMetadata> indices) throws ClusterException {
        var managed = new TreeMap<>(read(indices));
        managed.values().removeIf(lifecycle -> lifecycle.policy() == null);
        return managed;
    }

    /** Switches the policies of these indices off, and returns a message for each index whose policy stays on. */
    public List<String> switchOff(Collection<IndexMetadata> indices) throws ClusterException {
        var managed = readManaged(indices);
        if (!managed.isEmpty()) {
            var missing = new HashMap<>(managed);
            missing.keySet().removeAll(cluster.store().readLifecycles().indices().keySet());
            cluster.store().replaceLifecycles(_ -> false, missing);
        }
        var problems = new ArrayList<String>();
        for (var each : managed.entrySet()) {
            try {
                cluster.lifecycles().switchOff(each.getKey(), each.getValue().kind());
                events.accept(describe(each.getKey(), each.getValue()) + " is switched off");
            } catch (ClusterException failed) {
                problems.add(describe(each.getKey(), each.getValue()) + " is still on: " + describeRefusal(failed));
            }
        }
        return problems;
    }

    /** Switches the noted policies of the selection on, and returns a message for each index whose policy stays off. */
    public List<String> switchOn(Selection selection) throws ClusterException {
        var noted = cluster.store().readLifecycles().indices();
        if (noted.isEmpty()) {
            return List.of();
        }
        var due = cluster.state()
                .readCatalog(Set.copyOf(selection.patterns()))
                .indices()
                .values()
                .stream()
                .filter(index -> noted.containsKey(index.name()) && isChangeable(index))
                .filter(index -> selection.findPattern(index).isPresent() && selection.findRefusal(index).isEmpty())
                .toList();
        var done = new HashSet<>(readManaged(due).keySet());
        var policies = new PolicyCache(cluster);
        var problems = new ArrayList<String>();
        for (var index : due.stream().filter(each -> !done.contains(each.name())).toList()) {
            var lifecycle = requireNonNull(noted.get(index.name()));
            try {
                switchOn(index.name(), lifecycle, policies);
                done.add(index.name());
            } catch (ClusterException failed) {
                problems.add(describe(index.name(), lifecycle) + " is still off: " + describeRefusal(failed));
            }
        }
        cluster.store().replaceLifecycles(done::contains, Map.of());
        return problems;
    }

    private void switchOn(String index, Lifecycle lifecycle, PolicyCache policies) throws ClusterException {
        var policy = policies.find(lifecycle);
        if (policy.isPresent() && policy.get().definition().isMissingNode()) {
            throw FailureCode.BLOCKED.exception("that cluster lacks the policy. Create it there");
        }
        var action = policy.flatMap(Policy::findUnsupportedAction);
        if (action.isPresent()) {
            throw FailureCode.BLOCKED.exception(describeUnsupported(action.get()));
        }
        cluster.lifecycles().switchOn(index, lifecycle);
        if (policy.isPresent()) {
            events.accept(describe(index, lifecycle) + " is switched on");
        }
    }

    static String describeUnsupported(String action) {
        return "it has the action " + action
                + ", which replication cannot follow. Remove that action, or attach a policy yourself";
    }

    private String describe(String index, Lifecycle lifecycle) {
        return index + ": its policy " + (lifecycle.policy() == null ? "" : lifecycle.policy() + " ") + "in "
                + cluster.client().name();
    }

    /** Returns the message of a failure that concerns one index, and throws any other. */
    private static String describeRefusal(ClusterException failed) throws ClusterException {
        if (Failure.of(failed).effect() == FailureCode.Effect.RETRY) {
            throw failed;
        }
        return String.valueOf(failed.getMessage());
    }
}
