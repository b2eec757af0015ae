package io.evenkeel.elasticsearch.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.core.decision.policy.IndexPattern;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.index.IndexClient;
import io.evenkeel.elasticsearch.index.Rollover;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What counts as one index in a comparison: an index, a data stream, or the indices of a rollover alias. Each cluster
 * rolls over at its own time, so their single indices cannot be compared.
 *
 * @param index how to read its documents
 * @param newest the name of its index, or of the one that gets the writes
 * @param settings of that index, below {@code index}
 * @param aliases of all its indices
 */
public record IndexGroup(IndexClient index, String newest, JsonNode settings, ObjectNode aliases) {

    /**
     * The open indices that a name or pattern stands for, by their names. A pattern leaves out reserved names, unless
     * it begins with a dot itself.
     *
     * @param expression see {@link IndexPattern#parse}
     */
    public static SortedMap<String, IndexGroup> read(ClusterClient cluster, String expression) throws ClusterException {
        var pattern = IndexPattern.parse(expression);
        String name = pattern.inclusion();
        var answer = cluster.get("/" + IndexClient.encode(name)
                + "?expand_wildcards=open&filter_path=error,*.aliases,*.data_stream,*.settings");
        var groups = new TreeMap<String, IndexGroup>();
        if (answer.isIndexNotFound()) {
            return groups;
        }
        var members = answer.orThrow()
                .propertyStream()
                .filter(index -> !pattern.excludes(index.getValue().path("data_stream").asText(index.getKey())))
                .collect(Collectors.groupingBy(index -> nameOf(index, pattern)));
        for (var group : members.entrySet()) {
            if (!ReservedNames.contains(group.getKey()) || name.startsWith(".") || !name.contains("*")) {
                boolean isAll = members.size() == 1 && pattern.exclusions().isEmpty();
                var found = of(cluster, group.getKey(), group.getValue(), isAll ? name : group.getKey());
                groups.put(found.index().name(), found);
            }
        }
        return groups;
    }

    private static String nameOf(Map.Entry<String, JsonNode> index, IndexPattern pattern) {
        // A search of the alias would also read its excluded indices.
        var rolloverAlias = index.getValue()
                .path("aliases")
                .propertyStream()
                .filter(_ -> pattern.exclusions().isEmpty())
                .filter(alias -> alias.getValue().has("is_write_index") && Rollover.number(index.getKey()) > 0)
                .map(Map.Entry::getKey);
        return index.getValue().path("data_stream").asText(rolloverAlias.findFirst().orElse(index.getKey()));
    }

    /** @param asked the name that the user has given. The login may have its rights only on that */
    private static IndexGroup of(ClusterClient cluster, String name, List<Map.Entry<String, JsonNode>> members,
            String asked) throws ClusterException {
        var newest = Collections.max(members, Comparator.comparingLong(member -> Rollover.number(member.getKey())));
        var aliases = JsonNodeFactory.instance.objectNode();
        Stream.concat(members.stream(), Stream.of(newest))
                .forEach(member -> aliases.setAll(member.getValue().withObjectProperty("aliases")));
        boolean isStream = newest.getValue().has("data_stream");
        if (isStream) {
            var answer = cluster.get("/" + IndexClient.encode(name) + "/_alias");
            // OpenSearch has no aliases of data streams.
            (answer.status() == 404 ? answer.body() : answer.orThrow()).path(name)
                    .path("aliases")
                    .forEachEntry(aliases::set);
        }
        boolean isWhole =
                aliases.has(asked) && Stream.of("filter", "search_routing").noneMatch(aliases.path(asked)::has);
        return new IndexGroup(new IndexClient(cluster, isWhole ? asked : name, isStream || members.size() > 1),
                newest.getKey(), newest.getValue().at("/settings/index"), aliases);
    }

    /** Its own name and its aliases. */
    Stream<String> names() {
        return Stream.concat(Stream.of(index.name(), newest), aliases.propertyStream().map(Map.Entry::getKey))
                .distinct();
    }

    /** Of its newest index. */
    public JsonNode readMapping() throws ClusterException {
        return index.cluster().get(index.pathOf(newest) + "/_mapping").orThrow().path(newest).path("mappings");
    }

    /** Whether a new field gets its type from its first value, which may be another one in each cluster. */
    public static boolean isDynamic(JsonNode mapping) {
        return !mapping.has("dynamic") || mapping.findValuesAsText("dynamic")
                .stream()
                .anyMatch(mode -> mode.equals("true") || mode.equals("runtime"));
    }
}
