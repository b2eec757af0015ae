package io.evenkeel.writer.restore;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.writer.Obstacle;
import io.evenkeel.writer.ObstacleException;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A snapshot repository that is registered in the cluster to restore. */
record SnapshotRepository(ClusterClient cluster, String name) {

    /**
     * Marks an index as our unfinished restore, from the moment that it exists. Elasticsearch refuses settings that it
     * does not know, so this is an allocation filter on an attribute that no node has.
     */
    private static final String MARK = "index.routing.allocation.exclude.evenkeel_restore";
    private static final Duration POLL = Duration.ofMillis(500);

    /** @param restoredFrom uuid of the snapshot if the index is our unfinished restore; otherwise empty */
    record Existing(String index, String restoredFrom) {}

    /** Newest first. Partial and failed snapshots are left out. */
    List<Snapshot> snapshots() throws ClusterException {
        return cluster.get("/_snapshot/" + encode(name) + "/_all")
                .orThrow()
                .path("snapshots")
                .valueStream()
                .filter(snapshot -> snapshot.path("state").asText().equals("SUCCESS"))
                .map(snapshot -> new Snapshot(snapshot.path("snapshot").asText(), snapshot.path("uuid").asText(),
                        Instant.ofEpochMilli(snapshot.path("start_time_in_millis").asLong()),
                        Instant.ofEpochMilli(snapshot.path("end_time_in_millis").asLong()),
                        Stream.of("indices", "data_streams")
                                .flatMap(list -> snapshot.path(list).valueStream())
                                .map(JsonNode::asText)
                                .toList()))
                .sorted(Comparator.comparing(Snapshot::startedAt).reversed())
                .toList();
    }

    /** The index with this name or alias, also if it is closed or has no active shard. */
    Optional<Existing> find(String index) throws ClusterException {
        var answer = cluster
                .get("/" + encode(index) + "/_settings?flat_settings=true&ignore_unavailable=" + index.contains(","));
        if (answer.isIndexNotFound()) {
            return Optional.empty();
        }
        return answer.orThrow()
                .properties()
                .stream()
                .findFirst()
                .map(found -> new Existing(found.getKey(), found.getValue().path("settings").path(MARK).asText()));
    }

    /**
     * Starts the restore unless it has been started, and returns when all primary shards are active.
     *
     * @param unblocks whether to drop the write blocks that the snapshot has, which would stop a replay
     */
    void restore(Snapshot snapshot, String index, boolean unblocks, Progress progress)
            throws ClusterException, InterruptedException {
        // Elasticsearch would overwrite a closed index.
        var existing = find(index);
        if (existing.isEmpty()) {
            var request =
                    JsonNodeFactory.instance.objectNode().put("indices", index).put("include_global_state", false);
            if (unblocks) {
                request.put("ignore_index_settings", "index.blocks.*");
            }
            request.putObject("index_settings").put(MARK, snapshot.uuid());
            cluster.send("POST", "/_snapshot/" + encode(name) + "/" + encode(snapshot.name()) + "/_restore",
                    request.toString()).orThrow();
        } else if (!existing.get().restoredFrom().equals(snapshot.uuid())) {
            throw new ObstacleException(Obstacle.Kind.UNSAFE
                    .because("index " + index + " exists, and a restore never overwrites an index"));
        }
        while (!isRestored(index)) {
            var sizes = cluster.get("/" + encode(index) + "/_recovery").orThrow();
            progress.report(index + ": restoring", sum(sizes, "recovered_in_bytes"),
                    Math.max(1, sum(sizes, "total_in_bytes")));
            Thread.sleep(POLL);
        }
        progress.report(index + ": restoring", 1, 1);
    }

    private static long sum(JsonNode indices, String field) {
        return indices.valueStream()
                .flatMap(index -> index.path("shards").valueStream())
                .mapToLong(shard -> shard.at("/index/size/" + field).asLong())
                .sum();
    }

    private boolean isRestored(String index) throws ClusterException {
        var health = cluster.get("/_cluster/health/" + encode(index) + "?level=indices").orThrow();
        // An index is yellow while it is restored.
        if (health.path("status").asText().equals("red")) {
            throw new ObstacleException(Obstacle.Kind.REFUSED
                    .because("a shard of " + index + " can't be restored. GET /_cluster/allocation/explain says why"));
        }
        return !health.path("indices").isEmpty() && health.path("indices")
                .valueStream()
                .allMatch(each -> each.path("active_primary_shards").equals(each.path("number_of_shards")));
    }

    void markFinished(String index) throws ClusterException {
        cluster.send("PUT", "/" + encode(index) + "/_settings", "{\"" + MARK + "\": null}").orThrow();
    }

    private static String encode(String segment) {
        return URLEncoder.encode(segment, UTF_8);
    }
}
