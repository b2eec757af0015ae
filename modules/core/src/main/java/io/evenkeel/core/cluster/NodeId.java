package io.evenkeel.core.cluster;

/**
 * A node by its cluster and a name that is unique there; {@code cluster/name} in record keys. Usually this is its
 * {@code node.name}.
 */
public record NodeId(ClusterId cluster, String name) implements Comparable<NodeId> {
    public NodeId {
        Names.checked("node name", name);
    }

    /**
     * Parses {@code cluster/name}.
     *
     * @throws IllegalArgumentException if there is no slash, or a part is not a valid name
     */
    public static NodeId parse(String key) {
        if (Subject.parse(key) instanceof Subject.Node node) {
            return node.id();
        }
        throw new IllegalArgumentException("node key must be cluster/name, was '" + key + "'");
    }

    /** For a {@code node.name}, which may be any text. Replaces the characters that a key can't have with {@code _}. */
    public static NodeId of(ClusterId cluster, String nodeName) {
        return new NodeId(cluster, nameOf(nodeName));
    }

    /** The name that a node gets from its {@code node.name}, if no other node has it. */
    public static String nameOf(String nodeName) {
        return Names.allowed(nodeName);
    }

    /** Another name for a node whose {@code node.name} is taken: with the first characters of its node id. */
    public NodeId with(String elasticsearchId) {
        return new NodeId(cluster, Names.allowed(name, elasticsearchId));
    }

    @Override
    public int compareTo(NodeId other) {
        int byCluster = cluster.compareTo(other.cluster);
        return byCluster != 0 ? byCluster : name.compareTo(other.name);
    }

    @Override
    public String toString() {
        return cluster + "/" + name;
    }
}
