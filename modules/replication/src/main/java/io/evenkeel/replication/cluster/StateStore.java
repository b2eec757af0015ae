package io.evenkeel.replication.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.bulk.Write;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.definition.Lifecycle;
import io.evenkeel.elasticsearch.index.AutoExpand;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.elasticsearch.index.IndexClient;
import io.evenkeel.elasticsearch.index.MultiGet;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Lifecycles;
import io.evenkeel.replication.rules.Owners;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.rules.ReplicationReport;
import io.evenkeel.replication.rules.Seeds;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.replication.rules.ViewMark;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the durable state of replication in the hidden index {@code evenkeel-replication} of the target: the
 * {@link Registry}, one {@link Position} per shard, the {@link Owners}, the {@link Seeds}, the {@link Lifecycles}, the
 * {@link ReplicationReport}s, and each {@link ViewMark}. Thread-safe.
 *
 * <p>
 * Except for reports, every update is conditional on the sequence number and primary term of the stored document. This
 * optimistic concurrency control is what makes concurrent or stalled processes safe.
 */
public final class StateStore {

    private static final String PATH = ReplicatedCluster.path(Registry.INDEX);
    private static final String NO_FIELDS = "{\"enabled\": false}";

    private static final String REGISTRY = "registry";
    private static final String SEEDS = "seeds";
    private static final String LIFECYCLES = "lifecycles";
    private static final String OWNERS = "services";
    public static final String OWNERS_PATH = PATH + "/_doc/" + OWNERS;

    /**
     * The maximum number of positions to read per request. It is small, because a position with many claims takes about
     * 1 MB.
     */
    private static final int POSITIONS_AT_ONCE = 8;

    /** A stored value with its document version, which is the condition for the next write. */
    public record Stored<T>(T value, Write.Unchanged version) {}

    private final ClusterClient cluster;
    private final SharedRegistry registry;

    public StateStore(ClusterClient cluster) {
        this(cluster, new SharedRegistry());
    }

    StateStore(ClusterClient cluster, SharedRegistry registry) {
        this.cluster = cluster;
        this.registry = registry;
    }

    public Registry readRegistry() throws ClusterException {
        return registry.read(known -> read(REGISTRY, Registry.class, known));
    }

    /**
     * Changes the registry atomically, and returns the result. The function runs again if another process has written
     * the registry in the meantime.
     */
    public Registry update(UnaryOperator<Registry> change) throws ClusterException {
        return registry.update(known -> update(REGISTRY, Registry.class, Registry.EMPTY, known, change));
    }

    /** Like {@link #update(UnaryOperator)}, but waits for a moment, to share one write with other threads. */
    public Registry updateInGroup(UnaryOperator<Registry> change) throws ClusterException, InterruptedException {
        return registry.group().update(this, change);
    }

    /** Returns null if the document did not exist, and the change left it {@code empty}. */
    private <T> @Nullable Stored<T> update(String id, Class<T> type, T empty, @Nullable Stored<T> known,
            UnaryOperator<T> change) throws ClusterException {
        while (true) {
            var found = read(id, type, known);
            var current = found == null ? empty : found.value();
            var next = change.apply(current);
            if (next.equals(current)) {
                return found;
            }
            if (found == null) {
                create();
            }
            var written = write(id, next, found);
            if (written != null) {
                return written;
            }
        }
    }

    /** A read operation on the state store of a cluster, for use with {@link #readIfAllowed}. */
    @FunctionalInterface
    public interface Reader<T> {
        T read(StateStore store) throws ClusterException;
    }

    /**
     * Reads from the state store of the source cluster. Returns empty if the read is denied, because the user of the
     * source is not required to have privileges on the state index.
     */
    public static <T> Optional<T> readIfAllowed(ReplicatedCluster cluster, Reader<T> reader) throws ClusterException {
        try {
            return Optional.of(reader.read(cluster.store()));
        } catch (ClusterException failed) {
            if (Failure.of(failed).code() == FailureCode.BLOCKED) {
                return Optional.empty();
            }
            throw failed;
        }
    }

    public Owners readOwners() throws ClusterException {
        var found = read(OWNERS, Owners.class, null);
        return found == null ? Owners.NONE : found.value();
    }

    /** Records that the writers of this service replicate these indices. */
    public void addOwner(ServiceId service, Selection selection) throws ClusterException {
        update(OWNERS, Owners.class, Owners.NONE, null,
                owners -> owners.with(service.value(), selection.expressions()));
    }

    public Seeds readSeeds() throws ClusterException {
        var found = read(SEEDS, Seeds.class, null);
        return found == null ? Seeds.NONE : found.value();
    }

    /** Changes the seeds atomically, as {@link #update(UnaryOperator)} changes the registry, and returns the result. */
    public Seeds updateSeeds(UnaryOperator<Seeds> change) throws ClusterException {
        var stored = update(SEEDS, Seeds.class, Seeds.NONE, null, change);
        return stored == null ? Seeds.NONE : stored.value();
    }

    public Lifecycles readLifecycles() throws ClusterException {
        var found = read(LIFECYCLES, Lifecycles.class, null);
        return found == null ? Lifecycles.NONE : found.value();
    }

    /** See {@link Lifecycles#replace}. */
    public void replaceLifecycles(Predicate<String> isInScope, Map<String, Lifecycle> next) throws ClusterException {
        update(LIFECYCLES, Lifecycles.class, Lifecycles.NONE, null, stored -> stored.replace(isInScope, next));
    }

    static void createIndex(ClusterClient cluster, String name, String mapping) throws ClusterException {
        var response = AutoExpand.create(AutoExpand.ONE_REPLICA,
                replicas -> cluster.send("PUT", ReplicatedCluster.path(name), """
                        {"settings": {"index.hidden": true, "number_of_shards": 1, "auto_expand_replicas": "%s",
                                      "index.translog.durability": "request"}, "mappings": %s}""".formatted(replicas,
                        mapping)));
        if (!response.errorType().equals("resource_already_exists_exception")) {
            response.orThrow();
        }
    }

    /**
     * Reads the position of a shard. Returns null if there is none, and {@code known} itself if that is still current.
     */
    public @Nullable Stored<Position> readPosition(String copyUuid, int shard, @Nullable Stored<Position> known)
            throws ClusterException {
        return read(positionId(copyUuid, shard), Position.class, known);
    }

    /** Reads the positions of a copy, in shard order. Shards without a position are omitted. */
    public List<Position> readPositions(IndexMetadata copy) throws ClusterException {
        var positions = new ArrayList<Position>();
        for (int shard = 0; shard < copy.shards(); shard++) {
            var stored = readPosition(copy.uuid(), shard, null);
            if (stored != null) {
                positions.add(stored.value());
            }
        }
        return positions;
    }

    public static String positionId(String copyUuid, int shard) {
        return copyUuid + "-" + shard;
    }

    /**
     * Reads many positions with few requests. Positions that do not exist are omitted.
     *
     * @param ids see {@link #positionId}
     * @param known the result of an earlier call. Only the positions that have changed since are transferred
     */
    public Map<String, Stored<Position>> readPositions(List<String> ids, Map<String, Stored<Position>> known)
            throws ClusterException {
        var index = new IndexClient(cluster, Registry.INDEX, false);
        var positions = new HashMap<String, Stored<Position>>();
        var changed = new ArrayList<DocumentId>();
        var versions = MultiGet.withoutSource(index).get(ids.stream().map(id -> new DocumentId(id, null)).toList());
        for (var found : versions.entrySet()) {
            String id = found.getKey().id();
            var stored = known.get(id);
            if (stored != null && stored.version().equals(version(found.getValue()))) {
                positions.put(id, stored);
            } else {
                changed.add(found.getKey());
            }
        }
        for (var part : changed.stream().gather(Gatherers.windowFixed(POSITIONS_AT_ONCE)).toList()) {
            for (var found : MultiGet.withSource(index).get(part).entrySet()) {
                positions.put(found.getKey().id(), parse(found.getKey().id(), Position.class, found.getValue()));
            }
        }
        return positions;
    }

    /**
     * Writes a position if the stored one is still {@code expected}, and returns null otherwise. If {@code expected} is
     * null, no position may exist yet.
     */
    public @Nullable Stored<Position> writePosition(String copyUuid, int shard, Position position,
            @Nullable Stored<Position> expected) throws ClusterException {
        return write(positionId(copyUuid, shard), position, expected);
    }

    /** Gives the copy a mark of this kind, unless it has one. */
    public void mark(IndexMetadata copy, ViewMark.Kind kind, Instant now) throws ClusterException {
        if (!hasMark(copy, kind)) {
            var _ = write(markId(copy, kind), new ViewMark(now), null);
        }
    }

    public boolean hasMark(IndexMetadata copy, ViewMark.Kind kind) throws ClusterException {
        return read(markId(copy, kind), ViewMark.class, null) != null;
    }

    private static String markId(IndexMetadata copy, ViewMark.Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT) + "-" + copy.uuid();
    }

    /** Returns null if no writer has replicated the service into this cluster. */
    public @Nullable ReplicationReport readReport(ServiceId service) throws ClusterException {
        var found = read(reportId(service), ReplicationReport.class, null);
        return found == null ? null : found.value();
    }

    /** Writes a report unconditionally. If two processes write, the last one wins. */
    public void writeReport(ServiceId service, ReplicationReport report) throws ClusterException {
        String path = pathOf(reportId(service));
        if (cluster.get(path + "?_source=false").status() == 404) {
            create();
        }
        cluster.send("PUT", path + "?pipeline=_none&timeout=10s", StoredJson.write(report)).orThrow();
    }

    private static String reportId(ServiceId service) {
        return "report-" + service;
    }

    /**
     * Creates the hidden state index unless it exists. A document write would auto-create it with the wrong settings.
     */
    private void create() throws ClusterException {
        createIndex(cluster, Registry.INDEX, NO_FIELDS);
    }

    public void deletePositions(IndexMetadata copy) throws ClusterException {
        for (int shard = 0; shard < copy.shards(); shard++) {
            var _ = cluster.send("DELETE", pathOf(positionId(copy.uuid(), shard)), "");
        }
        for (var kind : ViewMark.Kind.values()) {
            var _ = cluster.send("DELETE", pathOf(markId(copy, kind)), "");
        }
    }

    private <T> @Nullable Stored<T> read(String id, Class<T> type, @Nullable Stored<T> known) throws ClusterException {
        var response = cluster.get(pathOf(id) + "?_source=" + (known == null));
        if (response.status() == 404 && (response.body().has("found") || response.isIndexNotFound())) {
            return null;
        }
        var version = version(response.orThrow());
        if (known != null) {
            return known.version().equals(version) ? known : read(id, type, null);
        }
        return parse(id, type, response.body());
    }

    private <T> Stored<T> parse(String id, Class<T> type, JsonNode document) throws ClusterException {
        byte[] source = Searchable.hit(document).source();
        return new Stored<>(StoredJson.read(source, type, id + " of " + Registry.INDEX + " in " + cluster.name()),
                version(document));
    }

    private <T> @Nullable Stored<T> write(String id, T value, @Nullable Stored<T> expected) throws ClusterException {
        String condition = expected == null
                ? "op_type=create"
                : "if_seq_no=" + expected.version().seqNo() + "&if_primary_term=" + expected.version().primaryTerm();
        var response =
                cluster.send("PUT", pathOf(id) + "?pipeline=_none&timeout=10s&" + condition, StoredJson.write(value));
        return response.status() == 409 ? null : new Stored<>(value, version(response.orThrow()));
    }

    /**
     * Returns the URL path of a state document. The id is URL-encoded, because it may come from a registry entry, which
     * could be forged.
     */
    private static String pathOf(String id) {
        return PATH + "/_doc" + ReplicatedCluster.path(id);
    }

    private static Write.Unchanged version(JsonNode document) {
        return new Write.Unchanged(document.path("_seq_no").asLong(), document.path("_primary_term").asLong());
    }
}
