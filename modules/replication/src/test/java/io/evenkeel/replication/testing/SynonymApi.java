package io.evenkeel.replication.testing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.evenkeel.events.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The synonyms API as Elastic documents it, because our builds cannot store a set. A page has only two rules, so that
 * small sets need several.
 */
public final class SynonymApi implements FaultyProxy.Api {

    private static final String PREFIX = "/_synonyms/";

    private final Map<String, List<JsonNode>> sets = new ConcurrentHashMap<>();
    public volatile boolean deniesWrites;

    /** The id of each rule consists of its letters. */
    public void put(String set, String... rules) {
        sets.put(set,
                Stream.of(rules)
                        .<JsonNode>map(rule -> JsonNodeFactory.instance.objectNode()
                                .put("id", rule.replaceAll("\\W", ""))
                                .put("synonyms", rule))
                        .toList());
    }

    public List<JsonNode> read(String set) {
        return sets.getOrDefault(set, List.of());
    }

    @Override
    public Optional<FaultyProxy.Answer> respond(String method, String path, String body) {
        if (!path.startsWith(PREFIX)) {
            return Optional.empty();
        }
        String name = path.substring(PREFIX.length()).replaceFirst("\\?.*", "");
        if (method.equals("PUT")) {
            if (!deniesWrites) {
                sets.put(name, Json.tree(body).path("synonyms_set").valueStream().toList());
            }
            return Optional.of(new FaultyProxy.Answer(deniesWrites ? 403 : 200, "{}"));
        }
        var rules = read(name);
        int from = 1 + rules.stream()
                .map(rule -> rule.path("id").asText())
                .toList()
                .indexOf(path.replaceFirst(".*search_after=", ""));
        int to = Math.min(from + 2, rules.size());
        var page = JsonNodeFactory.instance.objectNode().put("count", rules.size());
        page.putArray("synonyms_set").addAll(rules.subList(from, to));
        return Optional.of(new FaultyProxy.Answer(sets.containsKey(name) ? 200 : 404, page.toString()));
    }
}
