package io.evenkeel.replication.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.facts.WriteAttempts;
import io.evenkeel.core.text.UrlText;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.client.ClusterResponse;
import io.evenkeel.elasticsearch.client.Sources;
import io.evenkeel.elasticsearch.definition.LifecycleClient;
import io.evenkeel.elasticsearch.definition.PerClusterSettings;
import io.evenkeel.elasticsearch.index.IndexClient;
import io.evenkeel.elasticsearch.index.IndexPaths;
import io.evenkeel.elasticsearch.index.IndexStats;
import io.evenkeel.elasticsearch.index.IndexVersion;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.elasticsearch.index.Storage;
import io.evenkeel.elasticsearch.security.SecuritySystem;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.RefreshDefaults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The source or the target of replication. It reads shard statistics and usage, refreshes indices, and sends bulk
 * requests. Its {@link #state} reads the cluster state. Thread-safe.
 */
public final class ReplicatedCluster {

    private static final long DEFAULT_SHARDS_PER_NODE = 1_000;

    /** The roles of the nodes that hold copies. The disk of a frozen node, for example, is always full of its cache. */
    private static final Set<String> COPY_ROLES = Set.of("data", "data_content", "data_hot");

    /**
     * After a cluster has rejected a read from a specific node, how long to wait before trying such a read again. The
     * same URL may later point to Elasticsearch, which does not support the substitute, {@code preference=_primary}.
     */
    private static final Duration RETRY_NODE_PREFERENCE_AFTER = Duration.ofMinutes(1);

    private static final String BULK = "/_bulk?pipeline=_none&timeout=10s&" + WriteAttempts.OWN_FILTER
            + ",error,items.*._index,items.*._id,items.*.status,items.*.result,items.*.error,items.*._seq_no"
            + ",items.*._version,items.*._primary_term";

    private final ClusterClient client;
    private final ClusterStateReader state;
    private final SharedRegistry registry;
    private final Bulks bulks;
    private final PerClusterSettings ownSettings;
    private final Counters counters = new Counters();
    private final SharedReads<Map<Integer, ShardStats>> activeShards = new SharedReads<>();
    private volatile Deadline refusesNodePreferenceUntil = Deadline.after(Duration.ZERO);
    private final Cached<SecuritySystem> security = new Cached<>(Duration.ofMinutes(1));
    private final Cached<IndexVersion> newIndexVersion = new Cached<>(Duration.ofSeconds(5));
    private final Cached<Boolean> canHideVectors = new Cached<>(Duration.ofSeconds(5));
    private final Cached<Boolean> hasIsm = new Cached<>(Duration.ofMinutes(1));
    private volatile boolean acceptsUpserts;
    private final Cached<JsonNode> refreshSettings = new Cached<>(Duration.ofSeconds(5));

    /**
     * How bulk requests are sent to a cluster.
     *
     * @param auth the credentials for bulk requests, which do not need the privilege to create an index
     * @param compresses null for the default
     */
    public record Bulks(RequestCredentials auth, @Nullable Boolean compresses) {

        /**
         * By default, only a long link is worth the CPU. With SigV4 it is off, because older Amazon domains reject
         * gzip.
         */
        boolean compressesFor(ClusterClient cluster) {
            return compresses == null ? !auth.signs() && !cluster.isNear() : compresses;
        }
    }

    public ReplicatedCluster(ClusterClient client) {
        this(client, PerClusterSettings.NONE);
    }

    public ReplicatedCluster(ClusterClient client, PerClusterSettings ownSettings) {
        this(client, new Bulks(client.auth(), null), ownSettings);
    }

    public ReplicatedCluster(ClusterClient client, Bulks bulks, PerClusterSettings ownSettings) {
        this(client, bulks, ownSettings, new SharedRegistry());
    }

    public ReplicatedCluster(ClusterClient client, Bulks bulks, PerClusterSettings ownSettings,
            SharedRegistry registry) {
        this.registry = registry;
        this.client = client;
        this.bulks = bulks;
        this.ownSettings = ownSettings;
        state = new ClusterStateReader(client);
    }

    /**
     * Sends a bulk request once, bypassing ingest pipelines. It first checks that the index still exists, because the
     * request would otherwise create it.
     */
    public ClusterResponse bulk(IndexMetadata index, byte[] body) throws ClusterException {
        return client.largeRequests().send(body.length, () -> {
            String path = path(state.reread(index).name()) + BULK;
            return bulks.compressesFor(client)
                    ? client.postOnceCompressed(path, body, bulks.auth())
                    : client.postOnce(path, body, bulks.auth());
        });
    }

    /** Returns an instance for a reader of other indices, because each instance caches a single catalog. */
    public ReplicatedCluster forOtherIndices() {
        return new ReplicatedCluster(client, bulks, ownSettings, registry);
    }

    public StateStore store() {
        return new StateStore(client, registry);
    }

    public ClusterClient client() {
        return client;
    }

    public ClusterStateReader state() {
        return state;
    }

    /** Returns what authenticates the users of this cluster. All indices share the result for a minute. */
    public SecuritySystem readSecurity() throws ClusterException {
        return security.get(() -> SecuritySystem.of(client));
    }

    public LifecycleClient lifecycles() {
        return new LifecycleClient(client);
    }

    /** Returns whether the cluster has OpenSearch's Index State Management. */
    public boolean hasIsm() throws ClusterException {
        return hasIsm.get(() -> readNewIndexVersion().isOpenSearch() && lifecycles().hasIsm());
    }

    /** Runs {@link ApiCheck#requireUpserts} until it has passed once. */
    public void requireUpserts(IndexMetadata generation) throws ClusterException {
        if (!acceptsUpserts && new ApiCheck(client).requireUpserts(generation)) {
            acceptsUpserts = true;
        }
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

    /** Returns the statistics of the active primary shards, by index UUID and shard number. */
    public Map<String, Map<Integer, ShardStats>> readStats(Collection<IndexMetadata> indices) throws ClusterException {
        var found = new HashMap<String, Map<Integer, ShardStats>>();
        for (String path : IndexPaths.join(indices.stream().map(IndexMetadata::name).toList())) {
            IndexStats.read(client, path, true).values().forEach(index -> found.put(index.uuid(), index.primaries()));
        }
        return found;
    }

    /** Like {@link #readStats(Collection)}, but includes closed indices. */
    public Map<String, Map<Integer, ShardStats>> readStatsWithClosed(Collection<IndexMetadata> indices)
            throws ClusterException {
        var found = new HashMap<String, Map<Integer, ShardStats>>();
        for (String path : IndexPaths.join(indices.stream().map(IndexMetadata::name).toList())) {
            IndexStats.readWithClosed(client, path)
                    .values()
                    .forEach(index -> found.put(index.uuid(), index.primaries()));
        }
        return found;
    }

    /** Returns the statistics of the active primary shards of one index, by shard number. */
    public Map<Integer, ShardStats> readActive(IndexMetadata index) throws ClusterException {
        return activeShards.read(index.uuid(), () -> readStats(List.of(index)).getOrDefault(index.uuid(), Map.of()));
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
        var index = state.readCatalog(name).indices().get(name);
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
        for (String path : IndexPaths.join(indices)) {
            client.get(path + "/_alias?ignore_unavailable=true")
                    .orThrow()
                    .forEachEntry((index, described) -> found.put(index, Sources.asTree(described.path("aliases"))));
        }
        return found;
    }

    /** Returns the usage of the fullest disk among the nodes that hold copies, from 0 to 1. */
    public double readDiskUsed() throws ClusterException {
        double fullest = 0;
        for (var node : client.get("/_nodes/stats/fs?timeout=5s&filter_path=error,nodes.*.roles,nodes.*.fs.total")
                .orThrow()
                .path("nodes")) {
            double total = node.at("/fs/total/total_in_bytes").asLong();
            if (total > 0 && node.path("roles").valueStream().map(JsonNode::asText).anyMatch(COPY_ROLES::contains)) {
                fullest = Math.max(fullest, (total - node.at("/fs/total/available_in_bytes").asLong()) / total);
            }
        }
        return fullest;
    }

    /**
     * Returns the fraction of the shard limit ({@code cluster.max_shards_per_node}) that the open indices and their
     * replicas use.
     */
    public double readShardsUsed() throws ClusterException {
        return (double) state.countOpenShards() / Math.max(1, readShardLimit());
    }

    long readShardLimit() throws ClusterException {
        long perNode = findSetting(readSettings("cluster.max_shards_per_node"), "/cluster/max_shards_per_node")
                .asLong(DEFAULT_SHARDS_PER_NODE);
        long nodes = client.get("/_cluster/health").orThrow().path("number_of_data_nodes").asLong();
        return perNode * nodes;
    }

    /** @param version tells the engine of this cluster, so that Elasticsearch is not asked */
    RefreshDefaults readRefreshDefaults(IndexVersion version) throws ClusterException {
        var builtIn = RefreshDefaults.BUILT_IN;
        if (!version.isOpenSearch()) {
            return builtIn;
        }
        var settings = refreshSettings.get(() -> readSettings("cluster.*.index.refresh_interval"));
        return new RefreshDefaults(
                findSetting(settings, "/cluster/default/index/refresh_interval").asText(builtIn.interval()),
                findSetting(settings, "/cluster/minimum/index/refresh_interval").asText(builtIn.minimum()));
    }

    /** Returns the value of {@code indices.recovery.max_bytes_per_sec}, which also limits a restore. */
    public String readRecoveryLimit() throws ClusterException {
        return findSetting(readSettings("indices.recovery.max_bytes_per_sec"), "/indices/recovery/max_bytes_per_sec")
                .asText();
    }

    /** See {@link Storage#wholeSource}. The result depends only on the engine, so all indices share it. */
    public Object readWholeSource(IndexMetadata any) throws ClusterException {
        return Storage.wholeSource(canHideVectors.get(() -> Storage.canHideVectors(client, path(any.name()))));
    }

    /** Returns the number of replicas of a new index. Only OpenSearch has a setting for it. */
    public int readDefaultReplicas() throws ClusterException {
        return findSetting(readSettings("cluster.default_number_of_replicas"), "/cluster/default_number_of_replicas")
                .asInt(1);
    }

    /**
     * Returns about how large the primary shards of an index are on disk. The engines cache that size for 10 s, so for
     * an index that has just been filled, the translog says more.
     */
    public long readBytes(IndexMetadata index) throws ClusterException {
        var primaries = client.get(path(index.name()) + "/_stats/store,translog?filter_path=error,_all.primaries")
                .orThrow()
                .at("/_all/primaries");
        return Math.max(primaries.at("/store/size_in_bytes").asLong(),
                primaries.at("/translog/uncommitted_size_in_bytes").asLong());
    }

    JsonNode readSettings(String pattern) throws ClusterException {
        return client.get("/_cluster/settings?include_defaults=true&filter_path=error,*." + pattern).orThrow();
    }

    /** Returns the value of a cluster setting that is in effect, or a missing node. */
    static JsonNode findSetting(JsonNode settings, String pointer) {
        for (String level : List.of("transient", "persistent")) {
            var value = settings.path(level).at(pointer);
            if (!value.isMissingNode()) {
                return value;
            }
        }
        return settings.path("defaults").at(pointer);
    }

    /** Returns the version that a new index gets. During a rolling upgrade, that is the one of the oldest node. */
    public IndexVersion readNewIndexVersion() throws ClusterException {
        return newIndexVersion.get(this::readOldestVersion);
    }

    private IndexVersion readOldestVersion() throws ClusterException {
        var oldest = client.get("/_nodes/_all/_none?timeout=5s&filter_path=error,nodes.*.version,nodes.*.index_version")
                .orThrow()
                .path("nodes")
                .valueStream()
                .map(IndexVersion::ofNode)
                .min(Comparator.comparingInt(IndexVersion::id));
        return oldest.orElseThrow(
                () -> FailureCode.TRANSIENT.exception("no node of " + client.name() + " has told its version"));
    }

    public IndexClient index(String name) {
        return new IndexClient(client, name, false);
    }

    /** Refreshes an index, and counts the documents in its primary shards that the user is allowed to see. */
    public long count(String index) throws ClusterException {
        refresh(index);
        return index(index).search(Map.of("size", 0, "track_total_hits", true)).at("/hits/total/value").asLong();
    }

    public static String path(String name) {
        return "/" + UrlText.encode(name);
    }
}
