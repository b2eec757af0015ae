package io.evenkeel.replication.cluster;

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
import java.util.stream.Gatherers;

/** One shard as of its last refresh. It holds a search context until it is closed. For one thread. */
public final class PointInTime implements Searchable, Listing, AutoCloseable {

    private static final String KEEP_ALIVE = "5m";

    private static final String SEARCH = "/_search?" + OPTIONS;
    private static final int IDS_AT_ONCE = 5_000;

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

    @Override
    public List<Long> count(List<SeqNoRange> ranges) throws ClusterException {
        var edges = ranges.stream().map(range -> Map.of("from", range.after() + 1, "to", range.upTo() + 1)).toList();
        var counts = new HashMap<Long, Long>();
        // The answer is sorted by the edges, and an empty range starts where the next one does.
        search(Map.of("size", 0, "track_total_hits", false, "query", Searchable.anyOf(ranges), "aggs",
                Map.of("ranges", Map.of("range", Map.of("field", "_seq_no", "ranges", edges)))), false)
                .at("/aggregations/ranges/buckets")
                .forEach(bucket -> counts.merge(bucket.path("from").asLong() - 1, bucket.path("doc_count").asLong(),
                        Long::sum));
        if (!ranges.stream().allMatch(range -> counts.containsKey(range.after()))) {
            throw FailureCode.TRANSIENT.exception(shard.cluster().client().name() + " has not counted its documents");
        }
        return ranges.stream()
                .map(range -> range.after() == range.upTo() ? 0 : counts.getOrDefault(range.after(), 0L))
                .toList();
    }

    @Override
    public List<Hit> sample(List<SeqNoRange> ranges, int size) throws ClusterException {
        return find(DocumentReader.shuffled(Searchable.anyOf(ranges)), Math.min(size, maxHits), Map.of(), false);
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
