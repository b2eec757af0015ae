package io.evenkeel.replication.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.bulk.BulkRequest;
import io.evenkeel.elasticsearch.bulk.Write;
import io.evenkeel.elasticsearch.bulk.WriteOutcome;
import io.evenkeel.elasticsearch.client.ClusterResponse;
import io.evenkeel.elasticsearch.client.Gzip;
import io.evenkeel.elasticsearch.index.ShardResponses;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.rules.ReplicationException;
import io.evenkeel.replication.rules.SeqNoRange;
import io.evenkeel.replication.rules.UnreplicatedWrite;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.zip.GZIPInputStream;

/**
 * Reads and writes the hidden index {@code evenkeel-unreplicated}, in which a cluster keeps the
 * {@link UnreplicatedWrite}s that a rewind has saved. They never expire.
 */
public record UnreplicatedStore(ReplicatedCluster cluster) {

    /**
     * The size in bytes of the largest document that can be saved. Once encoded as Base64, a larger one would not fit
     * into a response.
     */
    private static final int LARGEST_DOCUMENT = 20 << 20;

    /**
     * Documents with more bytes than this are compressed before they are saved, so that they fit into a request. They
     * are stored as Base64, which adds a third to their size.
     */
    private static final int LARGEST_UNCOMPRESSED = 4 << 20;
    private static final String PATH = ReplicatedCluster.path(Registry.UNREPLICATED);
    private static final String MAPPING = """
            {"dynamic": false, "properties": {"service": {"type": "keyword"}}}""";
    private static final int PAGE = 1_000;

    @FunctionalInterface
    public interface Visitor {
        /**
         * Receives one saved unreplicated write.
         *
         * @param stored the document that stores the write, which can be passed to {@link #remove}
         */
        void visit(Hit stored, UnreplicatedWrite write) throws ClusterException, InterruptedException;
    }

    /** Returns false if the document is too large, or is not JSON in UTF-8. */
    public static boolean canSave(Hit document) {
        return document.source() != null && document.source().length <= LARGEST_DOCUMENT;
    }

    /** Throws unless a document of this index {@linkplain #canSave can be saved}. */
    public static void requireSavable(Hit document, IndexMetadata index, ReplicatedCluster cluster)
            throws ClusterException {
        if (!canSave(document)) {
            throw FailureCode.REWIND_IMPOSSIBLE.exception("document " + document.id() + " of " + index.name()
                    + " is too large to save, or is not JSON in UTF-8. Save a copy, then delete it in "
                    + cluster.client().name());
        }
    }

    /**
     * Returns the id under which a write is saved. It is the same for every version of a document, so a new attempt
     * overwrites what an aborted one has saved.
     *
     * @param fork the sequence number up to which the shard was copied
     */
    public static String key(IndexMetadata index, int shard, long fork, Hit document) {
        return UUID.nameUUIDFromBytes((index.uuid() + "/" + shard + "/" + fork + "/" + document.id()).getBytes(UTF_8))
                .toString();
    }

    /**
     * Saves the writes, and returns only when the cluster has acknowledged all of them.
     *
     * @param writes by a key that stays the same if a rewind is repeated
     * @throws ClusterException with {@link FailureCode#REWIND_IMPOSSIBLE} if a single document is too large for a
     *     request
     */
    public void save(Map<String, UnreplicatedWrite> writes) throws ClusterException {
        if (writes.isEmpty()) {
            return;
        }
        StateStore.createIndex(cluster.client(), Registry.UNREPLICATED, MAPPING);
        var all = writes.entrySet()
                .stream()
                .map(each -> new Write(each.getKey(), null, StoredJson.write(compress(each.getValue())),
                        new Write.Version(each.getValue().savedAt().toEpochMilli())))
                .toList();
        for (var part : BulkRequest.split(all, write -> requireNonNull(write.source()).length)) {
            send(part, requireNonNull(writes.get(part.getFirst().id())));
        }
    }

    private void send(List<Write> part, UnreplicatedWrite first) throws ClusterException {
        var request = new BulkRequest(part, Registry.UNREPLICATED, false);
        byte[] body = request.body();
        var response = cluster.client()
                .largeRequests()
                .send(body.length, () -> cluster.client()
                        .send("POST", PATH + "/_bulk?pipeline=_none&refresh=true&timeout=10s", body));
        if (response.status() == 413 && part.size() == 1) {
            throw FailureCode.REWIND_IMPOSSIBLE
                    .exception("document " + first.id() + " of " + first.index() + " is too large to save: "
                            + response.error() + ". Save a copy, then delete it in " + cluster.client().name());
        }
        response.orThrow();
        if (!request.evaluate(response).stream().allMatch(WriteOutcome::isTaken)) {
            throw FailureCode.TRANSIENT.exception(cluster.client().name() + " has not saved all unreplicated writes: "
                    + response.body().findPath("error").path("type").asText());
        }
    }

    private static UnreplicatedWrite compress(UnreplicatedWrite write) {
        byte[] source = write.source();
        if (source == null || source.length <= LARGEST_UNCOMPRESSED) {
            return write;
        }
        return write.withSource(Gzip.compress(source));
    }

    public long count(ServiceId service) throws ClusterException {
        var response = cluster.client()
                .search(PATH + "/_search?" + Searchable.OPTIONS,
                        Map.of("query", query(service), "size", 0, "track_total_hits", true), false);
        return response.isIndexNotFound()
                ? 0
                : ShardResponses.requireAll(response, Registry.UNREPLICATED).at("/hits/total/value").asLong();
    }

    /** Visits the saved writes of a service, in the order in which they were saved. */
    public void forEach(ServiceId service, Visitor visitor) throws ClusterException, InterruptedException {
        var index = cluster.state().readCatalog(Registry.UNREPLICATED).indices().get(Registry.UNREPLICATED);
        if (index == null) {
            return;
        }
        var shard = PrimaryShard.read(cluster, index, 0);
        refresh();
        Pager.forDocuments(cluster)
                .visit(shard, query(service), SeqNoRange.upTo(shard.stats().maxSeqNo()), PAGE, true, page -> {
                    for (var hit : page) {
                        visitor.visit(hit, parse(hit));
                    }
                });
    }

    private UnreplicatedWrite parse(Hit hit) throws ClusterException {
        String document = hit.id() + " of " + Registry.UNREPLICATED + " in " + cluster.client().name();
        var write = StoredJson.read(hit.source(), UnreplicatedWrite.class, document);
        byte[] source = write.source();
        // The first byte shows whether the document was compressed, because no JSON document begins with the first
        // magic byte of gzip.
        if (source == null || source.length == 0 || source[0] != (byte) GZIPInputStream.GZIP_MAGIC) {
            return write;
        }
        try (var gzip = new GZIPInputStream(new ByteArrayInputStream(source))) {
            byte[] original = gzip.readNBytes(LARGEST_DOCUMENT);
            if (gzip.read() >= 0) {
                throw new IOException("it has more than " + LARGEST_DOCUMENT + " bytes");
            }
            return write.withSource(original);
        } catch (IOException damaged) {
            throw new ReplicationException(FailureCode.STATE_UNREADABLE.because("failed to decompress document "
                    + document + ": " + damaged.getMessage() + ". Save a copy, then delete it"), damaged);
        }
    }

    /**
     * Removes saved writes, except those that another process has already removed or replaced. {@link #count} reflects
     * the removal after the next refresh. The ids are sent in the request body, because a forged id in a URL could
     * address another index.
     */
    public void remove(List<Hit> stored) throws ClusterException {
        if (stored.isEmpty()) {
            return;
        }
        var deletes = stored.stream()
                .map(hit -> new Write(hit.id(), null, null, new Write.Unchanged(hit.seqNo(), hit.primaryTerm())))
                .toList();
        var items = cluster.client()
                .send("POST", PATH + "/_bulk?timeout=10s",
                        new BulkRequest(deletes, Registry.UNREPLICATED, false).body())
                .orThrow()
                .path("items");
        for (int i = 0; i < deletes.size(); i++) {
            var item = items.path(i).path("delete");
            int status = item.path("status").asInt();
            if (status != 404 && status != 409) {
                new ClusterResponse(status, item, cluster.client().name()).orThrow();
            }
        }
    }

    public void refresh() throws ClusterException {
        var response = cluster.client().send("POST", PATH + "/_refresh", "");
        if (!response.isIndexNotFound()) {
            ShardResponses.requireAll(response, Registry.UNREPLICATED);
        }
    }

    private static Map<String, ?> query(ServiceId service) {
        return Map.of("term", Map.of("service", service.value()));
    }
}
