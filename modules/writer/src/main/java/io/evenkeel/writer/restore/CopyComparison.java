package io.evenkeel.writer.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.writer.IndexCopy;
import io.evenkeel.writer.ObstacleException;
import io.evenkeel.writer.checkpoint.Inspector;
import io.evenkeel.writer.checkpoint.WriterClients;
import io.evenkeel.writer.elasticsearch.TargetIndex;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Compares a copy with the one in the other cluster.
 *
 * @param differing how many documents of the sample are missing or different
 * @param inFlight writes that one cluster may have had during the comparison, and the other one not
 */
record CopyComparison(long documents, long peerDocuments, int sampled, int differing, long inFlight) {

    private static final String SAMPLE = """
            {"size": 100, "track_total_hits": true, "query": {"function_score": {"random_score": {}}}}""";

    static CopyComparison read(WriterClients clients, IndexCopy copy) throws ObstacleException, InterruptedException {
        var applied = ReplayStart.combine(offsets(clients, copy), offsets(clients, copy.peer()), Math::min);
        var own = clients.index(copy);
        var peer = clients.index(copy.peer());
        post(own, "_refresh", "");
        post(peer, "_refresh", "");
        long documents = post(own, "_count", "").path("count").asLong();
        var hits = post(peer, "_search", SAMPLE).path("hits");
        var sample = hits.path("hits");
        int differing = sample.isEmpty() ? 0 : countDiffering(own, sample);
        return new CopyComparison(documents, hits.at("/total/value").asLong(), sample.size(), differing,
                clients.readTopic(copy).lag(applied));
    }

    private static List<Long> offsets(WriterClients clients, IndexCopy copy)
            throws ObstacleException, InterruptedException {
        return new Inspector(clients, copy).inspect().checkpoint().offsets();
    }

    private static int countDiffering(TargetIndex index, JsonNode sample) throws ObstacleException {
        var request = JsonNodeFactory.instance.objectNode();
        request.putArray("ids").addAll(sample.valueStream().map(hit -> hit.path("_id")).toList());
        var found = post(index, "_mget", request.toString()).path("docs");
        return (int) IntStream.range(0, sample.size())
                .filter(i -> !sample.path(i).path("_source").equals(found.path(i).path("_source")))
                .count();
    }

    private static JsonNode post(TargetIndex index, String endpoint, String body) throws ObstacleException {
        return index.cluster().send("POST", "/" + index.name() + "/" + endpoint, body).orThrow();
    }

    /** Whether the writes in flight can explain the differences. */
    boolean matches() {
        return Math.abs(documents - peerDocuments) <= inFlight && differing <= inFlight;
    }

    String describe(ClusterId peer) {
        return documents + " documents, " + peer + " has " + peerDocuments + ". " + differing + " of " + sampled
                + " sampled documents differ" + (inFlight == 0 ? "" : ", with " + inFlight + " writes in flight");
    }
}
