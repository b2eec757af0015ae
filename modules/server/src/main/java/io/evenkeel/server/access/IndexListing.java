package io.evenkeel.server.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.events.json.Json;
import io.evenkeel.probe.http.Elasticsearch;
import io.evenkeel.probe.http.ProbeHttp;
import io.evenkeel.probe.http.ProbeResponse;
import io.evenkeel.server.config.ConfigException;
import io.evenkeel.server.config.EvenkeelConfig.Cluster;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the indices of a cluster with the agents' credentials. It uses only APIs of the cluster as a whole, because
 * {@code _resolve/index} and {@code _stats} would hide the indices that this user may not read.
 */
public record IndexListing(Cluster cluster) {

    private static final Duration TIMEOUT = Duration.ofSeconds(4);
    /** Limits how long an unreachable cluster delays a command. */
    private static final int URLS_TRIED = 3;
    private static final String METADATA = "/_cluster/state/metadata?local=true&filter_path=metadata.cluster_uuid,"
            + "metadata.indices.*.state,metadata.indices.*.aliases,metadata.indices.*.system,"
            + "metadata.indices.*.settings.index.hidden,metadata.data_stream";
    private static final String SIZES = "/_nodes/stats/indices/docs,segments?level=indices&timeout=2s&filter_path="
            + "nodes.*.name,nodes.*.indices.indices.*.docs.count,"
            + "nodes.*.indices.indices.*.segments.index_writer_memory_in_bytes";

    /**
     * An index or a data stream that applications can search.
     *
     * @param indices the index itself, or the backing indices of the data stream
     */
    public record Searchable(String name, List<String> aliases, boolean isDataStream, List<String> indices) {}

    /** Thrown if the cluster does not return what was requested. The message is complete. */
    public static final class UnreadableException extends Exception {

        private static final long serialVersionUID = 1L;

        private UnreadableException(Cluster cluster, String problem) {
            super("the indices of " + cluster.id() + " cannot be listed: " + problem);
        }
    }

    /** Returns the open, visible indices and the data streams, sorted by name. */
    List<Searchable> list() throws UnreadableException {
        var metadata = get(METADATA, "metadata");
        return Stream.concat(indices(metadata), dataStreams(metadata.path("data_stream")))
                .sorted(Comparator.comparing(Searchable::name))
                .toList();
    }

    /** Returns the indices that have documents. Those that were not refreshed yet show only as a filled buffer. */
    Set<String> findIndicesWithDocuments() throws UnreadableException {
        return get(SIZES, "nodes").valueStream()
                .flatMap(node -> node.at("/indices/indices").propertyStream())
                .filter(index -> index.getValue().at("/docs/count").asLong() > 0
                        || index.getValue().at("/segments/index_writer_memory_in_bytes").asLong() > 0)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private JsonNode get(String path, String field) throws UnreadableException {
        String problem = "it has no URL";
        try (var http = new ProbeHttp(cluster.credentials(cluster.auth()), 1)) {
            for (var url : cluster.urls().stream().limit(URLS_TRIED).toList()) {
                var answer = http.get(url.toString(), path, TIMEOUT);
                var found = answer instanceof ProbeResponse.Response(var status, var body) && status == 200
                        ? Json.tree(body).get(field)
                        : null;
                if (found != null) {
                    return found;
                }
                problem = Elasticsearch.problem(answer);
            }
        } catch (IllegalArgumentException | IllegalStateException | ConfigException unusable) {
            problem = String.valueOf(unusable.getMessage());
        }
        throw new UnreadableException(cluster, problem);
    }

    /** The backing indices of a data stream are hidden, so they are not included. */
    private static Stream<Searchable> indices(JsonNode metadata) {
        return metadata.path("indices")
                .propertyStream()
                .filter(index -> index.getValue().path("state").asText().equals("open"))
                .filter(index -> !index.getValue().path("system").asBoolean()
                        && !index.getValue().at("/settings/index/hidden").asBoolean())
                .map(index -> new Searchable(index.getKey(), texts(index.getValue().path("aliases")), false,
                        List.of(index.getKey())));
    }

    private static Stream<Searchable> dataStreams(JsonNode streams) {
        return streams.path("data_stream")
                .propertyStream()
                .filter(stream -> !stream.getValue().path("system").asBoolean()
                        && !stream.getValue().path("hidden").asBoolean())
                .map(stream -> new Searchable(stream.getKey(), aliasesOf(stream.getKey(), streams), true,
                        stream.getValue().path("indices").findValuesAsText("index_name")));
    }

    private static List<String> aliasesOf(String stream, JsonNode streams) {
        return streams.path("data_stream_aliases")
                .propertyStream()
                .filter(alias -> texts(alias.getValue().path("data_streams")).contains(stream))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }
}
