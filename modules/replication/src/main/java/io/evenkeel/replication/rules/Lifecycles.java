package io.evenkeel.replication.rules;

import io.evenkeel.elasticsearch.definition.Lifecycle;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The policies that are switched off in a cluster, stored as one document there. Each entry is removed when the cluster
 * is active and its policy is switched on.
 *
 * @param indices by index name
 */
public record Lifecycles(Map<String, Lifecycle> indices) {

    public static final Lifecycles NONE = new Lifecycles(Map.of());

    public Lifecycles {
        indices = Map.copyOf(indices);
    }

    /** Replaces the entries of the names in the scope. */
    public Lifecycles replace(Predicate<String> isInScope, Map<String, Lifecycle> next) {
        var changed = new HashMap<>(indices);
        changed.keySet().removeIf(isInScope);
        changed.putAll(next);
        return new Lifecycles(changed);
    }
}
