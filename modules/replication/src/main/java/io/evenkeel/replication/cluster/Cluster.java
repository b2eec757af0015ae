package io.evenkeel.replication.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.facts.WriteAttempts;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.client.ClusterResponse;
import io.evenkeel.elasticsearch.client.Sources;
import io.evenkeel.elasticsearch.definition.ClusterMetadata;
import io.evenkeel.elasticsearch.definition.PerClusterSettings;
import io.evenkeel.elasticsearch.index.IndexClient;
import io.evenkeel.elasticsearch.index.IndexStats;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.replication.rules.Catalog;
import io.evenkeel.replication.rules.Definition;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The source or the target of replication. It reads the cluster state and shard statistics, and sends bulk requests.
 * Thread-safe.
 *
 * <p>
 * Reads of the cluster state are monotonic. A response with a lower state version than an earlier one comes from a
 * lagging node, and is rejected as a transient failure, because it could make a new index look deleted.
 */
public final class Cluster {

    private static final String STATE = "/_cluster/state/version,blocks";
    private static final String STATE_FIELDS = "filter_path=error,cluster_uuid,state_uuid,version,blocks.global";
    private static final String CATALOG = Stream
            .of("state", "aliases", "rollover_info.*.time", "primary_terms", "routing_num_shards", "mapping_version",
                    "settings_version", "settings.index.uuid", "settings.index.creation_date",
                    "settings.index.number_of_shards", "settings.index.hidden", "settings.index.blocks.metadata",
                    "settings.index.blocks.read")
            .collect(Collectors.joining(",metadata.indices.*.", "metadata.indices.*.", ""));
    private static final String ROUTING =
            "routing_table.indices.*.shards.*.primary,routing_table.indices.*.shards.*.state";
    private static final String PIPELINES =
            "metadata.indices.*.settings.index.*_pipeline,metadata.indices.*.settings.index.search";
    /**
     * How long a cluster state version is rejected for being lower than one seen before. A master removes a node that
     * lags for 90 s. So a version that stays lower for longer means that the cluster has started from an older disk,
     * and is accepted.
     */
    private static final Duration LONGEST_LAG = Duration.ofMinutes(2);

    private static final long DEFAULT_SHARDS_PER_NODE = 1_000;

    /**
     * After a cluster has rejected a read from a specific node, how long to wait before trying such a read again. The
     * same URL may later point to Elasticsearch, which does not support the substitute, {@code preference=_primary}.
     */
    private static final Duration RETRY_NODE_PREFERENCE_AFTER = Duration.ofMinutes(1);

    /**
     * The maximum length of a URL path that lists index names. It leaves room for the query, because the HTTP request
     * line is limited to 4 KiB.
     */
    private static final int LONGEST_PATH = 3_000;

    private static final String BULK = "/_bulk?pipeline=_none&timeout=10s&" + WriteAttempts.OWN_FILTER
            + ",error,items.*._index,items.*._id,items.*.status,items.*.result,items.*.error,items.*._seq_no";

    private final ClusterClient client;
    private final Bulks bulks;
    private final PerClusterSettings ownSettings;
    private final Counters counters = new Counters();
    private volatile @Nullable Cached cached;
    private volatile Deadline refusesNodePreferenceUntil = Deadline.after(Duration.ZERO);

    private final AtomicReference<@Nullable Newest> newest = new AtomicReference<>();

    /** The highest cluster state version that any node has returned. */
    private record Newest(String clusterUuid, long version, Deadline expires) {

        boolean outdates(Newest other) {
            return clusterUuid.equals(other.clusterUuid) && version > other.version && !expires.hasPassed();
        }
    }

    /**
     * How bulk requests are sent to a cluster.
     *
     * @param auth the credentials for bulk requests, which do not need the privilege to create an index
     */
    public record Bulks(RequestCredentials auth, boolean compresses) {

        /**
         * Creates the settings for bulk requests: their credentials, and whether they are compressed.
         *
         * @param compresses null for the default, which is on except with SigV4, because older Amazon domains reject
         *     gzip
         */
        public static Bulks of(RequestCredentials auth, @Nullable Boolean compresses) {
            return new Bulks(auth, Objects.requireNonNullElse(compresses, !auth.signs()));
        }
    }

    private record Cached(Set<String> names, Catalog catalog) {}

    public Cluster(ClusterClient client) {
        this(client, PerClusterSettings.NONE);
    }

    public Cluster(ClusterClient client, PerClusterSettings ownSettings) {
        this(client, Bulks.of(client.auth(), null), ownSettings);
    }

    public Cluster(ClusterClient client, Bulks bulks, PerClusterSettings ownSettings) {
        this.client = client;
        this.bulks = bulks;
        this.ownSettings = ownSettings;
    }

    /**
     * Sends a bulk request once, bypassing ingest pipelines. It first checks that the index still exists, because the
     * request would otherwise create it.
     */
    public ClusterResponse bulk(IndexMetadata index, byte[] body) throws ClusterException {
        String path = path(reread(index).name()) + BULK;
        return bulks.compresses()
                ? client.postOnceCompressed(path, body, bulks.auth())
                : client.postOnce(path, body, bulks.auth());
    }

    public ClusterClient client() {
        return client;
    }

    public PerClusterSettings ownSettings() {
        return ownSettings;
    }

    /**
     * Returns whether the cluster has recently rejected a read from a specific node, as OpenSearch does with weighted
     * zone routing.
     */
    boolean refusesNodePreference() {
        return !refusesNodePreferenceUntil.hasPassed();
    }

    void noteRefusedNodePreference() {
        refusesNodePreferenceUntil = Deadline.after(RETRY_NODE_PREFERENCE_AFTER);
    }

    /** Returns the counters for replication into this cluster. */
    public Counters counters() {
        return counters;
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
        cached = new Cached(names, catalog);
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
        var found = readCatalog(index.name()).find(index.name(), index.uuid());
        if (found == null || !found.isOpen()) {
            throw FailureCode.TRANSIENT.exception("it has just been deleted or closed in " + client.name());
        }
        return found;
    }

    private boolean isCurrent(Catalog catalog) throws ClusterException {
        return readState(STATE + "?" + STATE_FIELDS).path("state_uuid").asText().equals(catalog.stateUuid());
    }

    private Catalog fetchCatalog(Set<String> names) throws ClusterException {
        var paths = paths(names);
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
                index.path("rollover_info").propertyStream().map(Map.Entry::getKey).collect(Collectors.toSet()));
    }

    /**
     * Reads the settings and the mapping of an index. They are at least as recent as any catalog that was read before.
     */
    public Definition readDefinition(IndexMetadata index) throws ClusterException {
        var described = readMetadata(path(index.name()), "metadata.indices.*.settings,metadata.indices.*.mappings")
                .at("/metadata/indices")
                .path(index.name());
        if (!described.at("/settings/index/uuid").asText().equals(index.uuid())) {
            throw FailureCode.TRANSIENT.exception("it has just been deleted in " + client.name());
        }
        return Definition.of(described);
    }

    /**
     * Reads the templates and pipelines. They are at least as recent as any catalog that was read before, so a missing
     * template has really been deleted.
     */
    public ClusterMetadata readTemplates() throws ClusterException {
        return new ClusterMetadata(readMetadata("", ClusterMetadata.FIELDS).path("metadata"));
    }

    /** Returns the statistics of the active primary shards, by index UUID and shard number. */
    public Map<String, Map<Integer, ShardStats>> readStats(Collection<IndexMetadata> indices) throws ClusterException {
        var found = new HashMap<String, Map<Integer, ShardStats>>();
        for (String path : paths(indices.stream().map(IndexMetadata::name).toList())) {
            IndexStats.read(client, path, true).values().forEach(index -> found.put(index.uuid(), index.primaries()));
        }
        return found;
    }

    /** Like {@link #readStats(Collection)}, but includes closed indices. */
    public Map<String, Map<Integer, ShardStats>> readStatsWithClosed(Collection<IndexMetadata> indices)
            throws ClusterException {
        var found = new HashMap<String, Map<Integer, ShardStats>>();
        for (String path : paths(indices.stream().map(IndexMetadata::name).toList())) {
            IndexStats.readWithClosed(client, path)
                    .values()
                    .forEach(index -> found.put(index.uuid(), index.primaries()));
        }
        return found;
    }

    /**
     * Returns the shards that the routing table shows without an active primary, by index name. Missing statistics are
     * no proof of that, because a node may only have been slow.
     */
    public Map<String, Set<Integer>> readUnassigned(Collection<String> indices) throws ClusterException {
        var found = new HashMap<String, Set<Integer>>();
        for (String path : paths(indices)) {
            readState(STATE + ",routing_table" + path + "?ignore_unavailable=true&" + STATE_FIELDS + "," + ROUTING)
                    .at("/routing_table/indices")
                    .forEachEntry((name, index) -> found.put(name,
                            index.path("shards")
                                    .propertyStream()
                                    .filter(shard -> shard.getValue().valueStream().noneMatch(Cluster::isActivePrimary))
                                    .map(shard -> Integer.valueOf(shard.getKey()))
                                    .collect(Collectors.toSet())));
        }
        return found;
    }

    /** Returns the error of a primary shard that failed to start, for example because its analyzer cannot be loaded. */
    public Optional<String> findFailedPrimary(IndexMetadata index) throws ClusterException {
        return readState(STATE + ",routing_table" + path(index.name()) + "?" + STATE_FIELDS + "," + ROUTING
                + ",routing_table.indices.*.shards.*.unassigned_info").findParents("primary")
                .stream()
                .filter(copy -> copy.path("primary").asBoolean())
                .map(copy -> copy.path("unassigned_info"))
                .filter(info -> info.path("reason").asText().equals("ALLOCATION_FAILED"))
                .map(info -> info.path("details").asText().lines().findFirst().orElse("a shard has failed"))
                .findFirst();
    }

    private static boolean isActivePrimary(JsonNode copy) {
        return copy.path("primary").asBoolean()
                && Set.of("STARTED", "RELOCATING").contains(copy.path("state").asText());
    }

    /** Returns the statistics of the active primary shards of one index, by shard number. */
    public Map<Integer, ShardStats> readActive(IndexMetadata index) throws ClusterException {
        return readStats(List.of(index)).getOrDefault(index.uuid(), Map.of());
    }

    /**
     * Reads the current statistics of one primary shard.
     *
     * @throws ClusterException unless this shard has an active primary
     */
    public ShardStats readStats(IndexMetadata index, int shard) throws ClusterException {
        return require(readActive(index), shard);
    }

    /**
     * Returns the statistics of all primary shards of an index, which may be closed.
     *
     * @throws ClusterException unless every shard has an active primary
     */
    public List<ShardStats> readStats(IndexMetadata index) throws ClusterException {
        var active = index.isOpen()
                ? readActive(index)
                : readStatsWithClosed(List.of(index)).getOrDefault(index.uuid(), Map.of());
        var all = new ArrayList<ShardStats>();
        for (int shard = 0; shard < index.shards(); shard++) {
            all.add(require(active, shard));
        }
        return all;
    }

    private ShardStats require(Map<Integer, ShardStats> active, int shard) throws ClusterException {
        var stats = active.get(shard);
        if (stats == null) {
            throw describeUnavailable(shard).exception();
        }
        return stats;
    }

    public Failure describeUnavailable(int shard) {
        return FailureCode.SHARD_UNAVAILABLE.because("shard " + shard + " has no active primary in " + client.name()
                + ", or the user lacks the privilege monitor");
    }

    /**
     * Refreshes all shards of an index with one request, and returns true. If a shard has no active primary, it does
     * nothing and returns false, because the request would wait a minute for that shard.
     *
     * @param active the result of {@link #readActive}
     */
    public boolean refreshIfWhole(IndexMetadata index, Map<Integer, ShardStats> active) throws ClusterException {
        boolean isWhole = active.size() == index.shards();
        if (isWhole) {
            index(index.name()).refresh();
        }
        return isWhole;
    }

    /**
     * Refreshes an index.
     *
     * @throws ClusterException immediately if a shard has no active primary
     */
    public void refresh(String name) throws ClusterException {
        var index = readCatalog(name).indices().get(name);
        if (index == null) {
            throw FailureCode.TRANSIENT.exception(name + " has just been deleted in " + client.name());
        }
        var _ = readStats(index);
        index(name).refresh();
    }

    /** Returns the shards to which a routing value can map. Shards that are lost are omitted. */
    public Set<Integer> findShards(String index, int routing) throws ClusterException {
        return client.get(path(index) + "/_search_shards?filter_path=error,shards.shard&routing=" + routing)
                .orThrow()
                .findValues("shard")
                .stream()
                .map(JsonNode::asInt)
                .collect(Collectors.toSet());
    }

    /** Returns the alias definitions, by index name and alias. */
    public Map<String, JsonNode> readAliases(Collection<String> indices) throws ClusterException {
        var found = new HashMap<String, JsonNode>();
        for (String path : paths(indices)) {
            client.get(path + "/_alias?ignore_unavailable=true")
                    .orThrow()
                    .forEachEntry((index, described) -> found.put(index, Sources.asTree(described.path("aliases"))));
        }
        return found;
    }

    /**
     * Returns the ingest and search pipelines that the settings of each index refer to, as {@linkplain ClusterMetadata
     * paths} such as {@code pipelines.enrich}.
     *
     * @param indices names or patterns
     */
    public Map<String, List<String>> readPipelines(Collection<String> indices) throws ClusterException {
        var found = new TreeMap<String, List<String>>();
        for (String path : paths(indices)) {
            readMetadata(path, PIPELINES).at("/metadata/indices")
                    .forEachEntry((name, index) -> found.put(name,
                            ClusterMetadata.findPipelines(index.at("/settings/index")).toList()));
        }
        return found;
    }

    /** Returns the usage of the fullest disk, from 0 to 1. */
    public double readDiskUsed() throws ClusterException {
        return client.get("/_cat/allocation?format=json&h=disk.percent")
                .orThrow()
                .valueStream()
                .mapToDouble(node -> node.path("disk.percent").asDouble() / 100)
                .max()
                .orElse(0);
    }

    /**
     * Returns the fraction of the shard limit ({@code cluster.max_shards_per_node}) that the open indices and their
     * replicas use.
     */
    public double readShardsUsed() throws ClusterException {
        var settings =
                client.get("/_cluster/settings?include_defaults=true&filter_path=error,*.cluster.max_shards_per_node")
                        .orThrow();
        long perNode = Stream.of("transient", "persistent", "defaults")
                .map(level -> settings.path(level).at("/cluster/max_shards_per_node").asLong())
                .filter(limit -> limit > 0)
                .findFirst()
                .orElse(DEFAULT_SHARDS_PER_NODE);
        long nodes = client.get("/_cluster/health").orThrow().path("number_of_data_nodes").asLong();
        long shards = readMetadata("/*", "metadata.indices.*.state,metadata.indices.*.settings.index.number_of_*")
                .at("/metadata/indices")
                .valueStream()
                .filter(index -> index.path("state").asText().equals("open"))
                .map(index -> index.at("/settings/index"))
                .mapToLong(index -> index.path("number_of_shards").asLong()
                        * (1 + index.path("number_of_replicas").asLong()))
                .sum();
        return (double) shards / Math.max(1, perNode * nodes);
    }

    public IndexClient index(String name) {
        return new IndexClient(client, name, false);
    }

    /** Refreshes an index, and counts the documents that the user is allowed to see. */
    public long count(String index) throws ClusterException {
        refresh(index);
        return index(index).search(Map.of("size", 0, "track_total_hits", true)).at("/hits/total/value").asLong();
    }

    public static String path(String name) {
        return "/" + IndexClient.encode(name);
    }

    /** Joins the names into as few URL paths as possible, each short enough for one request. */
    private static List<String> paths(Collection<String> names) {
        var paths = new ArrayList<String>();
        for (String name : names) {
            boolean fits = !paths.isEmpty() && paths.getLast().length() + path(name).length() < LONGEST_PATH;
            paths.add(fits ? paths.removeLast() + "," + IndexClient.encode(name) : path(name));
        }
        return paths;
    }
}
