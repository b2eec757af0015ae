package io.evenkeel.replication.seed;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterResponse;
import io.evenkeel.elasticsearch.definition.IndexSettings;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.elasticsearch.snapshot.SnapshotRepository;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.PrimaryShard;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.rules.Definition;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.Seed;
import io.evenkeel.replication.rules.SeedRules;
import io.evenkeel.replication.rules.SeedRules.Occupant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a seed in the target. They need no source, so a restore that has begun ends as a usable copy even if the
 * source dies.
 */
record SeedRestore(Clusters clusters, String name) {

    /**
     * The setting that shows from which snapshot replication has restored an index. Elasticsearch rejects unknown
     * settings, so this is an allocation filter on an attribute that no node has.
     */
    private static final String MARK = "routing.allocation.exclude.evenkeel_seed";
    private static final String BLOCK = "blocks.write";
    private static final String TIER = "routing.allocation.include._tier_preference";

    /** What a look at the restored index has found. */
    sealed interface Outcome {}

    record Running() implements Outcome {}

    /** The index is of no use, and nothing has written to it. */
    record Failed(String reason) implements Outcome {}

    /** Another program has changed the index, so replication must neither follow nor delete it. */
    record Touched() implements Outcome {}

    /** All positions are stored. */
    record Complete() implements Outcome {}

    @Nullable
    Occupant readOccupant() throws ClusterException {
        var index = clusters.target().state().readCatalog(name).indices().get(name);
        if (index == null) {
            return null;
        }
        var definition = clusters.target().state().readDefinition(index);
        return new Occupant(index, definition.value(MARK), "true".equals(definition.value(BLOCK)));
    }

    /** Starts the restore. The index gets the settings that a copy by documents would have, and no aliases. */
    ClusterResponse start(Seed seed, Definition original) throws ClusterException {
        var ofSource = clusters.source().ownSettings().find(List.of(name));
        var wanted = clusters
                .withoutAdoption(original.forCopy(ofSource, clusters.target().ownSettings().find(List.of(name)), null));
        var options = JsonNodeFactory.instance.objectNode().put("include_aliases", false);
        var leftBehind = new ArrayList<>(IndexSettings.listLeftBehind(original.settings().keySet()));
        ofSource.keySet().stream().filter(own -> !IndexSettings.isAnalysis(own)).forEach(leftBehind::add);
        var ignored = options.putArray("ignore_index_settings").add("archived.*");
        // Each name is a pattern, because the engines reject a plain name of a setting that cannot be removed.
        leftBehind.forEach(setting -> ignored.add("*index." + setting).add("index." + setting + ".*"));
        var settings = options.putObject("index_settings")
                .put("index.number_of_replicas", clusters.target().readDefaultReplicas())
                .put("index.auto_expand_replicas", false)
                .put("index.translog.durability", "request");
        if (original.value(TIER) != null) {
            // Elasticsearch gives this tier to a new index, but not to a restored one.
            settings.put("index." + TIER, "data_content");
        }
        wanted.settings().forEach((setting, value) -> {
            if (wanted.own().contains(setting)) {
                settings.set("index." + setting, value);
            }
        });
        settings.put("index." + BLOCK, true).put("index." + MARK, seed.snapshot());
        return new SnapshotRepository(clusters.target().client(), seed.repository()).restore(seed.snapshot(), name,
                options);
    }

    /** Stores the positions if the restore has ended. Storing them again, or in two processes, changes nothing. */
    Outcome storePositions(Seed seed, Occupant restored) throws ClusterException {
        var copy = restored.index();
        if (!copy.isOpen()) {
            send("/_open?wait_for_active_shards=0&timeout=20s");
            return new Running();
        }
        var inactive = clusters.target().state().readInactivePrimaries(name);
        if (!inactive.isEmpty()) {
            return findFailure(inactive).orElse(new Running());
        }
        var noted = seed.noted();
        var end = seed.end();
        if (noted == null || end == null || copy.shards() != noted.size()) {
            return new Failed("the restored index is not the one that was noted");
        }
        var stats = clusters.target().readStats(copy);
        if (wasWritten(copy, stats, noted, end)) {
            return new Touched();
        }
        if (IntStream.range(0, copy.shards())
                .anyMatch(shard -> copy.primaryTerms().get(shard) <= noted.get(shard).term())) {
            raiseTerms(restored);
            return new Running();
        }
        var positions = new ArrayList<Position>();
        for (int number = 0; number < copy.shards(); number++) {
            var shard = new PrimaryShard(clusters.target(), copy, number, stats.get(number));
            if (shard.stats().maxSeqNo() < noted.get(number).checkpoint()) {
                return new Failed("shard " + number + " of the restored index is not the one that was noted");
            }
            positions.add(Position.seeded(noted.get(number), shard.stats(), shard.count()));
        }
        var now = readOccupant();
        if (now == null || !now.isBlocked() || !now.index().uuid().equals(copy.uuid())) {
            return new Touched();
        }
        for (int number = 0; number < copy.shards(); number++) {
            var _ = clusters.store().writePosition(copy.uuid(), number, positions.get(number), null);
        }
        return new Complete();
    }

    /** Finds a write or a delete from a moment in which somebody had removed the block. */
    private boolean wasWritten(IndexMetadata copy, List<ShardStats> stats, List<Seed.Shard> noted, List<Long> end)
            throws ClusterException {
        var counters = clusters.target()
                .client()
                .get(ReplicatedCluster.path(name) + "/_stats/indexing")
                .orThrow()
                .at("/_all/primaries/indexing");
        if (counters.path("index_total").asLong() + counters.path("delete_total").asLong() > 0) {
            return true;
        }
        // The counters start again if a shard restarts or moves. The next two signs remain.
        clusters.target().index(name).refresh();
        for (int number = 0; number < copy.shards(); number++) {
            var shard = new PrimaryShard(clusters.target(), copy, number, stats.get(number));
            if (shard.stats().maxSeqNo() > end.get(number)
                    || shard.hasNewerWrite(Long.MAX_VALUE, noted.get(number).term())) {
                return true;
            }
        }
        return false;
    }

    /**
     * Closes and opens the index, which raises its primary terms. A repository reuses the index metadata of an earlier
     * snapshot if only the terms have changed. A restored shard can therefore have a lower term than its documents, and
     * would look like a source that has lost writes after a failover.
     */
    private void raiseTerms(Occupant restored) throws ClusterException {
        if (restored.equals(readOccupant())) {
            send("/_close?wait_for_active_shards=0&timeout=20s");
            send("/_open?wait_for_active_shards=0&timeout=20s");
        }
    }

    private void send(String action) throws ClusterException {
        clusters.target().client().send("POST", ReplicatedCluster.path(name) + action, "").orThrow();
    }

    /** The engines retry the download of a shard several times, and then leave the shard unassigned. */
    private static Optional<Outcome> findFailure(List<JsonNode> inactive) {
        for (var shard : inactive) {
            var info = shard.path("unassigned_info");
            if (shard.path("state").asText().equals("UNASSIGNED")
                    && info.path("allocation_status").asText().matches("deciders_no|no_valid_shard_copy")) {
                return Optional.of(new Failed("shard " + shard.path("shard").asText() + " was not restored: "
                        + info.path("details").asText("no node accepts it").lines().findFirst().orElse("")));
            }
        }
        return Optional.empty();
    }

    /** Makes the restored index a regular copy. From here on, its positions reveal any foreign write. */
    void handOver(Seed seed, @Nullable Occupant occupant) throws ClusterException {
        if (occupant == null || !occupant.index().uuid().equals(seed.copyUuid())) {
            return;
        }
        // Both settings go in one request. A block without the marker is therefore not the one of this seed.
        if (seed.has(occupant.mark())) {
            var changes = JsonNodeFactory.instance.objectNode().putNull("index." + BLOCK).putNull("index." + MARK);
            clusters.target()
                    .client()
                    .send("PUT", ReplicatedCluster.path(name) + "/_settings", changes.toString())
                    .orThrow();
        }
        clusters.store().update(registry -> {
            var link = registry.links().get(name);
            return link != null && SeedRules.awaitsCopy(seed, link)
                    ? registry.replaceLink(name, link, link.withRestoredCopy(occupant.index()))
                    : registry;
        });
    }

    /** Deleting an index cannot be conditional, so this checks right before that the index is unchanged. */
    void delete(Occupant restored) throws ClusterException {
        clusters.store().deletePositions(restored.index());
        if (restored.equals(readOccupant())) {
            var response = clusters.target().client().send("DELETE", ReplicatedCluster.path(name), "");
            if (!response.isIndexNotFound()) {
                response.orThrow();
            }
        }
    }
}
