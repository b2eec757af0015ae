package io.evenkeel.elasticsearch.snapshot;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.core.text.UrlText;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.client.ClusterResponse;
import io.evenkeel.elasticsearch.client.Sources;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A snapshot repository, as one cluster has registered it. No method changes the registration. Thread-safe.
 */
public record SnapshotRepository(ClusterClient cluster, String name) {

    /**
     * How a cluster has registered a repository.
     *
     * @param type such as {@code s3} or {@code fs}
     */
    public record Registration(String type, JsonNode settings) {

        public boolean isReadOnly() {
            return type.equals("url") || settings.path("readonly").asBoolean();
        }
    }

    /** Returns empty if the cluster has no repository with this name. */
    public Optional<Registration> readRegistration() throws ClusterException {
        var response = cluster.get(path());
        if (response.errorType().equals("repository_missing_exception")) {
            return Optional.empty();
        }
        var found = response.orThrow().path(name);
        return Optional.of(new Registration(found.path("type").asText(), found.path("settings")));
    }

    /** Describes all snapshots, whatever their state. That is expensive in a large repository. */
    public List<JsonNode> list() throws ClusterException {
        return cluster.get(path("_all")).orThrow().path("snapshots").valueStream().toList();
    }

    /** Describes one snapshot. See {@link #isMissing}. */
    public ClusterResponse describe(String snapshot) throws ClusterException {
        return cluster.get(path(snapshot));
    }

    /** Returns whether a response says that the repository lacks the snapshot. */
    public static boolean isMissing(ClusterResponse response) {
        return response.errorType().equals("snapshot_missing_exception");
    }

    /**
     * Starts a snapshot of one index. It may end as {@code PARTIAL}, because the engines would otherwise refuse to
     * delete or close the index in the meantime.
     */
    public ClusterResponse start(String snapshot, String index) throws ClusterException {
        return cluster.send("PUT", path(snapshot),
                Sources.writeRequest(Map.of("indices", index, "include_global_state", false, "partial", true)));
    }

    /** Reads the progress of a running snapshot. The engines count a file only when it is complete. */
    public Transfer readUpload(String snapshot) throws ClusterException {
        var status = cluster.get(path(snapshot) + "/_status").orThrow().at("/snapshots/0");
        long total = status.at("/stats/incremental/size_in_bytes").asLong();
        return new Transfer(status.at("/stats/processed/size_in_bytes").asLong(total), total,
                Set.copyOf(status.findValuesAsText("node")).size());
    }

    /**
     * Starts to restore indices without the global state. Elasticsearch overwrites a closed index of the same name.
     *
     * @param options further fields of the request
     */
    public ClusterResponse restore(String snapshot, String indices, ObjectNode options) throws ClusterException {
        return cluster.send("POST", path(snapshot) + "/_restore",
                options.deepCopy().put("indices", indices).put("include_global_state", false).toString());
    }

    /** Reads the progress of the restore of these indices. */
    public Transfer readDownload(String indices) throws ClusterException {
        long done = 0;
        long total = 0;
        var nodes = new HashSet<String>();
        for (var index : cluster.get("/" + UrlText.encode(indices) + "/_recovery").orThrow()) {
            for (var shard : index.path("shards")) {
                if (shard.path("primary").asBoolean()) {
                    done += shard.at("/index/size/recovered_in_bytes").asLong();
                    total += shard.at("/index/size/total_in_bytes").asLong();
                    nodes.add(shard.at("/target/id").asText());
                }
            }
        }
        return new Transfer(done, total, nodes.size());
    }

    /** Deletes a snapshot if it exists, and aborts it if it is running. */
    public void delete(String snapshot) throws ClusterException {
        var response = cluster.send("DELETE", path(snapshot), "");
        if (!isMissing(response)) {
            response.orThrow();
        }
    }

    private String path() {
        return "/_snapshot/" + UrlText.encode(name);
    }

    private String path(String snapshot) {
        return path() + "/" + UrlText.encode(snapshot);
    }
}
