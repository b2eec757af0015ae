package io.evenkeel.replication.cluster;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.UnreadableResponseException;
import io.evenkeel.elasticsearch.index.BatchSizer;
import io.evenkeel.elasticsearch.index.DocumentReader;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.Listing;
import io.evenkeel.replication.rules.SeqNoRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads a shard in the order of its sequence numbers. It holds no search context. {@link BatchSizer} limits the pages
 * that have the content of documents. For one thread.
 */
public final class Pager {

    private static final int IDS_PER_PAGE = 5_000;
    private static final int GROWTH = 4;
    private static final int FEW = 4;

    /** @param end the page has all documents up to this sequence number */
    public record Page(List<Hit> hits, long end) {

        /** Whether it has had no upper bound, and has all remaining documents of the shard. */
        public boolean isLast() {
            return end == Long.MAX_VALUE;
        }
    }

    /** Null if it reads only ids. */
    private final @Nullable BatchSizer sizer;
    /** A search costs as much as its range has documents, so each page asks for about as many numbers as it needs. */
    private long window;

    private Pager(@Nullable BatchSizer sizer, long window) {
        this.sizer = sizer;
        this.window = window;
    }

    public static Pager forDocuments(Cluster cluster) {
        return new Pager(new BatchSizer(cluster.client().batchSize()), IDS_PER_PAGE);
    }

    /** Its first page may span the whole range, because the filter usually leaves little of it. */
    public static Pager forIds() {
        return new Pager(null, Long.MAX_VALUE / GROWTH);
    }

    /**
     * Reads the next documents above a sequence number. Once it is near the expected end, it reads without an upper
     * bound, so that a page can be {@linkplain Page#isLast the last}.
     *
     * @param source the value of {@code _source} in the search
     */
    public Page next(Searchable shard, SeqNoRange expected, int maxHits, Object source) throws ClusterException {
        return next(shard, DocumentReader.ALL, expected, Long.MAX_VALUE, maxHits, source);
    }

    /**
     * Reads the whole range. The visitor gets no empty page.
     *
     * @param filter a query that the documents must match too
     */
    public void visit(Searchable shard, Map<String, ?> filter, SeqNoRange range, int maxHits, Object source,
            Listing.Visitor visitor) throws ClusterException, InterruptedException {
        for (long after = range.after(); after < range.upTo();) {
            var page = next(shard, filter, new SeqNoRange(after, range.upTo()), range.upTo(), maxHits, source);
            if (!page.hits().isEmpty()) {
                visitor.visit(page.hits());
            }
            after = page.end();
        }
    }

    private Page next(Searchable shard, Map<String, ?> filter, SeqNoRange expected, long bound, int maxHits,
            Object source) throws ClusterException {
        long after = expected.after();
        var part = new SeqNoRange(after, expected.upTo() - window > after ? after + window : bound);
        var page = read(shard, filter, part, maxHits, source);
        if (page.end() < part.upTo()) {
            window = Math.max(IDS_PER_PAGE, 2 * (page.end() - after));
        } else if (part.upTo() < bound) {
            window = Math.min(window, Long.MAX_VALUE / GROWTH) * GROWTH;
        }
        return page;
    }

    /** After a shrink, several documents of a shard have the same sequence number. A page never ends between them. */
    private Page read(Searchable shard, Map<String, ?> filter, SeqNoRange range, int maxHits, Object source)
            throws ClusterException {
        var found = find(shard, query(filter, range, List.of()), maxHits, source);
        if (!found.isFull()) {
            return new Page(found.hits(), range.upTo());
        }
        long last = found.hits().getLast().seqNo();
        // The next page reads the last document again. If documents are large, asking for its siblings is cheaper.
        if (found.hits().size() > FEW && found.hits().getFirst().seqNo() < last) {
            return new Page(found.hits().stream().filter(hit -> hit.seqNo() < last).toList(), last - 1);
        }
        var hits = new ArrayList<>(found.hits());
        while (found.isFull()) {
            found = find(shard, query(filter, new SeqNoRange(last - 1, last), hits), maxHits, source);
            hits.addAll(found.hits());
        }
        return new Page(hits, last);
    }

    private static Map<String, ?> query(Map<String, ?> filter, SeqNoRange range, List<Hit> excluded) {
        return Map.of("bool", Map.of("filter", List.of(filter, Searchable.query(range)), "must_not",
                Searchable.query(excluded.stream().map(Hit::id).toList())));
    }

    /** @param isFull whether more may follow */
    private record Found(List<Hit> hits, boolean isFull) {}

    /**
     * Retries with fewer documents until the response is readable. An unreadable document is returned without content.
     */
    private Found find(Searchable shard, Map<String, ?> query, int maxHits, Object source) throws ClusterException {
        if (sizer == null) {
            return search(shard, query, Math.min(IDS_PER_PAGE, maxHits), false);
        }
        while (true) {
            int size = Math.min(maxHits, sizer.next(limit -> shard.findSeqNos(query, Math.min(limit, maxHits)),
                    sample -> sizes(search(shard, among(query, sample), sample.size(), source))));
            try {
                var found = search(shard, query, size, source);
                sizer.record(sizes(found));
                return found;
            } catch (UnreadableResponseException _) {
                if (size == 1) {
                    return search(shard, query, 1, false);
                }
                sizer.shrink();
            }
        }
    }

    private static Map<String, ?> among(Map<String, ?> query, List<Long> seqNos) {
        var ranges = seqNos.stream().map(seqNo -> new SeqNoRange(seqNo - 1, seqNo)).toList();
        return Map.of("bool", Map.of("filter", List.of(query, Searchable.anyOf(ranges))));
    }

    private static Found search(Searchable shard, Map<String, ?> query, int size, Object source)
            throws ClusterException {
        var hits = shard.find(query, size, Map.of("sort", Searchable.bySeqNo("asc"), "_source", source), size == 1);
        return new Found(hits, hits.size() == size);
    }

    private static List<Integer> sizes(Found found) {
        return found.hits().stream().map(Hit::bytes).toList();
    }

    /** Call it after a cluster was too busy for a page. */
    public void shrink() {
        if (sizer != null) {
            sizer.shrink();
        }
    }
}
