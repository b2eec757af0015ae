package io.evenkeel.core.cluster;

import java.util.HashMap;
import java.util.Map;

/**
 * Makes equal objects the same object: zones, roles, vantages and agents that many nodes have in common. Halves the
 * memory of a node. Only for immutable values; not thread-safe.
 */
public final class SharedParts {

    /** Bounds the memory. After a restart from empty, later objects are no longer shared with earlier ones. */
    private static final int MOST = 50_000;

    private final Map<Object, Object> parts = new HashMap<>();

    /** The first object that was equal to this one. */
    @SuppressWarnings("unchecked") // Equal values are of the same type.
    public <T> T same(T part) {
        if (parts.size() >= MOST) {
            parts.clear();
        }
        var known = parts.putIfAbsent(part, part);
        return known == null ? part : (T) known;
    }
}
