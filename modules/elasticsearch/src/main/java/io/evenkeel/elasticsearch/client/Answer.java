package io.evenkeel.elasticsearch.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.login.AwsRefusal;
import java.util.StringJoiner;

/**
 * The response to a request, or to one item of a bulk request.
 *
 * @param body a missing node if it is not JSON
 * @param cluster its name in errors
 */
public record Answer(int status, JsonNode body, String cluster) {

    /** For errors about status 413. */
    public static final String REQUEST_LIMIT =
            "http.max_content_length of the cluster, or the limit of its instance type on Amazon";

    static final String UNNAMED = "the cluster";

    private static final int LONGEST_ERROR = 2_000;

    public Answer(int status, JsonNode body) {
        this(status, body, UNNAMED);
    }

    public boolean isSuccess() {
        return status / 100 == 2;
    }

    /** Such as {@code index_not_found_exception}; empty if there is none. */
    public String errorType() {
        return body.at("/error/type").asText();
    }

    public boolean isIndexNotFound() {
        return errorType().equals("index_not_found_exception");
    }

    /** Whether a new index was refused for its shards. Both engines say so only in the reason. */
    public boolean exceedsShardLimit() {
        return body.at("/error/reason").asText().contains("shards open");
    }

    /** Whether a setting was refused because the index is open. Both engines say so only in the reason. */
    public boolean needsClosedIndex() {
        return body.at("/error/reason").asText().contains("non dynamic setting");
    }

    /** Status, type, reason and causes. The answer to a write may quote the document. */
    public String error() {
        if (errorType().isEmpty()) {
            return AwsRefusal.in(status, body)
                    .orElse("HTTP " + status + (status == 413 ? ": the request is larger than " + REQUEST_LIMIT : ""));
        }
        var text = new StringJoiner(", caused by ", status + " ", "");
        for (var error = body.path("error"); error.isObject(); error = error.path("caused_by")) {
            text.add(error.path("type").asText() + ": " + error.path("reason").asText());
        }
        String advice = exceedsShardLimit() ? " Delete indices there, or raise cluster.max_shards_per_node" : "";
        return text.toString().substring(0, Math.min(text.length(), LONGEST_ERROR)) + advice;
    }

    /** The exception for a response that is no success. */
    public ClusterException failure() {
        // A full disk is a block with 429. A missing master is a block with 503.
        boolean isBusy = status == 429 && !errorType().equals("cluster_block_exception");
        var kind = status / 100 == 4 && !isBusy ? ClusterException.Kind.REFUSED : ClusterException.Kind.UNAVAILABLE;
        return kind.exception(cluster + " answers " + error());
    }

    /** The body of a success. */
    public JsonNode orThrow() throws ClusterException {
        if (!isSuccess()) {
            throw failure();
        }
        return body;
    }
}
