package io.evenkeel.replication.cluster;

import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.SeqNoRange;
import io.evenkeel.writer.ObstacleException;
import io.evenkeel.writer.elasticsearch.ClusterClient;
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
            throws ObstacleException {
        var part = new SeqNoRange(range.after(),
                range.upTo() - window > range.after() ? range.after() + window : range.upTo());
        var page = read(shard, Map.of("bool", Map.of("filter", List.of(filter, Searchable.query(part)))), part.upTo(),
                maxHits, source);
        if (page.end() < part.upTo()) {
            window = Math.max(MAX_SIZE, 2 * (page.end() - part.after()));
        } else if (part.upTo() < range.upTo()) {
            window = Math.min(window, Long.MAX_VALUE / GROWTH) * GROWTH;
        }
        return page;
    }

    private Page read(Searchable shard, Map<String, ?> query, long end, int maxHits, Object source)
            throws ObstacleException {
        int asked = Math.min(size, maxHits);
        try {
            var hits = shard.find(query, asked, Map.of("sort", "_seq_no", "_source", source), asked == 1);
            double bytes = hits.stream()
                    .mapToInt(hit -> hit.id().length() + (hit.source() == null ? 0 : hit.source().length))
                    .average()
                    .orElse(1);
            size = hits.isEmpty()
                    ? size
                    : Math.clamp((long) (PAGE_BYTES / bytes), 1, Math.min(MAX_SIZE, GROWTH * size));
            return new Page(hits, hits.size() < asked ? end : hits.getLast().seqNo());
        } catch (ObstacleException failed) {
            if (!ClusterClient.isTooLarge(failed) || source.equals(false)) {
                throw failed;
            }
            shrink();
            return read(shard, query, end, maxHits, asked == 1 ? false : source);
        }
    }

    /** After a cluster was too busy for a page, or the page too large. */
    public void shrink() {
        size = Math.max(1, size / (2 * GROWTH));
    }
}
