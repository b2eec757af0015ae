package io.evenkeel.probe.discovery;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A configured node. Empty values are read from Elasticsearch.
 *
 * @param name its {@code node.name}
 * @param url {@code http(s)://host:port}; may be null once Elasticsearch lists the node
 * @param zone may be empty
 * @param roles may be empty
 */
public record StaticNode(String name, @Nullable String url, String zone, Set<String> roles) {
    public StaticNode {
        roles = Set.copyOf(roles);
    }
}
