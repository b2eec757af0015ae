package io.evenkeel.elasticsearch.definition;

import io.evenkeel.core.decision.event.FallbackAlias;
import java.util.List;

/**
 * The names that belong to one cluster, because the engine or Evenkeel keeps its own state under them. Replication
 * copies no index, alias or template with such a name, and a comparison ignores them.
 */
public final class ReservedNames {

    /** The hidden index with the registry and the positions of replication. */
    public static final String REPLICATION_STATE = "evenkeel-replication";
    /** The hidden index in which a rewind saves the writes that it undoes. */
    public static final String UNREPLICATED_WRITES = "evenkeel-unreplicated";
    /** The prefix of the hidden copies that a target keeps of deleted or resynced indices. */
    public static final String RETIRED_PREFIX = "evenkeel-retired-";
    /** The prefix of the templates that exist only while replication creates an index. */
    public static final String TEMPORARY_PREFIX = "evenkeel-creating-";

    private static final List<String> NAMES =
            List.of(FallbackAlias.CANARY_INDEX, REPLICATION_STATE, UNREPLICATED_WRITES);
    private static final List<String> PREFIXES = List.of(".", FallbackAlias.PREFIX, RETIRED_PREFIX, TEMPORARY_PREFIX);

    private ReservedNames() {}

    public static boolean contains(String name) {
        return NAMES.contains(name) || PREFIXES.stream().anyMatch(name::startsWith);
    }
}
