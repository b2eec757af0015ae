package io.evenkeel.core.cluster;

import org.jspecify.annotations.Nullable;

/**
 * A node as Elasticsearch identifies it.
 *
 * @param id its node id. A node keeps it as long as it keeps its data; null until the node has joined
 * @param name its {@code node.name}, which may be any text. Several nodes may have the same
 * @param problem why it can't be probed; null if it can
 */
public record Member(@Nullable String id, String name, @Nullable String problem) {

    /** A node that has not joined yet, or whose id does not matter. */
    public static Member named(String name) {
        return new Member(null, name, null);
    }
}
