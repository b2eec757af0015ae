package io.evenkeel.probe.http;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * The disk watermarks of a node. Recent versions of Elasticsearch report them with each data path. For other nodes, the
 * defaults apply: a share of the disk, which Elasticsearch caps at a headroom since 8.5, and OpenSearch never does.
 */
public enum Watermark {
    HIGH("high_watermark_free_space_in_bytes", 0.10, 150L << 30),
    FLOOD_STAGE("flood_stage_free_space_in_bytes", 0.05, 100L << 30);

    /** Requests the version of the node that responds. */
    public static final String VERSION = "/_nodes/_local/_none?filter_path=nodes.*.version";

    private final String field;
    private final double freeShare;
    private final long maxHeadroom;

    Watermark(String field, double freeShare, long maxHeadroom) {
        this.field = field;
        this.freeShare = freeShare;
        this.maxHeadroom = maxHeadroom;
    }

    /** Returns whether a data path in these node statistics reports no watermark, and is large enough for the cap. */
    public boolean dependsOnVersion(JsonNode nodes) {
        return nodes.valueStream()
                .flatMap(node -> node.at("/fs/data").valueStream())
                .anyMatch(path -> freeBytes(path, true) != freeBytes(path, false));
    }

    /** Returns whether the version in a response to {@link #VERSION} caps the watermarks. */
    public static boolean hasHeadroom(JsonNode response) {
        return response.findPath("version").asText().matches("(8\\.([5-9]|\\d\\d)|(9|\\d\\d)\\.\\d+)\\..*");
    }

    /** Returns the free space below which a data path is beyond this watermark. */
    public long freeBytes(JsonNode path, boolean hasHeadroom) {
        long share = Math.round(path.path("total_in_bytes").asLong() * freeShare);
        return path.path(field).asLong(hasHeadroom ? Math.min(maxHeadroom, share) : share);
    }
}
