package io.evenkeel.replication.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.client.Answer;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.client.Sources;
import io.evenkeel.elasticsearch.definition.ClusterMetadata;
import io.evenkeel.elasticsearch.definition.OwnSettings;
import io.evenkeel.elasticsearch.index.IndexClient;
import io.evenkeel.elasticsearch.index.IndexStats;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.elasticsearch.login.Login;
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

/** The source or the target. Thread-safe. */
public final class Cluster {

    private static final String STATE = "/_cluster/state/version,blocks";
    private static final String STATE_FIELDS = "filter_path=error,cluster_uuid,state_uuid,version,blocks.global";
    private static final String CATALOG = Stream
            .of("state", "aliases", "primary_terms", "routing_num_shards", "mapping_version", "settings_version",
                    "settings.index.uuid", "settings.index.creation_date", "settings.index.number_of_shards",
                    "settings.index.hidden", "settings.index.blocks.metadata")
            .collect(Collectors.joining(",metadata.indices.*.", "metadata.indices.*.", ""));
    private static final String ROUTING =
            "routing_table.indices.*.shards.*.primary,routing_table.indices.*.shards.*.state";
    private static final String PIPELINES =
            "metadata.indices.*.settings.index.*_pipeline,metadata.indices.*.settings.index.search";
    /**
     * A master removes a node that lags for 90 s. A version that stays lower for longer has come from an older disk.
     */
    private static final Duration LONGEST_LAG = Duration.ofMinutes(2);

    private static final long DEFAULT_SHARDS_PER_NODE = 1_000;

    /** The same URL may later lead to Elasticsearch, which has no preference for the primary. */
    private static final Duration RETRY_NODE_PREFERENCE_AFTER = Duration.ofMinutes(1);

    /** The first line of a request may have 4 KiB. */
    private static final int LONGEST_PATH = 3_000;

    private static final String BULK = "/_bulk?pipeline=_none&timeout=10s&filter_path=error,items.*._index,items.*._id,"
            + "items.*.status,items.*.result,items.*.error,items.*._seq_no";

    private final ClusterClient client;
    private final Bulks bulks;
    private final OwnSettings ownSettings;
    private final Counters counters = new Counters();
    private volatile @Nullable Cached cached;
    private volatile Deadline refusesNodePreferenceUntil = Deadline.after(Duration.ZERO);

    private final AtomicReference<@Nullable Newest> newest = new AtomicReference<>();

    /** The highest version of the cluster state that a node has shown. */
    private record Newest(String clusterUuid, long version, Deadline expires) {

        boolean outdates(Newest other) {
            return clusterUuid.equals(other.clusterUuid) && version > other.version && !expires.hasPassed();
        }
    }

    /**
     * How documents are written to it.
     *
     * @param login the credentials, which need not be allowed to create an index
     */
    public record Bulks(Login login, boolean compresses) {

        /** @param compresses null for the default. That is off with SigV4, because older Amazon domains reject gzip */
        public static Bulks of(Login login, @Nullable Boolean compresses) {
            return new Bulks(login, Objects.requireNonNullElse(compresses, !login.signs()));
        }
    }

    private record Cached(Set<String> names, Catalog catalog) {}

    public Cluster(ClusterClient client) {
        this(client, OwnSettings.NONE);
    }

    public Cluster(ClusterClient client, OwnSettings ownSettings) {
        this(client, Bulks.of(client.login(), null), ownSettings);
    }

    public Cluster(ClusterClient client, Bulks bulks, OwnSettings ownSettings) {
        this.client = client;
        this.bulks = bulks;
        this.ownSettings = ownSettings;
    }

    /** Sends it once, without ingest pipelines. It checks the index first, because the request would create one. */
    public Answer bulk(IndexMetadata index, byte[] body) throws ClusterException {
        String path = path(reread(index).name()) + BULK;
        return bulks.compresses()
                ? client.postOnceCompressed(path, body, bulks.login())
                : client.postOnce(path, body, bulks.login());
    }

    public ClusterClient client() {
        return client;
    }

    public OwnSettings ownSettings() {
        return ownSettings;
    }

    /** Whether it has recently refused a read from a chosen node, as OpenSearch does if its zones have weights. */
    boolean refusesNodePreference() {
        return !refusesNodePreferenceUntil.hasPassed();
    }

    void noteRefusedNodePreference() {
        refusesNodePreferenceUntil = Deadline.after(RETRY_NODE_PREFERENCE_AFTER);
    }

    /** Counts the replication into this cluster. */
    public Counters counters() {
        return counters;
    }

    /** If nothing has changed, it costs one small request. */
    public Catalog readCatalog(Set<String> names) throws ClusterException {
        var last = cached;
        var catalog = last != null && last.names().equals(names) && isCurrent(last.catalog())
                ? last.catalog()
                : fetchCatalog(names);
        cached = new Cached(names, catalog);
        return catalog;
    }

    /** The same, with at least this index if it exists. */
    public Catalog readCatalog(String index) throws ClusterException {
        var last = cached;
        return last != null && last.catalog().indices().containsKey(index) && isCurrent(last.catalog())
                ? last.catalog()
                : fetchCatalog(Set.of(index));
    }

    /** The index as it is now. */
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
     * Since Elasticsearch 9.2, each node answers from its own state. One that lags would make a new index look deleted.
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

    /** Until it has recovered its state, a cluster shows no indices. A block that a person has set is not retryable. */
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
                IntStream.range(0, shards).mapToObj(shard -> index.at("/primary_terms/" + shard).asLong()).toList(),
                index.path("mapping_version").asLong() + index.path("settings_version").asLong(),
                index.path("aliases").valueStream().map(JsonNode::asText).collect(Collectors.toSet()));
    }

    /** At least as new as each catalog that was read before. */
    public Definition readDefinition(IndexMetadata index) throws ClusterException {
        var described = readMetadata(path(index.name()), "metadata.indices.*.settings,metadata.indices.*.mappings")
                .at("/metadata/indices")
                .path(index.name());
        if (!described.at("/settings/index/uuid").asText().equals(index.uuid())) {
            throw FailureCode.TRANSIENT.exception("it has just been deleted in " + client.name());
        }
        return Definition.of(described);
    }

    /** At least as new as each catalog that was read before, so a missing template has really been deleted. */
    public ClusterMetadata readTemplates() throws ClusterException {
        return new ClusterMetadata(readMetadata("", ClusterMetadata.FIELDS).path("metadata"));
    }

    /** The active primaries, by the UUID of the index and the number of the shard. */
    public Map<String, Map<Integer, ShardStats>> readStats(Collection<IndexMetadata> indices) throws ClusterException {
        var found = new HashMap<String, Map<Integer, ShardStats>>();
        for (String path : paths(indices.stream().map(IndexMetadata::name).toList())) {
            IndexStats.read(client, path, true).values().forEach(index -> found.put(index.uuid(), index.primaries()));
        }
        return found;
    }

    /** The same, also for closed indices. */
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
     * The shards that the cluster reports as having no active primary, by the name of their index. Missing statistics
     * do not prove that: a node may only have been slow.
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

    /** The error of a primary that a node has failed to start, such as one whose analyzer cannot be loaded. */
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

    /** The active primaries of one index, by the number of the shard. */
    public Map<Integer, ShardStats> readActive(IndexMetadata index) throws ClusterException {
        return readStats(List.of(index)).getOrDefault(index.uuid(), Map.of());
    }

    /** @throws ClusterException unless this shard has an active primary */
    public ShardStats readStats(IndexMetadata index, int shard) throws ClusterException {
        return require(readActive(index), shard);
    }

    /**
     * Also for a closed index.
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
     * Refreshes all shards of an index with one request, unless one of them is lost: the request would wait a minute
     * for that shard. Returns whether it has refreshed them.
     *
     * @param active from {@link #readActive}
     */
    public boolean refreshIfWhole(IndexMetadata index, Map<Integer, ShardStats> active) throws ClusterException {
        boolean isWhole = active.size() == index.shards();
        if (isWhole) {
            index(index.name()).refresh();
        }
        return isWhole;
    }

    /** @throws ClusterException at once if a shard is lost */
    public void refresh(String name) throws ClusterException {
        var index = readCatalog(name).indices().get(name);
        if (index == null) {
            throw FailureCode.TRANSIENT.exception(name + " has just been deleted in " + client.name());
        }
        var _ = readStats(index);
        index(name).refresh();
    }

    /** The shards to which a routing can lead. A lost shard is left out. */
    public Set<Integer> findShards(String index, int routing) throws ClusterException {
        return client.get(path(index) + "/_search_shards?filter_path=error,shards.shard&routing=" + routing)
                .orThrow()
                .findValues("shard")
                .stream()
                .map(JsonNode::asInt)
                .collect(Collectors.toSet());
    }

    /** The definitions of the aliases, by index and alias. */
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
     * The {@linkplain ClusterMetadata paths} of the pipelines that each index names in its settings.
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

    /** The share of its fullest disk that is in use. */
    public double readDiskUsed() throws ClusterException {
        return client.get("/_cat/allocation?format=json&h=disk.percent")
                .orThrow()
                .valueStream()
                .mapToDouble(node -> node.path("disk.percent").asDouble() / 100)
                .max()
                .orElse(0);
    }

    /** The share of {@code cluster.max_shards_per_node} that the open indices use, with their replicas. */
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

    /** With the rights of the login, and after a refresh. */
    public long count(String index) throws ClusterException {
        refresh(index);
        return index(index).search(Map.of("size", 0, "track_total_hits", true)).at("/hits/total/value").asLong();
    }

    public static String path(String name) {
        return "/" + IndexClient.encode(name);
    }

    /** As few as fit into a request each. */
    private static List<String> paths(Collection<String> names) {
        var paths = new ArrayList<String>();
        for (String name : names) {
            boolean fits = !paths.isEmpty() && paths.getLast().length() + path(name).length() < LONGEST_PATH;
            paths.add(fits ? paths.removeLast() + "," + IndexClient.encode(name) : path(name));
        }
        return paths;
    }
}
