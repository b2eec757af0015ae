package io.evenkeel.replication.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.definition.ClusterMetadata;
import io.evenkeel.elasticsearch.definition.SynonymSets;
import io.evenkeel.elasticsearch.index.IndexPaths;
import io.evenkeel.elasticsearch.index.IndexVersion;
import io.evenkeel.replication.rules.Catalog;
import io.evenkeel.replication.rules.Definition;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.Graveyard;
import io.evenkeel.replication.rules.IndexMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the cluster state of one cluster: its indices with their definitions and routing, its templates and its
 * pipelines. Thread-safe.
 *
 * <p>
 * Reads of the cluster state are monotonic. A response with a lower state version than an earlier one comes from a
 * lagging node, and is rejected as a transient failure, because it could make a new index look deleted.
 */
public final class ClusterStateReader {

    private static final String STATE = "/_cluster/state/version,blocks";
    private static final String STATE_FIELDS = "filter_path=error,cluster_uuid,state_uuid,version,blocks.global";
    private static final String CATALOG = Stream
            .of("state", "aliases", "rollover_info.*.time", "primary_terms", "routing_num_shards", "mapping_version",
                    "settings_version", "settings.index.uuid", "settings.index.creation_date",
                    "settings.index.number_of_shards", "settings.index.hidden", "settings.index.version.created",
                    "settings.index.blocks.metadata", "settings.index.blocks.read")
            .collect(Collectors.joining(",metadata.indices.*.", "metadata.indices.*.", ""));
    private static final String ROUTING =
            "routing_table.indices.*.shards.*.primary,routing_table.indices.*.shards.*.state";
    private static final String NAMED =
            "metadata.indices.*.settings.index.*_pipeline,metadata.indices.*.settings.index.search,"
                    + SynonymSets.SETTINGS;
    /**
     * How long a cluster state version is rejected for being lower than one seen before. A master removes a node that
     * lags for 90 s. So a version that stays lower for longer means that the cluster has started from an older disk,
     * and is accepted.
     */
    private static final Duration LONGEST_LAG = Duration.ofMinutes(2);

    /** The highest cluster state version that any node has returned. */
    private record Newest(String clusterUuid, long version, Deadline expires) {

        boolean outdates(Newest other) {
            return clusterUuid.equals(other.clusterUuid) && version > other.version && !expires.hasPassed();
        }
    }

    private record Known(Set<String> names, Catalog catalog) {}

    private final ClusterClient client;
    private final AtomicReference<@Nullable Newest> newest = new AtomicReference<>();
    private final SharedReads<Catalog> rereads = new SharedReads<>();
    private volatile @Nullable Known cached;

    ClusterStateReader(ClusterClient client) {
        this.client = client;
    }

    /**
     * Reads the metadata of the indices with these names or patterns. If the cluster state is unchanged, this costs one
     * small request.
     */
    public Catalog readCatalog(Set<String> names) throws ClusterException {
        var last = cached;
        var catalog = last != null && last.names().equals(names) && isCurrent(last.catalog())
                ? last.catalog()
                : fetchCatalog(names);
        cached = new Known(names, catalog);
        return catalog;
    }

    /** Returns a current catalog that includes at least this index, if the index exists. */
    public Catalog readCatalog(String index) throws ClusterException {
        var last = cached;
        return last != null && last.catalog().indices().containsKey(index) && isCurrent(last.catalog())
                ? last.catalog()
                : fetchCatalog(Set.of(index));
    }

    /**
     * Returns the current metadata of an index.
     *
     * @throws ClusterException also if the index has been deleted, replaced or closed
     */
    public IndexMetadata reread(IndexMetadata index) throws ClusterException {
        var found = rereads.read(index.name(), () -> readCatalog(index.name())).find(index.name(), index.uuid());
        if (found == null || !found.isOpen()) {
            throw FailureCode.TRANSIENT.exception("it has just been deleted or closed in " + client.name());
        }
        return found;
    }

    private boolean isCurrent(Catalog catalog) throws ClusterException {
        return readState(STATE + "?" + STATE_FIELDS).path("state_uuid").asText().equals(catalog.stateUuid());
    }

    private Catalog fetchCatalog(Set<String> names) throws ClusterException {
        var paths = IndexPaths.join(names);
        var state = readMetadata(paths.size() == 1 ? paths.getFirst() : "/*", CATALOG);
        var indices = new TreeMap<String, IndexMetadata>();
        state.at("/metadata/indices").forEachEntry((name, index) -> indices.put(name, metadata(name, index)));
        return new Catalog(state.path("cluster_uuid").asText(), state.path("state_uuid").asText(),
                state.path("version").asLong(), indices);
    }

    private JsonNode readMetadata(String indices, String fields) throws ClusterException {
        return readState(STATE + ",metadata" + indices + "?expand_wildcards=all&ignore_unavailable=true&" + STATE_FIELDS
                + "," + fields);
    }

    /**
     * Reads the cluster state, and rejects a stale response. Since Elasticsearch 9.2, each node responds from its local
     * state, and a lagging node would make a new index look deleted.
     */
    private JsonNode readState(String path) throws ClusterException {
        var known = newest.get();
        var state = requireFormed(client.get(path).orThrow());
        var seen = new Newest(state.path("cluster_uuid").asText(), state.path("version").asLong(),
                Deadline.after(LONGEST_LAG));
        if (known != null && known.outdates(seen)) {
            throw FailureCode.TRANSIENT.exception("a node of " + client.name() + " has an outdated cluster state");
        }
        newest.updateAndGet(last -> last != null && last.outdates(seen) ? last : seen);
        return state;
    }

    /**
     * Rejects the state of a cluster that has not recovered its metadata yet, because all its indices would look
     * deleted. Such a cluster has no UUID or has a retryable global block. A global block that an operator has set is
     * not marked as retryable, and so passes this check.
     */
    private JsonNode requireFormed(JsonNode state) throws ClusterException {
        if (state.path("cluster_uuid").asText("_na_").equals("_na_")
                || state.at("/blocks/global").valueStream().anyMatch(block -> block.path("retryable").asBoolean())) {
            throw FailureCode.TRANSIENT
                    .exception(client.name() + " has not formed a cluster, or does not show its state");
        }
        return state;
    }

    private static IndexMetadata metadata(String name, JsonNode index) {
        var settings = index.at("/settings/index");
        int shards = settings.path("number_of_shards").asInt();
        return new IndexMetadata(name, settings.path("uuid").asText(),
                Instant.ofEpochMilli(settings.path("creation_date").asLong()), shards,
                index.path("routing_num_shards").asInt(), index.path("state").asText().equals("open"),
                settings.path("hidden").asBoolean(), settings.at("/blocks/metadata").asBoolean(),
                settings.at("/blocks/read").asBoolean(),
                IntStream.range(0, shards).mapToObj(shard -> index.at("/primary_terms/" + shard).asLong()).toList(),
                index.path("mapping_version").asLong() + index.path("settings_version").asLong(),
                index.path("aliases").valueStream().map(JsonNode::asText).collect(Collectors.toSet()),
                index.path("rollover_info").propertyStream().map(Map.Entry::getKey).collect(Collectors.toSet()),
                new IndexVersion(settings.at("/version/created").asInt()).isOpenSearch());
    }

    /**
     * Reads the settings and the mapping of an index. They are at least as recent as any catalog that was read before.
     */
    public Definition readDefinition(IndexMetadata index) throws ClusterException {
        var described = readMetadata(ReplicatedCluster.path(index.name()),
                "metadata.indices.*.settings,metadata.indices.*.mappings").at("/metadata/indices").path(index.name());
        if (!described.at("/settings/index/uuid").asText().equals(index.uuid())) {
            throw FailureCode.TRANSIENT.exception("it has just been deleted in " + client.name());
        }
        return Definition.of(described);
    }

    /**
     * Reads the templates, pipelines and stored scripts. They are at least as recent as any catalog that was read
     * before, so a missing template has really been deleted.
     */
    public ClusterMetadata readTemplates() throws ClusterException {
        return new ClusterMetadata(readMetadata("", ClusterMetadata.FIELDS).path("metadata"));
    }

    /**
     * Returns the shards that the routing table shows without an active primary, by index name. Missing statistics are
     * no proof of that, because a node may only have been slow.
     */
    public Map<String, Set<Integer>> readUnassigned(Collection<String> indices) throws ClusterException {
        var found = new HashMap<String, Set<Integer>>();
        for (String path : IndexPaths.join(indices)) {
            var routing = readState(
                    STATE + ",routing_table" + path + "?ignore_unavailable=true&" + STATE_FIELDS + "," + ROUTING);
            routing.at("/routing_table/indices").forEachEntry((name, index) -> found.put(name, findUnassigned(index)));
        }
        return found;
    }

    private static Set<Integer> findUnassigned(JsonNode index) {
        return index.path("shards")
                .propertyStream()
                .filter(shard -> shard.getValue().valueStream().noneMatch(ClusterStateReader::isActivePrimary))
                .map(shard -> Integer.valueOf(shard.getKey()))
                .collect(Collectors.toSet());
    }

    /** Returns the error of a primary shard that failed to start, for example because its analyzer cannot be loaded. */
    public Optional<String> findFailedPrimary(IndexMetadata index) throws ClusterException {
        var routing = readState(STATE + ",routing_table" + ReplicatedCluster.path(index.name()) + "?" + STATE_FIELDS
                + "," + ROUTING + ",routing_table.indices.*.shards.*.unassigned_info");
        for (var copy : listCopies(routing)) {
            var info = copy.path("unassigned_info");
            if (copy.path("primary").asBoolean() && info.path("reason").asText().equals("ALLOCATION_FAILED")) {
                return Optional.of(info.path("details").asText().lines().findFirst().orElse("a shard has failed"));
            }
        }
        return Optional.empty();
    }

    /** Returns the entries of the routing table for the primary shards of an index that are unassigned or starting. */
    public List<JsonNode> readInactivePrimaries(String index) throws ClusterException {
        return listCopies(readState(
                STATE + ",routing_table" + ReplicatedCluster.path(index) + "?" + STATE_FIELDS + ",routing_table"))
                .stream()
                .filter(copy -> copy.path("primary").asBoolean() && !isActivePrimary(copy))
                .toList();
    }

    /**
     * Returns the indices whose write block a switch or a failover has set, or is about to set. {@code evenkeel run}
     * lists them in one component template per service.
     */
    public Set<String> readBlockedByServices() throws ClusterException {
        return readMetadata("", "metadata.component_template").at("/metadata/component_template/component_template")
                .propertyStream()
                .filter(template -> template.getKey().startsWith("evenkeel-blocked-"))
                .flatMap(template -> template.getValue().at("/_meta/evenkeel").valueStream())
                .map(JsonNode::asText)
                .collect(Collectors.toSet());
    }

    private static List<JsonNode> listCopies(JsonNode routing) {
        return routing.at("/routing_table/indices")
                .valueStream()
                .flatMap(index -> index.path("shards").valueStream())
                .flatMap(JsonNode::valueStream)
                .toList();
    }

    private static boolean isActivePrimary(JsonNode copy) {
        return copy.path("primary").asBoolean()
                && Set.of("STARTED", "RELOCATING").contains(copy.path("state").asText());
    }

    /**
     * Returns the pipelines and synonym sets that the settings of each index refer to, as {@linkplain ClusterMetadata
     * paths} such as {@code pipelines.enrich}.
     *
     * @param indices names or patterns
     */
    public Map<String, List<String>> readNamed(Collection<String> indices) throws ClusterException {
        var found = new TreeMap<String, List<String>>();
        for (String path : IndexPaths.join(indices)) {
            readMetadata(path, NAMED).at("/metadata/indices")
                    .forEachEntry((name, index) -> found.put(name,
                            ClusterMetadata.findNamed(index.at("/settings/index")).toList()));
        }
        return found;
    }

    public Graveyard readGraveyard() throws ClusterException {
        var deleted = new HashMap<String, Instant>();
        var tombstones = readMetadata("", "metadata.index-graveyard").at("/metadata/index-graveyard/tombstones");
        for (var tombstone : tombstones) {
            deleted.put(tombstone.at("/index/index_name").asText(),
                    Instant.ofEpochMilli(tombstone.path("delete_date_in_millis").asLong()));
        }
        return new Graveyard(deleted, tombstones.size());
    }

    /** Counts the shards of all open indices, including their replicas. */
    long countOpenShards() throws ClusterException {
        return readMetadata("/*", "metadata.indices.*.state,metadata.indices.*.settings.index.number_of_*")
                .at("/metadata/indices")
                .valueStream()
                .filter(index -> index.path("state").asText().equals("open"))
                .map(index -> index.at("/settings/index"))
                .mapToLong(index -> index.path("number_of_shards").asLong()
                        * (1 + index.path("number_of_replicas").asLong()))
                .sum();
    }
}
