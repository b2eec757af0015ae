package io.evenkeel.elasticsearch.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.auth.AwsRefusal;
import java.util.StringJoiner;

/**
 * The response to a request, or to one item of a bulk request.
 *
 * @param body the parsed body; a missing node if it is not JSON
 * @param cluster the name of the cluster, for error messages
 */
public record ClusterResponse(int status, JsonNode body, String cluster) {

    /** The text with which error messages about status 413 name the request size limit. */
    public static final String REQUEST_LIMIT =
            "http.max_content_length of the cluster, or the limit of its instance type on Amazon";

    static final String UNNAMED = "the cluster";

    private static final int LONGEST_ERROR = 2_000;

    public ClusterResponse(int status, JsonNode body) {
        this(status, body, UNNAMED);
    }

    public boolean isSuccess() {
        return status / 100 == 2;
    }

    /** Returns the error type, such as {@code index_not_found_exception}, or an empty string if there is none. */
    public String errorType() {
        return body.at("/error/type").asText();
    }

    public boolean isIndexNotFound() {
        return errorType().equals("index_not_found_exception");
    }

    /**
     * Returns whether a read may have failed because of one of its documents. Both engines store some documents, such
     * as UTF-16, that break every response that contains them.
     */
    public boolean isUnreadable() {
        return status == 500;
    }

    /**
     * Returns whether the request was rejected because of the shard limit. Both engines show that only in the reason
     * text.
     */
    public boolean exceedsShardLimit() {
        return body.at("/error/reason").asText().contains("shards open");
    }

    /**
     * Returns whether a setting was rejected because the index is open. Both engines show that only in the reason text.
     */
    public boolean needsClosedIndex() {
        return body.at("/error/reason").asText().contains("non dynamic setting");
    }

    /**
     * Returns whether a search was rejected because the cluster lacks Painless, or forbids the type or the context of
     * its script. Both engines show that only in the reason text.
     */
    boolean rejectsScripts() {
        return status == 400 && body.at("/error/root_cause/0/reason")
                .asText()
                .matches("script_lang not supported .*|cannot execute .*scripts.*");
    }

    /** Describes the error with its status, type, reason and causes. For a write, the text may quote the document. */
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

    /** Returns the exception for an unsuccessful response. */
    public ClusterException failure() {
        // Status 429 normally means that the cluster is busy, but a full disk is a cluster block with the same status,
        // and needs an operator. A missing master is a block with status 503, and so is retried.
        boolean isBusy = status == 429 && !errorType().equals("cluster_block_exception");
        var kind = status / 100 == 4 && !isBusy ? ClusterException.Kind.REFUSED : ClusterException.Kind.UNAVAILABLE;
        // The remedy comes first, because the engine's text is long, and some places shorten it.
        String remedy = status == 403 && errorType().equals("security_exception")
                ? " denies a privilege, which 'evenkeel prepare --yes' grants to Evenkeel's own users. It"
                : "";
        return new ClusterException(kind, cluster, cluster + remedy + " responds with " + error(), null);
    }

    /** Returns the body of a successful response, and throws {@link #failure} otherwise. */
    public JsonNode orThrow() throws ClusterException {
        if (!isSuccess()) {
            throw failure();
        }
        return body;
    }
}
