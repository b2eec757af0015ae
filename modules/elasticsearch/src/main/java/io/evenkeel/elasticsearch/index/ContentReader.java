package io.evenkeel.elasticsearch.index;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BinaryNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.UnreadableResponseException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** Reads the content of documents by id, in batches that a {@link BatchSizer} chooses. Not thread-safe. */
public final class ContentReader {

    /**
     * How many hits to request per id when searching a rollover alias or a data stream, in which several indices may
     * each have a document with that id.
     */
    static final int HITS_PER_ID = 10;
    /** Any part of documents with this many bytes in total fits into a response, so their own sizes do not matter. */
    private static final int SMALL_TOTAL = 2 * BatchSizer.BATCH_BYTES;

    /**
     * The first of the requested ids, and the documents that were read for them.
     *
     * @param isUnreadable whether the content of the single document in {@code asked} could not be read
     */
    public record Part(List<DocumentId> asked, List<JsonNode> documents, boolean isUnreadable) {}

    /** Reads documents with their content, and omits those that do not exist. */
    @FunctionalInterface
    public interface Request {
        List<JsonNode> send(List<DocumentId> ids) throws ClusterException;
    }

    private final IndexClient index;
    private final Storage storage;
    private final String searchPath;
    private final BatchSizer sizer;

    /** @param maxIds the maximum number of ids per request */
    public ContentReader(IndexClient index, Storage storage, int maxIds) {
        this(index, storage, index.searchPath(), maxIds);
    }

    /** @param searchPath where to measure the documents */
    ContentReader(IndexClient index, Storage storage, String searchPath, int maxIds) {
        this.index = index;
        this.storage = storage;
        this.searchPath = searchPath;
        sizer = new BatchSizer(Math.min(index.cluster().batchSize(), maxIds));
    }

    /** Reads as many of the first documents as fit into one response. {@code ids} must not be empty. */
    public Part readFirst(List<DocumentId> ids, Request request) throws ClusterException {
        var remaining = new BatchSizer.Remaining<DocumentId>() {
            @Override
            public boolean canMeasure() {
                return index.cluster().mayRunScripts();
            }

            @Override
            public Listing<DocumentId> list(int limit) {
                return measure(first(ids, limit));
            }

            @Override
            public List<Integer> sample(List<DocumentId> some) throws ClusterException {
                return sizes(request.send(some));
            }
        };
        while (true) {
            var batch = sizer.next(remaining, ids.size(), storage.maxHits());
            var asked = first(ids, batch.size());
            try {
                var documents = index.cluster().largeRequests().send(batch.bytes(), () -> request.send(asked));
                sizer.record(sizes(documents));
                return new Part(asked, documents, false);
            } catch (UnreadableResponseException _) {
                sizer.shrink();
                if (asked.size() == 1) {
                    return new Part(asked, List.of(), true);
                }
            }
        }
    }

    /** A document that the search does not find stays unmeasured, because a get finds it before its first refresh. */
    private Listing<DocumentId> measure(List<DocumentId> ids) {
        var total = SizeScript.measureAll(index.cluster(), query(ids), this::search).orElse(null);
        if (total == null) {
            return Listing.unmeasured(ids);
        }
        if (total.bytes() > SMALL_TOTAL && ids.size() > 1) {
            return measureEach(ids);
        }
        if (total.documents() < ids.size()) {
            return Listing.unmeasured(ids);
        }
        var average = OptionalInt.of((int) (total.bytes() / ids.size()));
        return Listing.measured(ids, Collections.nCopies(ids.size(), average), storage.hidesVectors());
    }

    private Listing<DocumentId> measureEach(List<DocumentId> ids) {
        var request = Map.of("query", query(ids), "size", maxHits(index, storage, ids), "sort", "_doc", "_source",
                false, "track_total_hits", false);
        var bytes = new HashMap<String, Integer>();
        for (var hit : SizeScript.measureEach(index.cluster(), request, this::search).orElse(List.of())) {
            SizeScript.bytesOf(hit).ifPresent(size -> bytes.merge(hit.path("_id").asText(), size, Integer::sum));
        }
        var sizes = ids.stream()
                .map(id -> bytes.get(id.id()))
                .map(size -> size == null ? OptionalInt.empty() : OptionalInt.of(size));
        return Listing.measured(ids, sizes.toList(), storage.hidesVectors());
    }

    private JsonNode search(Map<String, ?> request) throws ClusterException {
        return index.complete(index.cluster().search(searchPath + "&request_cache=false", request, true));
    }

    static Map<String, ?> query(List<DocumentId> ids) {
        return Map.of("ids", Map.of("values", ids.stream().map(DocumentId::id).toList()));
    }

    /** Returns how many hits a search for these ids in the whole index must request. */
    static int maxHits(IndexClient index, Storage storage, List<DocumentId> ids) {
        return Math.min(storage.maxHits(), index.appends() ? HITS_PER_ID * ids.size() : ids.size());
    }

    private static List<DocumentId> first(List<DocumentId> ids, int limit) {
        return ids.subList(0, Math.min(ids.size(), limit));
    }

    private static List<Integer> sizes(List<JsonNode> documents) {
        return documents.stream().map(document -> sourceOf(document).length).toList();
    }

    /** Returns the content, or an empty array if the response has none. */
    static byte[] sourceOf(JsonNode document) {
        return document.path("_source") instanceof BinaryNode bytes ? bytes.binaryValue() : new byte[0];
    }
}
