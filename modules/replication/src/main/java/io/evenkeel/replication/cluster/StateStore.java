package io.evenkeel.replication.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.bulk.Write;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.index.AutoExpand;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.elasticsearch.index.IndexClient;
import io.evenkeel.elasticsearch.index.MultiGet;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Owners;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.rules.Report;
import io.evenkeel.replication.rules.Selection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/** The hidden index of the target that has the registry and the positions. Thread-safe. */
public final class StateStore {

    private static final String PATH = Cluster.path(Registry.INDEX);
    private static final String NO_FIELDS = "{\"enabled\": false}";

    private static final String REGISTRY = "registry";
    private static final String OWNERS = "services";
    public static final String OWNERS_PATH = PATH + "/_doc/" + OWNERS;

    /** A position with many claims has about 1 MB. */
    private static final int POSITIONS_AT_ONCE = 8;

    /** A value, and the version that a write must still find. */
    public record Stored<T>(T value, Write.Unchanged version) {}

    private final ClusterClient cluster;
    private volatile @Nullable Stored<Registry> registry;

    public StateStore(ClusterClient cluster) {
        this.cluster = cluster;
    }

    public Registry readRegistry() throws ClusterException {
        var found = read(REGISTRY, Registry.class, registry);
        registry = found;
        return found == null ? Registry.EMPTY : found.value();
    }

    /** Returns the new registry. The change runs again if another process has written meanwhile. */
    public synchronized Registry update(UnaryOperator<Registry> change) throws ClusterException {
        var stored = update(REGISTRY, Registry.class, Registry.EMPTY, registry, change);
        registry = stored;
        return stored == null ? Registry.EMPTY : stored.value();
    }

    /** Returns null if there was no such document, and the change has left it {@code empty}. */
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

    /** Reads from the store of a cluster. */
    @FunctionalInterface
    public interface Reader<T> {
        T read(StateStore store) throws ClusterException;
    }

    /** For the source, whose login need not read this index. Empty if it may not. */
    public static <T> Optional<T> readIfAllowed(Cluster cluster, Reader<T> reader) throws ClusterException {
        try {
            return Optional.of(reader.read(new StateStore(cluster.client())));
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

    /** Records that the writers of this service copy these indices. */
    public void addOwner(ServiceId service, Selection selection) throws ClusterException {
        update(OWNERS, Owners.class, Owners.NONE, null,
                owners -> owners.with(service.value(), selection.expressions()));
    }

    static void createIndex(ClusterClient cluster, String name, String mapping) throws ClusterException {
        var answer = AutoExpand.create(AutoExpand.ONE_REPLICA, replicas -> cluster.send("PUT", Cluster.path(name), """
                {"settings": {"index.hidden": true, "number_of_shards": 1, "auto_expand_replicas": "%s",
                              "index.translog.durability": "request"}, "mappings": %s}""".formatted(replicas,
                mapping)));
        if (!answer.errorType().equals("resource_already_exists_exception")) {
            answer.orThrow();
        }
    }

    /** Null if there is none. Returns {@code known} itself if it is still current. */
    public @Nullable Stored<Position> readPosition(String copyUuid, int shard, @Nullable Stored<Position> known)
            throws ClusterException {
        return read(positionId(copyUuid, shard), Position.class, known);
    }

    /** In the order of the shards. A shard that has no position is left out. */
    public List<Position> readPositions(IndexMetadata copy) throws ClusterException {
        var positions = new ArrayList<Position>();
        for (int shard = 0; shard < copy.shards(); shard++) {
            Optional.ofNullable(readPosition(copy.uuid(), shard, null))
                    .ifPresent(stored -> positions.add(stored.value()));
        }
        return positions;
    }

    public static String positionId(String copyUuid, int shard) {
        return copyUuid + "-" + shard;
    }

    /**
     * Reads many positions with few requests, and leaves out those that do not exist.
     *
     * @param ids see {@link #positionId}
     * @param known the result of an earlier call. Only the positions that have changed since are transferred
     */
    public Map<String, Stored<Position>> readPositions(List<String> ids, Map<String, Stored<Position>> known)
            throws ClusterException {
        var index = new IndexClient(cluster, Registry.INDEX, false);
        var positions = new HashMap<String, Stored<Position>>();
        var changed = new ArrayList<DocumentId>();
        MultiGet.withoutSource(index)
                .get(ids.stream().map(id -> new DocumentId(id, null)).toList())
                .forEach((id, found) -> {
                    var stored = known.get(id.id());
                    if (stored != null && stored.version().equals(version(found))) {
                        positions.put(id.id(), stored);
                    } else {
                        changed.add(id);
                    }
                });
        for (var part : changed.stream().gather(Gatherers.windowFixed(POSITIONS_AT_ONCE)).toList()) {
            for (var found : MultiGet.withSource(index).get(part).entrySet()) {
                positions.put(found.getKey().id(), parse(found.getKey().id(), Position.class, found.getValue()));
            }
        }
        return positions;
    }

    /** Null if the stored one is no longer {@code expected}. */
    public @Nullable Stored<Position> writePosition(String copyUuid, int shard, Position position,
            @Nullable Stored<Position> expected) throws ClusterException {
        return write(positionId(copyUuid, shard), position, expected);
    }

    /** Null if no writer has copied these entries of the service into this cluster. */
    public @Nullable Report readReport(ServiceId service, Selection selection) throws ClusterException {
        var found = read(reportId(service, selection), Report.class, null);
        return found == null ? null : found.value();
    }

    /** Of two processes, the last one wins. */
    public void writeReport(ServiceId service, Selection selection, Report report) throws ClusterException {
        String path = pathOf(reportId(service, selection));
        if (cluster.get(path + "?_source=false").status() == 404) {
            create();
        }
        cluster.send("PUT", path + "?pipeline=_none&timeout=10s", StoredJson.write(report)).orThrow();
    }

    /** A report says nothing about an entry that was added later. */
    private static String reportId(ServiceId service, Selection selection) {
        return "report-" + service + "-" + HexFormat.of().toHexDigits(Set.copyOf(selection.expressions()).hashCode());
    }

    /** Unless it exists. A write would create it with the wrong settings. */
    private void create() throws ClusterException {
        createIndex(cluster, Registry.INDEX, NO_FIELDS);
    }

    public void deletePositions(IndexMetadata copy) throws ClusterException {
        for (int shard = 0; shard < copy.shards(); shard++) {
            var _ = cluster.send("DELETE", pathOf(positionId(copy.uuid(), shard)), "");
        }
    }

    private <T> @Nullable Stored<T> read(String id, Class<T> type, @Nullable Stored<T> known) throws ClusterException {
        var answer = cluster.get(pathOf(id) + "?_source=" + (known == null));
        if (answer.status() == 404 && (answer.body().has("found") || answer.isIndexNotFound())) {
            return null;
        }
        var version = version(answer.orThrow());
        if (known != null) {
            return known.version().equals(version) ? known : read(id, type, null);
        }
        return parse(id, type, answer.body());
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
        var answer =
                cluster.send("PUT", pathOf(id) + "?pipeline=_none&timeout=10s&" + condition, StoredJson.write(value));
        return answer.status() == 409 ? null : new Stored<>(value, version(answer.orThrow()));
    }

    /** An id may come from a stored link, so it is encoded. */
    private static String pathOf(String id) {
        return PATH + "/_doc" + Cluster.path(id);
    }

    private static Write.Unchanged version(JsonNode document) {
        return new Write.Unchanged(document.path("_seq_no").asLong(), document.path("_primary_term").asLong());
    }
}
