package io.evenkeel.writer.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.evenkeel.core.text.UrlText;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.snapshot.SnapshotRepository;
import io.evenkeel.writer.WriteFailure;
import io.evenkeel.writer.WriteFailureException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Restores indices from the snapshots that users have taken.
 *
 * @param name the name of the repository in the cluster to restore
 */
record SnapshotRestore(ClusterClient cluster, String name) {

    /**
     * The setting that marks an index as an unfinished restore from the moment it is created. Elasticsearch rejects
     * unknown settings, so this is an allocation filter on an attribute that no node has.
     */
    private static final String MARK = "index.routing.allocation.exclude.evenkeel_restore";
    private static final Duration POLL = Duration.ofMillis(500);

    /**
     * An index that already exists.
     *
     * @param restoredFrom the UUID of the snapshot if the index is an unfinished restore, and otherwise an empty string
     */
    record Existing(String index, String restoredFrom) {}

    /** Returns the snapshots, newest first. Partial and failed snapshots are omitted. */
    List<Snapshot> snapshots() throws ClusterException {
        return repository().list()
                .stream()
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

    /** Finds the index with this name or alias, even if it is closed or has no active shard. */
    Optional<Existing> find(String index) throws ClusterException {
        var answer = cluster.get("/" + UrlText.encode(index) + "/_settings?flat_settings=true&ignore_unavailable="
                + index.contains(","));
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
     * Starts the restore unless it has already been started, and waits until all primary shards are active.
     *
     * @param unblocks whether to remove the write blocks that the snapshot contains, which would stop a replay
     */
    void restore(Snapshot snapshot, String index, boolean unblocks, Progress progress)
            throws ClusterException, InterruptedException {
        // Check whether the index exists, because a restore in Elasticsearch would overwrite a closed index.
        var existing = find(index);
        if (existing.isEmpty()) {
            var request = JsonNodeFactory.instance.objectNode();
            if (unblocks) {
                request.put("ignore_index_settings", "index.blocks.*");
            }
            request.putObject("index_settings").put(MARK, snapshot.uuid());
            repository().restore(snapshot.name(), index, request).orThrow();
        } else if (!existing.get().restoredFrom().equals(snapshot.uuid())) {
            throw new WriteFailureException(WriteFailure.Kind.UNSAFE
                    .because("index " + index + " exists, and a restore never overwrites an index"));
        }
        while (!isRestored(index)) {
            var download = repository().readDownload(index);
            progress.report(index + ": restoring", download.doneBytes(), Math.max(1, download.totalBytes()));
            Thread.sleep(POLL);
        }
        progress.report(index + ": restoring", 1, 1);
    }

    private SnapshotRepository repository() {
        return new SnapshotRepository(cluster, name);
    }

    private boolean isRestored(String index) throws ClusterException {
        var health = cluster.get("/_cluster/health/" + UrlText.encode(index) + "?level=indices").orThrow();
        // An index is yellow while it is being restored, so red means that the restore has failed.
        if (health.path("status").asText().equals("red")) {
            throw new WriteFailureException(WriteFailure.Kind.REFUSED
                    .because("a shard of " + index + " can't be restored. GET /_cluster/allocation/explain says why"));
        }
        return !health.path("indices").isEmpty() && health.path("indices")
                .valueStream()
                .allMatch(each -> each.path("active_primary_shards").equals(each.path("number_of_shards")));
    }

    void markFinished(String index) throws ClusterException {
        cluster.send("PUT", "/" + UrlText.encode(index) + "/_settings", "{\"" + MARK + "\": null}").orThrow();
    }
}
