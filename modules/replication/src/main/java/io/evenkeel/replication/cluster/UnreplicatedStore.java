package io.evenkeel.replication.cluster;

import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.rules.SeqNoRange;
import io.evenkeel.replication.rules.UnreplicatedWrite;
import io.evenkeel.writer.Obstacle;
import io.evenkeel.writer.ObstacleException;
import io.evenkeel.writer.bulk.BulkRequest;
import io.evenkeel.writer.bulk.Write;
import io.evenkeel.writer.bulk.WriteOutcome;
import java.io.IOException;
import java.util.Map;

/** The hidden index in which a cluster keeps its unreplicated writes. They do not expire. */
public record UnreplicatedStore(Cluster cluster) {

    /** As text, a larger document would not fit into an answer. */
    public static final int LARGEST_DOCUMENT = 20 << 20;

    private static final String PATH = Cluster.path(Registry.UNREPLICATED);
    private static final String MAPPING = """
            {"dynamic": false, "properties": {"service": {"type": "keyword"}}}""";
    private static final int PAGE = 1_000;

    @FunctionalInterface
    public interface Visitor {
        void visit(String key, UnreplicatedWrite write) throws ObstacleException, InterruptedException;
    }

    /** @param writes by a key that is the same if a rewind is repeated */
    public void save(Map<String, UnreplicatedWrite> writes) throws ObstacleException {
        if (writes.isEmpty()) {
            return;
        }
        StateStore.createIndex(cluster.client(), Registry.UNREPLICATED, MAPPING);
        var request = new BulkRequest(writes.entrySet()
                .stream()
                .map(each -> new Write(each.getKey(), null, StateStore.toJson(each.getValue()),
                        new Write.Version(each.getValue().savedAt().toEpochMilli())))
                .toList(), Registry.UNREPLICATED, false);
        var answer =
                cluster.client().send("POST", PATH + "/_bulk?pipeline=_none&refresh=true&timeout=10s", request.body());
        answer.orThrow();
        if (!request.evaluate(answer).stream().allMatch(WriteOutcome::isTaken)) {
            throw Obstacle.Kind.UNAVAILABLE
                    .exception(cluster.client().name() + " has not saved all unreplicated writes: "
                            + answer.body().findPath("error").path("type").asText());
        }
    }

    public long count(ServiceId service) throws ObstacleException {
        var answer = cluster.client()
                .post(PATH + "/_search?" + Searchable.OPTIONS,
                        Map.of("query", query(service), "size", 0, "track_total_hits", true));
        return answer.errorType().equals("index_not_found_exception")
                ? 0
                : answer.orThrow().at("/hits/total/value").asLong();
    }

    /** In the order in which they were saved. */
    public void forEach(ServiceId service, Visitor visitor) throws ObstacleException, InterruptedException {
        var index = cluster.readCatalog(Registry.UNREPLICATED).indices().get(Registry.UNREPLICATED);
        if (index == null) {
            return;
        }
        var shard = Primary.read(cluster, index, 0);
        refresh();
        Pager.forDocuments()
                .visit(shard, query(service), SeqNoRange.upTo(shard.stats().maxSeqNo()), PAGE, true, page -> {
                    for (var hit : page) {
                        visitor.visit(hit.id(), parse(hit));
                    }
                });
    }

    private UnreplicatedWrite parse(Hit hit) throws ObstacleException {
        try {
            return StateStore.JSON.readValue(hit.source(), UnreplicatedWrite.class);
        } catch (IOException | IllegalArgumentException unreadable) {
            throw new ObstacleException(Obstacle.Kind.REFUSED.because("failed to read document " + hit.id() + " of "
                    + Registry.UNREPLICATED + " in " + cluster.client().name()), unreadable);
        }
    }

    /** {@link #count} shows it after the next refresh. */
    public void remove(String key) throws ObstacleException {
        var answer = cluster.client().send("DELETE", PATH + "/_doc/" + key, "");
        if (answer.status() != 404) {
            answer.orThrow();
        }
    }

    public void refresh() throws ObstacleException {
        cluster.client().send("POST", PATH + "/_refresh?ignore_unavailable=true", "").orThrow();
    }

    private static Map<String, ?> query(ServiceId service) {
        return Map.of("term", Map.of("service", service.value()));
    }
}
