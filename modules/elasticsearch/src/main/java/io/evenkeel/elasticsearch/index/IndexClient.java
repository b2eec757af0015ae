package io.evenkeel.elasticsearch.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.Answer;
import io.evenkeel.elasticsearch.client.ClusterClient;
import java.net.URLEncoder;
import java.util.HashMap;
import java.util.Map;

/**
 * Sends requests to one index of a cluster. Thread-safe.
 *
 * @param name of the index, its alias or its data stream
 * @param appends whether documents are only created, so that the name may stand for several indices
 */
public record IndexClient(ClusterClient cluster, String name, boolean appends) {

    /** The statistics of each open index that the name stands for, by index name. */
    public Map<String, IndexStats> readStats() throws ClusterException {
        return IndexStats.read(cluster, path(), appends);
    }

    /** The global checkpoint of each active primary shard: all its copies have every write up to this number. */
    public Map<Storage.Shard, Long> readCheckpoints() throws ClusterException {
        var checkpoints = new HashMap<Storage.Shard, Long>();
        readStats().forEach((index, stats) -> stats.primaries()
                .forEach((number, primary) -> checkpoints.put(new Storage.Shard(index, number), primary.checkpoint())));
        return checkpoints;
    }

    /** Makes each applied write searchable. */
    public void refresh() throws ClusterException {
        complete(cluster.send("POST", path() + "/_refresh?" + skipClosed(), ""));
    }

    /** @throws ClusterException also if the result is partial */
    public JsonNode search(Map<String, ?> request) throws ClusterException {
        return complete(cluster.search(searchPath(), request, true));
    }

    String searchPath() {
        return path() + "/_search?allow_partial_search_results=false&" + skipClosed();
    }

    String searchPath(Storage.Shard shard) {
        return pathOf(shard.index()) + "/_search?allow_partial_search_results=false&preference=_shards:"
                + shard.number();
    }

    public String path() {
        return "/" + encode(name);
    }

    /** Of one of the indices that the name stands for. A user may have privileges only on an alias. */
    public String pathOf(String member) {
        return appends ? "/" + encode(member) : path();
    }

    /** For the path of a URL. */
    public static String encode(String name) {
        return URLEncoder.encode(name, UTF_8).replace("+", "%20");
    }

    /** Teams close the old indices of a rollover. These count as expired. */
    private String skipClosed() {
        return "ignore_unavailable=" + appends;
    }

    /** Returns the body of a response about this index, if all shards have responded. */
    public JsonNode complete(Answer answer) throws ClusterException {
        return ShardResponses.requireAll(answer, name);
    }
}
