package io.evenkeel.replication.cluster;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.Answer;
import io.evenkeel.elasticsearch.index.DocumentReader;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.Listing;
import io.evenkeel.replication.rules.SeqNoRange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** One shard as of its last refresh. It holds a search context until it is closed. Thread-safe. */
public final class PointInTime implements Searchable, Listing, AutoCloseable {

    private static final String KEEP_ALIVE = "5m";

    private static final String SEARCH = "/_search?" + OPTIONS;
    private static final int IDS_AT_ONCE = 5_000;

    /** The most sequence numbers in one query. */
    private static final int MAX_GUESSES = 2_000;

    private final Primary shard;
    private final int maxHits;
    private final Limits limits;
    private PointInTimeApi api = PointInTimeApi.ELASTICSEARCH;
    private final String id;

    /** @param maxHits of one search */
    public PointInTime(Primary shard, int maxHits, Limits limits) throws ClusterException {
        this.shard = shard;
        this.maxHits = maxHits;
        this.limits = limits;
        var onNode = shard.sendToNode(this::open);
        var answer = onNode.isPresent() ? onNode.get() : open(shard.preferPrimary());
        id = answer.orThrow().path(api.idField).asText();
        if (onNode.isEmpty()) {
            requireNode();
        }
    }

    /** A managed domain may hide which engine it is. */
    private Answer open(String preference) throws ClusterException {
        String parameters = "keep_alive=" + KEEP_ALIVE + "&" + preference;
        var answer = api.open(shard.cluster().client(), shard.index().name(), parameters);
        if (api == PointInTimeApi.ELASTICSEARCH && PointInTimeApi.isUnknown(answer)) {
            api = PointInTimeApi.OPENSEARCH;
            return open(preference);
        }
        return answer;
    }

    /** A point in time stays on the node that has opened it, so one proof is enough. */
    private void requireNode() throws ClusterException {
        try {
            var _ = shard.searchProvingNode(SEARCH, withId(Map.of("size", 0, "track_total_hits", false)), false);
        } catch (ClusterException failed) {
            close();
            throw failed;
        }
    }

    @Override
    public JsonNode search(Map<String, ?> request, boolean mayBeLarge) throws ClusterException {
        limits.requireRunning();
        return shard.search(SEARCH, withId(request), mayBeLarge);
    }

    private Map<String, ?> withId(Map<String, ?> request) {
        var withId = new HashMap<String, Object>(request);
        withId.put("pit", Map.of("id", id, "keep_alive", KEEP_ALIVE));
        return withId;
    }

    /** A shard knows the number of all its documents without visiting them. */
    @Override
    public long countUpTo(long seqNo) throws ClusterException {
        return count(DocumentReader.ALL) - count(SeqNoRange.above(seqNo));
    }

    public long count(SeqNoRange range) throws ClusterException {
        return count(Searchable.query(range));
    }

    private long count(Map<String, ?> query) throws ClusterException {
        var total = search(Map.of("size", 0, "track_total_hits", true, "query", query), false).at("/hits/total/value");
        if (!total.isIntegralNumber()) {
            throw notCounted();
        }
        return total.asLong();
    }

    private ClusterException notCounted() {
        return FailureCode.TRANSIENT.exception(shard.cluster().client().name() + " has not counted its documents");
    }

    /** Per document, a plain count is about six times cheaper than an aggregation. But each range needs a request. */
    @Override
    public List<Long> count(List<SeqNoRange> ranges) throws ClusterException, InterruptedException {
        if (ranges.size() > CHEAP_RANGES) {
            return aggregate(ranges);
        }
        var counts = new ConcurrentHashMap<SeqNoRange, Long>();
        Parallel.forEach(ranges, range -> counts.put(range, count(range)));
        return ranges.stream().map(range -> requireNonNull(counts.get(range))).toList();
    }

    private List<Long> aggregate(List<SeqNoRange> ranges) throws ClusterException {
        var edges = ranges.stream().map(range -> Map.of("from", range.after() + 1, "to", range.upTo() + 1)).toList();
        var counts = new HashMap<Long, Long>();
        // The answer is sorted by the edges, and an empty range starts where the next one does.
        search(Map.of("size", 0, "track_total_hits", false, "query", Searchable.anyOf(ranges), "aggs",
                Map.of("ranges", Map.of("range", Map.of("field", "_seq_no", "ranges", edges)))), false)
                .at("/aggregations/ranges/buckets")
                .forEach(bucket -> counts.merge(bucket.path("from").asLong() - 1, bucket.path("doc_count").asLong(),
                        Long::sum));
        if (!ranges.stream().allMatch(range -> counts.containsKey(range.after()))) {
            throw notCounted();
        }
        return ranges.stream()
                .map(range -> range.after() == range.upTo() ? 0 : counts.getOrDefault(range.after(), 0L))
                .toList();
    }

    /**
     * Guesses sequence numbers, which is cheap. Only if most of them are no longer in use does it shuffle all documents
     * of the ranges.
     */
    @Override
    public List<Hit> sample(List<SeqNoRange> ranges, long documents, int size) throws ClusterException {
        double numbersPerDocument = (double) ranges.stream().mapToLong(SeqNoRange::width).sum() / documents;
        int guesses = Math.clamp((long) Math.ceil(size * numbersPerDocument), 1, Math.min(MAX_GUESSES, maxHits));
        var numbers = SeqNoRange.spread(ranges, guesses, ThreadLocalRandom.current());
        var found = find(Map.of("terms", Map.of("_seq_no", numbers)), guesses,
                Map.of("sort", Searchable.bySeqNo("asc")), false);
        if (2 * found.size() < size) {
            return find(DocumentReader.shuffled(Searchable.anyOf(ranges)), Math.min(size, maxHits), Map.of(), false);
        }
        int kept = Math.min(size, found.size());
        return IntStream.range(0, kept).mapToObj(i -> found.get(i * found.size() / kept)).toList();
    }

    /** Whether each of these documents exists. It reads no stored field, so it is cheaper than {@link #lookUp}. */
    public boolean hasAll(List<String> ids) throws ClusterException {
        return count(Searchable.query(ids)) == ids.size();
    }

    @Override
    public Map<String, Long> lookUp(List<String> ids) throws ClusterException {
        var found = new HashMap<String, Long>();
        for (var part : ids.stream().gather(Gatherers.windowFixed(Math.min(IDS_AT_ONCE, maxHits))).toList()) {
            find(Searchable.query(part), part.size(), Map.of("sort", "_doc"), false)
                    .forEach(hit -> found.put(hit.id(), hit.seqNo()));
        }
        return found;
    }

    @Override
    public void list(List<SeqNoRange> ranges, Visitor visitor) throws ClusterException, InterruptedException {
        list(ranges, Pager.forIds(), false, visitor);
    }

    /**
     * Reads the documents of a range with their content.
     *
     * @param source the value of {@code _source} in the search
     */
    public void read(SeqNoRange range, Object source, Visitor visitor) throws ClusterException, InterruptedException {
        list(List.of(range), Pager.forDocuments(shard.cluster()), source, visitor);
    }

    private void list(List<SeqNoRange> ranges, Pager pager, Object source, Visitor visitor)
            throws ClusterException, InterruptedException {
        if (ranges.isEmpty()) {
            return;
        }
        var filter = Searchable.anyOf(ranges);
        var last = find(filter, 1, Map.of("sort", Searchable.bySeqNo("desc")), false);
        if (!last.isEmpty()) {
            pager.visit(this, filter, new SeqNoRange(ranges.getFirst().after(), last.getFirst().seqNo()), maxHits,
                    source, visitor);
        }
    }

    /** Those of these documents that exist, with their content. */
    public void read(List<String> ids, Object source, Listing.Visitor visitor)
            throws ClusterException, InterruptedException {
        var seqNos = lookUp(ids).values().stream().mapToLong(Long::longValue).summaryStatistics();
        if (seqNos.getCount() > 0) {
            Pager.forDocuments(shard.cluster())
                    .visit(this, Searchable.query(ids), new SeqNoRange(seqNos.getMin() - 1, seqNos.getMax()), maxHits,
                            source, visitor);
        }
    }

    @Override
    public void close() throws ClusterException {
        var _ = api.close(shard.cluster().client(), Map.of(api.idField, id));
    }
}
