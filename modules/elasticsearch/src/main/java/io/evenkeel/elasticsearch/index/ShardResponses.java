package io.evenkeel.elasticsearch.index;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.NodePreferenceException;
import io.evenkeel.elasticsearch.UnreadableResponseException;
import io.evenkeel.elasticsearch.client.ClusterResponse;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether all shards have responded to a request. No I/O.
 *
 * <p>
 * Both engines return status 200 for a partial result, in which the documents of a missing shard look deleted. So every
 * read whose result can cause a write, a delete or a verdict must pass one of these checks.
 */
public final class ShardResponses {

    private ShardResponses() {}

    /**
     * Returns the body of the response to a search, a scroll or a refresh.
     *
     * @param index the index name, for the error message
     * @throws ClusterException if the request has failed, or its result is partial
     */
    public static JsonNode requireAll(ClusterResponse response, String index) throws ClusterException {
        var body = requireReadable(response, index);
        int shards = body.at("/_shards/total").asInt();
        // OpenSearch does not count a lost shard as failed, so also compare the successful shards with the total. That
        // does not work for a refresh, whose total includes unassigned replicas.
        boolean lacksShard = (body.has("hits") || body.has("count")) && body.at("/_shards/successful").asInt() < shards;
        if (body.path("timed_out").asBoolean() || body.at("/_shards/failed").asInt() > 0 || shards == 0 || lacksShard) {
            throw ClusterException.Kind.UNAVAILABLE.exception(describePartial(response, index));
        }
        return body;
    }

    /**
     * Returns the items of a multi-get response, which reports a failed shard separately for each document.
     *
     * @param requested the number of ids in the request
     * @param ignoredErrors the error types that count as "not found"
     */
    static List<JsonNode> requireAllDocuments(ClusterResponse response, String index, int requested,
            Set<String> ignoredErrors) throws ClusterException {
        var documents = requireReadable(response, index).path("docs").valueStream().toList();
        var error = documents.stream()
                .filter(document -> !document.has("found"))
                .map(document -> document.at("/error/type").asText())
                .filter(type -> !ignoredErrors.contains(type))
                .findFirst();
        if (error.filter(NodePreferenceException.TYPE::equals).isPresent()) {
            throw new NodePreferenceException(response.cluster());
        }
        if (error.isPresent() || documents.size() != requested) {
            throw ClusterException.Kind.UNAVAILABLE
                    .exception(describePartial(response, index) + error.map(": "::concat).orElse(""));
        }
        return documents;
    }

    /**
     * Returns the lowest shard number whose primary has reported no statistics. Empty if all have.
     *
     * @param stats null if the response lacks the whole index
     * @param shards the {@code number_of_shards} of the index
     */
    public static OptionalInt findMissingPrimary(@Nullable IndexStats stats, int shards) {
        return IntStream.range(0, shards)
                .filter(shard -> stats == null || !stats.primaries().containsKey(shard))
                .findFirst();
    }

    private static JsonNode requireReadable(ClusterResponse response, String index) throws ClusterException {
        if (response.isUnreadable()) {
            throw new UnreadableResponseException(response.failure().getMessage(), null);
        }
        var body = response.orThrow();
        if (body.isMissingNode()) {
            throw new UnreadableResponseException(
                    "the response of " + response.cluster() + " for " + index + " is not valid JSON", null);
        }
        return body;
    }

    private static String describePartial(ClusterResponse response, String index) {
        return "not all shards of " + index + " have responded in " + response.cluster();
    }
}
