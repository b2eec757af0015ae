package io.evenkeel.elasticsearch.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.NodePreferenceException;
import java.time.Duration;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Directs the searches of one cluster to its primary shards. Every search whose count decides something goes through
 * this class. Thread-safe.
 *
 * <p>
 * With OpenSearch's segment replication, which remote storage implies, a refresh reaches only the primary, and a
 * replica shows the documents later. Elasticsearch has no preference for the primary, and needs none: a write and a
 * refresh return only once every in-sync copy has executed them.
 */
public final class PrimaryPreference {

    /** How long searches omit a preference that was rejected. The same URL may later lead to another engine. */
    private static final Duration RETRY_AFTER = Duration.ofMinutes(1);
    private static final Pattern ONE_SHARD = Pattern.compile("preference=_shards:\\d+(?=&|$)");

    /** Sends a search with any HTTP client, and returns the response regardless of its status. */
    @FunctionalInterface
    public interface Search<R, E extends Exception> {
        R send(String path) throws E;
    }

    private volatile Deadline isRejectedUntil = Deadline.after(Duration.ZERO);

    /**
     * Sends a search to the primaries. If the cluster rejects that preference, it sends the search as it is.
     *
     * @param path must have a query parameter. A search that already names a shard copy, or that names no index because
     *     it reads a point in time, is not changed
     * @param bodyOf returns the body of a response
     */
    public <R, E extends Exception> R search(String path, Search<R, E> search, Function<R, JsonNode> bodyOf) throws E {
        String preferring = prefer(path);
        if (!preferring.equals(path) && isRejectedUntil.hasPassed()) {
            var response = search.send(preferring);
            if (!isRejection(bodyOf.apply(response).path("error"))) {
                return response;
            }
            isRejectedUntil = Deadline.after(RETRY_AFTER);
        }
        return search.send(path);
    }

    private static String prefer(String path) {
        if (path.startsWith("/_search") || path.contains("preference=")) {
            return ONE_SHARD.matcher(path).replaceFirst("$0%7C_primary");
        }
        return path + "&preference=_primary";
    }

    /** Early versions of OpenSearch lack the preference too, or reject it if their zones have weights. */
    private static boolean isRejection(JsonNode error) {
        return error.path("type").asText().equals(NodePreferenceException.TYPE)
                || error.toString().contains("no Preference for [_primary]");
    }
}
