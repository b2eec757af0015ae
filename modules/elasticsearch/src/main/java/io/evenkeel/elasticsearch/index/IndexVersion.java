package io.evenkeel.elasticsearch.index;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * The version that has created an index, as in {@code index.version.created}. The index keeps the routing and the
 * defaults of that version through every upgrade, but a copy gets those of its own cluster.
 */
public record IndexVersion(int id) {

    /** OpenSearch sets this bit, to tell its versions from those of Elasticsearch. */
    private static final int OPENSEARCH = 1 << 27;
    /** Elasticsearch's {@code IndexVersions.MOD_ROUTING_FUNCTION}, which came with 9.4. */
    private static final int ROUTES_BY_REMAINDER = 9_064_000;

    /** Returns the version that a node, as {@code _nodes} describes it, gives to a new index. */
    public static IndexVersion ofNode(JsonNode node) {
        if (node.has("index_version")) {
            return new IndexVersion(node.path("index_version").asInt());
        }
        String[] parts = node.path("version").asText().split("\\.", -1);
        int major = Integer.parseInt(parts[0]);
        int id = idOf(major, Integer.parseInt(parts[1]));
        // The response names no engine, but replication supports no Elasticsearch before 7.
        return new IndexVersion(major < 7 ? id | OPENSEARCH : id);
    }

    private static int idOf(int major, int minor) {
        return major * 1_000_000 + minor * 10_000;
    }

    public boolean isOpenSearch() {
        return (id & OPENSEARCH) != 0;
    }

    public boolean isElasticsearchSince(int first) {
        return !isOpenSearch() && id >= first;
    }

    public boolean isOpenSearchSince(int major, int minor) {
        return isOpenSearch() && (id ^ OPENSEARCH) >= idOf(major, minor);
    }

    /**
     * Returns whether the shard of a document is its hash modulo the number of shards. Otherwise the hash is taken
     * modulo the number of routing shards, and each shard has a range of the results. Both ways agree if there is one
     * shard, or one routing shard for each shard.
     */
    public boolean routesByRemainder() {
        return isElasticsearchSince(ROUTES_BY_REMAINDER);
    }
}
