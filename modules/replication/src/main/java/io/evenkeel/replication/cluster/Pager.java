package io.evenkeel.replication.cluster;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.Listing;
import io.evenkeel.replication.rules.SeqNoRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Reads a shard in the order of its sequence numbers, in pages of about 2 MiB. It holds no search context. For one
 * thread.
 */
public final class Pager {

    private static final int PAGE_BYTES = 2 << 20;
    private static final int MAX_SIZE = 5_000;
    private static final int GROWTH = 4;

    /** @param end the page has all documents up to this sequence number */
    public record Page(List<Hit> hits, long end) {}

    private int size;
    /** A search costs as much as its range has documents, so each page asks for about as many numbers as it needs. */
    private long window = MAX_SIZE;

    private Pager(int size) {
        this.size = size;
    }

    /** It starts small, because nothing says how large the documents are. */
    public static Pager forDocuments() {
        return new Pager(MAX_SIZE / 50);
    }

    /** Its first page may span the whole range, because the filter usually leaves little of it. */
    public static Pager forIds() {
        var pager = new Pager(MAX_SIZE);
        pager.window = Long.MAX_VALUE / GROWTH;
        return pager;
    }

    /**
     * @param filter a query that the documents must match too
     * @param source the value of {@code _source} in the search
     */
    public Page next(Searchable shard, Map<String, ?> filter, SeqNoRange range, int maxHits, Object source)
            throws ClusterException {
        var part = new SeqNoRange(range.after(),
                range.upTo() - window > range.after() ? range.after() + window : range.upTo());
        var page = read(shard, filter, part, maxHits, source);
        if (page.end() < part.upTo()) {
            window = Math.max(MAX_SIZE, 2 * (page.end() - part.after()));
        } else if (part.upTo() < range.upTo()) {
            window = Math.min(window, Long.MAX_VALUE / GROWTH) * GROWTH;
        }
        return page;
    }

    /** Reads the whole range, as {@link #next} does. The visitor gets no empty page. */
    public void visit(Searchable shard, Map<String, ?> filter, SeqNoRange range, int maxHits, Object source,
            Listing.Visitor visitor) throws ClusterException, InterruptedException {
        for (long after = range.after(); after < range.upTo();) {
            var page = next(shard, filter, new SeqNoRange(after, range.upTo()), maxHits, source);
            if (!page.hits().isEmpty()) {
                visitor.visit(page.hits());
            }
            after = page.end();
        }
    }

    /** After a shrink, several documents of a shard have the same sequence number. A page never ends between them. */
    private Page read(Searchable shard, Map<String, ?> filter, SeqNoRange range, int maxHits, Object source)
            throws ClusterException {
        var found = find(shard, filter, range, List.of(), maxHits, source);
        if (!found.isFull()) {
            return new Page(found.hits(), range.upTo());
        }
        long last = found.hits().getLast().seqNo();
        if (found.hits().getFirst().seqNo() < last) {
            return new Page(found.hits().stream().filter(hit -> hit.seqNo() < last).toList(), last - 1);
        }
        var hits = new ArrayList<>(found.hits());
        while (found.isFull()) {
            found = find(shard, filter, new SeqNoRange(last - 1, last), hits.stream().map(Hit::id).toList(), maxHits,
                    source);
            hits.addAll(found.hits());
        }
        return new Page(hits, last);
    }

    /** @param isFull whether more may follow */
    private record Found(List<Hit> hits, boolean isFull) {}

    private Found find(Searchable shard, Map<String, ?> filter, SeqNoRange range, List<String> excluded, int maxHits,
            Object source) throws ClusterException {
        int asked = Math.min(size, maxHits);
        var query = Map.of("bool",
                Map.of("filter", List.of(filter, Searchable.query(range)), "must_not", Searchable.query(excluded)));
        try {
            var hits =
                    shard.find(query, asked, Map.of("sort", Searchable.bySeqNo("asc"), "_source", source), asked == 1);
            double bytes = hits.stream()
                    .mapToInt(hit -> hit.id().length() + (hit.source() == null ? 0 : hit.source().length))
                    .average()
                    .orElse(1);
            size = hits.isEmpty()
                    ? size
                    : Math.clamp((long) (PAGE_BYTES / bytes), 1, Math.min(MAX_SIZE, GROWTH * size));
            return new Found(hits, hits.size() == asked);
        } catch (ClusterException failed) {
            if (!ClusterClient.isTooLarge(failed) || source.equals(false)) {
                throw failed;
            }
            shrink();
            return find(shard, filter, range, excluded, maxHits, asked == 1 ? false : source);
        }
    }

    /** After a cluster was too busy for a page, or the page too large. */
    public void shrink() {
        size = Math.max(1, size / (2 * GROWTH));
    }
}
