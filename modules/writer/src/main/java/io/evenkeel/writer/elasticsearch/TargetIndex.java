package io.evenkeel.writer.elasticsearch;

import static io.evenkeel.writer.Obstacle.Kind.UNAVAILABLE;
import static io.evenkeel.writer.Obstacle.Kind.UNSAFE;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.writer.ObstacleException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An index that the writer writes to. It needs the privileges {@code write}, {@code monitor},
 * {@code view_index_metadata} and {@code maintenance}.
 *
 * @param name of the index or its alias
 */
public record TargetIndex(ClusterClient cluster, String name) {

    private static final String STATS = "/_stats/docs?level=shards&filter_path=error,indices.*.uuid,"
            + "indices.*.primaries.docs.count,indices.*.shards.*.routing,"
            + "indices.*.shards.*.commit.user_data.history_uuid";
    private static final String DEFINITION = "?filter_path=error,*.aliases,*.data_stream,*.mappings._routing,"
            + "*.settings.index.number_of_shards,*.settings.index.translog";
    private static final String BULK =
            "/_bulk?timeout=10s&filter_path=error,items.*._index,items.*.status,items.*.error";

    /**
     * Empty if the index does not exist.
     *
     * @throws ObstacleException if its state is unknown, or the writer does not support it
     */
    public Optional<IndexState> read() throws ObstacleException {
        // Statistics first: a node that has no cluster state yet refuses them, instead of denying the index.
        var answer = cluster.get("/" + name + STATS);
        if (answer.errorType().equals("index_not_found_exception")) {
            return Optional.empty();
        }
        var stats = answer.orThrow().path("indices");
        var definitions = cluster.get("/" + name + DEFINITION).orThrow();
        require(definitions.size() <= 1, "is an alias of " + definitions.size()
                + " indices, so updates would duplicate documents. Point it to one index: rollover is not supported");
        var index = definitions.properties()
                .stream()
                .findFirst()
                .orElseThrow(() -> new ObstacleException(UNAVAILABLE.because("the cluster does not describe " + name)));
        requireSupported(index.getValue());
        var own = stats.path(index.getKey());
        int shards = index.getValue().at("/settings/index/number_of_shards").asInt();
        return Optional
                .of(new IndexState(index.getKey(), histories(own, shards), own.at("/primaries/docs/count").asLong()));
    }

    private void requireSupported(JsonNode definition) throws ObstacleException {
        require(!definition.has("data_stream"), "is a data stream, which can't update or delete by id. Use an index");
        require(!definition.at("/mappings/_routing/required").asBoolean()
                && !definition.path("aliases").path(name).has("index_routing"),
                "uses custom routing, which is not supported. Use an index without it");
        require(!definition.at("/settings/index/translog/durability").asText().equalsIgnoreCase("async"),
                "loses acknowledged writes in a crash. Set index.translog.durability to request");
    }

    private void require(boolean condition, String otherwise) throws ObstacleException {
        if (!condition) {
            throw new ObstacleException(UNSAFE.because(name + " " + otherwise));
        }
    }

    private List<String> histories(JsonNode stats, int shards) throws ObstacleException {
        var histories = new ArrayList<String>();
        for (int shard = 0; shard < shards; shard++) {
            var history = stats.at("/shards/" + shard)
                    .valueStream()
                    .filter(TargetIndex::isActivePrimary)
                    .map(primary -> primary.at("/commit/user_data/history_uuid").asText())
                    .findFirst()
                    .filter(uuid -> !uuid.isEmpty());
            if (history.isEmpty()) {
                throw new ObstacleException(
                        UNAVAILABLE.because("shard " + shard + " of " + name + " has no active primary"));
            }
            histories.add(history.get());
        }
        return histories;
    }

    private static boolean isActivePrimary(JsonNode shard) {
        return shard.at("/routing/primary").asBoolean() && !shard.at("/routing/state").asText().equals("INITIALIZING");
    }

    /** Refreshes the index and counts its documents; 0 if it does not exist. */
    public long count() throws ObstacleException {
        cluster.send("POST", "/" + name + "/_refresh?ignore_unavailable=true", "").orThrow();
        return read().map(IndexState::documents).orElse(0L);
    }

    /** Whether the name stands for this index alone. Cheap: a node answers from its memory. */
    public boolean resolvesTo(String index) throws ObstacleException {
        var answer = cluster.get("/_resolve/index/" + name);
        if (answer.status() == 404) {
            return false;
        }
        var found = answer.orThrow();
        var aliased = found.at("/aliases/0/indices").valueStream().map(JsonNode::asText).toList();
        return found.at("/indices/0/name").asText().equals(index) || aliased.equals(List.of(index));
    }

    public Answer bulk(byte[] lines) throws ObstacleException {
        return cluster.send("POST", "/" + name + BULK, lines);
    }
}
