package io.evenkeel.elasticsearch.index;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BinaryNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.client.Sources;
import io.evenkeel.elasticsearch.index.Storage.Shard;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the documents of an index, with one page in memory at a time. It needs only the privilege {@code read}. For one
 * thread, except for {@link #scroll}.
 */
public final class DocumentReader {

    public static final Map<String, ?> ALL = Map.of("match_all", Map.of());
    /** The most ids in one request. */
    public static final int PAGE = 1_000;

    private static final int PAGE_BYTES = 2 << 20;
    private static final int MAX_SCROLL_PAGE = 5_000;
    /** A repair may work for minutes between two pages. */
    private static final String KEEP_ALIVE = "30m";
    /** Several indices of a rollover may have the same id. */
    private static final int HITS_PER_ID = 10;

    /** @param total the documents that the ids were drawn from */
    public record Draw(List<DocumentId> ids, long total) {

        public boolean isComplete() {
            return ids.size() >= total;
        }
    }

    @FunctionalInterface
    public interface PageVisitor {
        /** Returns whether to continue. */
        boolean visit(List<Map.Entry<DocumentId, StoredDocument>> page) throws InterruptedException;
    }

    @FunctionalInterface
    public interface SourceVisitor {
        void visit(DocumentId id, byte[] source) throws ClusterException, InterruptedException;
    }

    private final IndexClient index;
    private final Storage storage;
    private final Digester digester;
    private final Set<DocumentId> unread = new HashSet<>();
    /** Starts small, because nothing says how large the documents are. */
    private int sourcesAtOnce = 8;

    public DocumentReader(IndexClient index, Storage storage, Digester digester) {
        this.index = index;
        this.storage = storage;
        this.digester = digester;
    }

    public IndexClient index() {
        return index;
    }

    public Storage storage() {
        return storage;
    }

    /** The documents whose content {@link #get} has left out, because it is too large. */
    public Set<DocumentId> unread() {
        return unread;
    }

    public long count(Map<String, ?> query) throws ClusterException {
        return index.search(Map.of("size", 0, "track_total_hits", true, "query", query))
                .at("/hits/total/value")
                .asLong();
    }

    /** Each matching document has the same chance, however often it was updated. The order is random too. */
    public Draw draw(Map<String, ?> query, int size) throws ClusterException {
        return draw(index.searchPath(), query, size);
    }

    /** The same, from the documents of one shard that were written after this sequence number. */
    public Draw drawChanged(Shard shard, long after, int size) throws ClusterException {
        return draw(index.searchPath(shard), Map.of("range", Map.of("_seq_no", Map.of("gt", after))), size);
    }

    private Draw draw(String path, Map<String, ?> query, int size) throws ClusterException {
        var hits = index
                .complete(
                        index.cluster()
                                .post(path, Map.of("query", shuffled(query), "size", Math.min(size, storage.maxHits()),
                                        "_source", false, "track_total_hits", true)))
                .path("hits");
        return new Draw(hits.path("hits").valueStream().map(this::idOf).toList(), hits.at("/total/value").asLong());
    }

    /** Gives each matching document a random score. */
    public static Map<String, ?> shuffled(Map<String, ?> query) {
        return Map.of("function_score", Map.of("query", query, "random_score", Map.of(), "boost_mode", "replace"));
    }

    /**
     * Lists the documents of one shard, with one search context. It scrolls, because OpenSearch has another API for a
     * point in time.
     *
     * @throws ClusterException also if the content of a page is too large
     */
    public void scroll(Shard shard, Map<String, ?> query, boolean withContent, PageVisitor visitor)
            throws ClusterException, InterruptedException {
        int size = Math.min(storage.maxHits(), withContent ? fittingPage(shard) : MAX_SCROLL_PAGE);
        var page = index.complete(index.cluster()
                .postForSmallAnswer(index.searchPath(shard) + "&scroll=" + KEEP_ALIVE, Map.of("query", query, "size",
                        size, "sort", "_doc", "version", true, "_source", sourceOption(withContent))));
        var scrollId = page.path("_scroll_id");
        try {
            long total = page.at("/hits/total/value").asLong();
            long seen = page.at("/hits/hits").size();
            while (visitor
                    .visit(page.at("/hits/hits").valueStream().map(hit -> Map.entry(idOf(hit), stored(hit))).toList())
                    && seen < total) {
                page = index.complete(index.cluster()
                        .postForSmallAnswer("/_search/scroll", Map.of("scroll", KEEP_ALIVE, "scroll_id", scrollId)));
                scrollId = page.path("_scroll_id");
                if (page.at("/hits/hits").isEmpty()) {
                    throw ClusterException.Kind.UNAVAILABLE
                            .exception("the cluster has listed only " + seen + " of " + total + " documents");
                }
                seen += page.at("/hits/hits").size();
            }
        } finally {
            index.cluster().send("DELETE", "/_search/scroll", Sources.writeRequest(Map.of("scroll_id", scrollId)));
        }
    }

    /** A scroll cannot change its size, so a few random documents decide it. */
    private int fittingPage(Shard shard) throws ClusterException {
        var hits = index
                .complete(
                        index.cluster()
                                .postForSmallAnswer(
                                        index.searchPath(shard),
                                        Map.of("query", shuffled(ALL), "size", Math.min(20, storage.maxHits()),
                                                "_source", sourceOption(true))))
                .at("/hits/hits");
        double bytes = hits.valueStream().mapToInt(hit -> sourceOf(hit).length).average().orElse(0);
        return Math.clamp(Math.round(PAGE_BYTES / (bytes + 1)), 1, MAX_SCROLL_PAGE);
    }

    private Object sourceOption(boolean withContent) {
        return withContent ? Storage.wholeSource(storage.hidesVectors()) : false;
    }

    /** Those that do not exist are left out, here and below. */
    public Map<DocumentId, Long> getVersions(List<DocumentId> ids) throws ClusterException {
        var versions = new HashMap<DocumentId, Long>();
        for (int from = 0; from < ids.size(); from += maxIds()) {
            fetch(ids.subList(from, Math.min(ids.size(), from + maxIds())), false)
                    .forEach((id, document) -> versions.put(id, document.path("_version").asLong()));
        }
        return versions;
    }

    /** A document that is too large has no content, and is added to {@link #unread}. */
    public Map<DocumentId, StoredDocument> get(List<DocumentId> ids) throws ClusterException {
        var found = new HashMap<DocumentId, StoredDocument>();
        for (int from = 0; from < ids.size();) {
            var part = fetchFitting(ids.subList(from, ids.size()));
            part.documents().forEach((id, document) -> found.put(id, stored(document)));
            from += part.asked();
        }
        return found;
    }

    /** @throws ClusterException also if a document is too large, or has no source */
    public void getSources(List<DocumentId> ids, SourceVisitor visitor) throws ClusterException, InterruptedException {
        for (int from = 0; from < ids.size();) {
            var part = fetchFitting(ids.subList(from, ids.size()));
            for (var document : part.documents().entrySet()) {
                byte[] source = sourceOf(document.getValue());
                if (source.length == 0) {
                    throw ClusterException.Kind.REFUSED
                            .exception("failed to read document " + document.getKey() + ": it is too large");
                }
                visitor.visit(document.getKey(), source);
            }
            from += part.asked();
        }
    }

    private record Part(int asked, Map<DocumentId, JsonNode> documents) {}

    /** Reads the first ids, as many as fit into an answer. */
    private Part fetchFitting(List<DocumentId> ids) throws ClusterException {
        var part = ids.subList(0, Math.min(ids.size(), sourcesAtOnce));
        try {
            var documents = fetch(part, true);
            int largest = documents.values().stream().mapToInt(document -> sourceOf(document).length).max().orElse(0);
            sourcesAtOnce = Math.clamp(PAGE_BYTES / (largest + 1), 1, Math.min(maxIds(), 4 * sourcesAtOnce));
            return new Part(part.size(), documents);
        } catch (ClusterException failed) {
            if (!ClusterClient.isTooLarge(failed)) {
                throw failed;
            }
            sourcesAtOnce = 1;
            if (part.size() > 1) {
                return fetchFitting(ids);
            }
            unread.addAll(part);
            return new Part(1, fetch(part, false));
        }
    }

    private int maxIds() {
        return index.appends() ? Math.clamp(storage.maxHits() / HITS_PER_ID, 1, PAGE) : PAGE;
    }

    private Map<DocumentId, JsonNode> fetch(List<DocumentId> ids, boolean withSource) throws ClusterException {
        var documents = index.appends() ? search(ids, withSource) : multiGet(ids, withSource);
        // Of two documents with one id, both clusters must choose the same.
        return documents.collect(Collectors.toMap(this::idOf, document -> document, BinaryOperator
                .minBy(Comparator.comparingLong(document -> digester.digest(sourceOf(document)).digest()))));
    }

    /** Only a search reaches all indices of a rollover. */
    private Stream<JsonNode> search(List<DocumentId> ids, boolean withSource) throws ClusterException {
        var search = Map.of("size", Math.min(HITS_PER_ID * ids.size(), storage.maxHits()), "_source",
                sourceOption(withSource), "version", true, "query",
                Map.of("ids", Map.of("values", ids.stream().map(DocumentId::id).toList())));
        var answer = ids.size() == 1
                ? index.cluster().post(index.searchPath(), search)
                : index.cluster().postForSmallAnswer(index.searchPath(), search);
        return index.complete(answer).at("/hits/hits").valueStream();
    }

    private Stream<JsonNode> multiGet(List<DocumentId> ids, boolean withSource) throws ClusterException {
        var request = withSource ? MultiGet.withSource(index, storage) : MultiGet.withoutSource(index);
        return request.ignoringMissingRouting()
                .get(ids)
                .entrySet()
                .stream()
                .filter(found -> idOf(found.getValue()).equals(found.getKey()))
                .map(Map.Entry::getValue);
    }

    /** A search by id needs no routing. */
    private DocumentId idOf(JsonNode document) {
        return new DocumentId(document.path("_id").asText(),
                index.appends() ? null : document.path("_routing").textValue());
    }

    private StoredDocument stored(JsonNode document) {
        byte[] source = sourceOf(document);
        return new StoredDocument(document.path("_version").asLong(),
                source.length == 0 ? null : digester.digest(source));
    }

    /** Empty if the answer has none. */
    private static byte[] sourceOf(JsonNode document) {
        return document.path("_source") instanceof BinaryNode bytes ? bytes.binaryValue() : new byte[0];
    }
}
