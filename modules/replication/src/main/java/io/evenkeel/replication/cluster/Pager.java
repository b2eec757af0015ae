package io.evenkeel.replication.cluster;

import static java.util.Objects.requireNonNullElse;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.UnreadableResponseException;
import io.evenkeel.elasticsearch.index.BatchSizer;
import io.evenkeel.elasticsearch.index.DocumentReader;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.SeqNoRange;
import io.evenkeel.replication.rules.ShardListing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a shard page by page in sequence number order. It uses range queries, and so holds no search context. A
 * {@link BatchSizer} limits the size of pages that include document content. Not thread-safe.
 */
public final class Pager {

    private static final int IDS_PER_PAGE = 5_000;
    private static final int GROWTH = 4;
    private static final int FEW = 4;

    /**
     * One batch of documents that were read from a shard by sequence number.
     *
     * @param end the page contains all documents of the requested range up to this sequence number
     */
    public record Page(List<Hit> hits, long end) {

        /** Returns whether the page had no upper bound and contains all remaining documents of the shard. */
        public boolean isLast() {
            return end == Long.MAX_VALUE;
        }
    }

    /** The cluster from which a pager reads content, and the sizer that limits each page. */
    private record Content(ReplicatedCluster cluster, BatchSizer sizer) {}

    /** Null if this pager reads only ids. */
    private final @Nullable Content content;
    /**
     * How many sequence numbers the next query spans. The cost of a search grows with the number of documents in its
     * range, so the range is kept about as small as one page needs.
     */
    private long window;

    private Pager(@Nullable Content content, long window) {
        this.content = content;
        this.window = window;
    }

    public static Pager forDocuments(ReplicatedCluster cluster) {
        return new Pager(new Content(cluster, new BatchSizer(cluster.client().batchSize())), IDS_PER_PAGE);
    }

    /**
     * Returns a pager that reads only document ids. Its first query may span the whole range of sequence numbers,
     * because the filter usually matches few documents in it.
     */
    public static Pager forIds() {
        return new Pager(null, Long.MAX_VALUE / GROWTH);
    }

    /**
     * Reads the next page of the expected range. Near the end of that range, it reads without an upper bound, so that a
     * page can be {@linkplain Page#isLast the last}.
     *
     * @param source the value of {@code _source} in the search request
     * @param beforeLast receives the bytes of the remaining documents before they are read, if they were measured and
     *     fit into this page
     */
    public Page next(Searchable shard, SeqNoRange expected, int maxHits, Object source, LongConsumer beforeLast)
            throws ClusterException {
        return next(shard, DocumentReader.ALL, expected, Long.MAX_VALUE, new Request(maxHits, source, beforeLast));
    }

    /**
     * Reads the whole range, and passes each non-empty page to the visitor.
     *
     * @param filter a query that the documents must also match
     */
    public void visit(Searchable shard, Map<String, ?> filter, SeqNoRange range, int maxHits, Object source,
            ShardListing.Visitor visitor) throws ClusterException, InterruptedException {
        for (long after = range.after(); after < range.upTo();) {
            var page = next(shard, filter, new SeqNoRange(after, range.upTo()), range.upTo(),
                    new Request(maxHits, source, _ -> {}));
            if (!page.hits().isEmpty()) {
                visitor.visit(page.hits());
            }
            after = page.end();
        }
    }

    private Page next(Searchable shard, Map<String, ?> filter, SeqNoRange expected, long bound, Request request)
            throws ClusterException {
        long after = expected.after();
        var part = new SeqNoRange(after, expected.upTo() - window > after ? after + window : bound);
        // Past the expected range, any number of documents may follow.
        long documents = expected.width() > 0 ? expected.width() : Long.MAX_VALUE;
        var page = read(shard, filter, part, new Reading(documents, request));
        if (page.end() < part.upTo()) {
            window = Math.max(IDS_PER_PAGE, 2 * (page.end() - after));
        } else if (part.upTo() < bound) {
            window = Math.min(window, Long.MAX_VALUE / GROWTH) * GROWTH;
        }
        return page;
    }

    /**
     * The parameters for the searches of one page.
     *
     * @param expected about how many documents remain at most
     */
    private record Reading(long expected, Request request) {}

    /** What the caller of {@link #next} asks for. */
    private record Request(int maxHits, Object source, LongConsumer beforeLast) {}

    /**
     * Reads one page. After an index has been shrunk with the shrink API, several documents of a shard can share a
     * sequence number. A page never ends between such documents.
     */
    private Page read(Searchable shard, Map<String, ?> filter, SeqNoRange range, Reading reading)
            throws ClusterException {
        var found = find(shard, query(filter, range, List.of()), reading);
        if (!found.isFull()) {
            return new Page(found.hits(), Math.min(range.upTo(), found.upTo()));
        }
        long last = found.hits().getLast().seqNo();
        // More documents may share the last sequence number of a full page, so leave that number to the next page,
        // which reads it again. If the page has only a few large documents, it is cheaper to fetch the other documents
        // with that number now.
        if (found.hits().size() > FEW && found.hits().getFirst().seqNo() < last) {
            return new Page(found.hits().stream().filter(hit -> hit.seqNo() < last).toList(), last - 1);
        }
        var hits = new ArrayList<>(found.hits());
        while (found.isFull()) {
            found = find(shard, query(filter, new SeqNoRange(last - 1, last), hits), reading);
            hits.addAll(found.hits());
        }
        return new Page(hits, last);
    }

    private static Map<String, ?> query(Map<String, ?> filter, SeqNoRange range, List<Hit> excluded) {
        return Map.of("bool", Map.of("filter", List.of(filter, Searchable.query(range)), "must_not",
                Searchable.query(excluded.stream().map(Hit::id).toList())));
    }

    /**
     * The hits of a single search request.
     *
     * @param isFull whether the search returned as many hits as requested, so that more may follow
     * @param upTo the search has ignored the documents above this sequence number
     */
    private record Found(List<Hit> hits, boolean isFull, long upTo) {}

    private Found find(Searchable shard, Map<String, ?> query, Reading reading) throws ClusterException {
        if (content != null) {
            return findFitting(content,
                    new RemainingHits(content.cluster().client(), shard, query, reading.request().source()), reading);
        }
        int size = Math.min(IDS_PER_PAGE, reading.request().maxHits());
        var hits = shard.find(query, size, Map.of("sort", Searchable.bySeqNo("asc")), size == 1);
        return new Found(hits, hits.size() == size, Long.MAX_VALUE);
    }

    /**
     * Searches, and retries with fewer documents until the response is readable. A single unreadable document is
     * returned without its content.
     */
    private static Found findFitting(Content content, RemainingHits remaining, Reading reading)
            throws ClusterException {
        while (true) {
            var batch = content.sizer().next(remaining, reading.expected(), reading.request().maxHits());
            if (batch.size() == 0) {
                return new Found(List.of(), false, Long.MAX_VALUE);
            }
            if (batch.last() == null && content.sizer().isLastMeasured()) {
                reading.request().beforeLast().accept(batch.bytes());
            }
            // Without this bound, documents of unknown size would replace those that are deleted in the meantime.
            long upTo = requireNonNullElse(batch.last(), Long.MAX_VALUE);
            var chosen = remaining.and(Searchable.query(SeqNoRange.upTo(upTo)));
            try {
                var hits =
                        content.cluster().client().largeRequests().send(batch.bytes(), () -> chosen.read(batch.size()));
                content.sizer().record(hits.stream().map(Hit::bytes).toList());
                return new Found(hits, hits.size() == batch.size(), upTo);
            } catch (UnreadableResponseException _) {
                content.sizer().shrink();
                if (batch.size() == 1) {
                    var hits = chosen.withoutContent().read(1);
                    return new Found(hits, !hits.isEmpty(), upTo);
                }
            }
        }
    }

    /** Reduces the page size. Call this after a cluster was too busy to handle a page. */
    public void shrink() {
        if (content != null) {
            content.sizer().shrink();
        }
    }
}
