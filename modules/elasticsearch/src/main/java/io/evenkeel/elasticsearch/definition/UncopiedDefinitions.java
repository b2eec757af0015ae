package io.evenkeel.elasticsearch.definition;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.index.IndexClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The pipelines, stored scripts and synonym sets that a source cluster has, and that a target cluster lacks or has
 * differently. An application can name any of them in a request, as in {@code ?pipeline=attachment}, so the settings of
 * its indices do not show which ones it needs. Built-in pipelines are left out.
 *
 * @param notCompared what could not be read, and why
 */
public record UncopiedDefinitions(List<Definition> found, List<String> notCompared) {

    /** The most sets, and the most rules of one set, that Elasticsearch returns. */
    private static final String ALL = "?size=10000";

    /**
     * One definition that the target lacks or has differently.
     *
     * @param path its kind and name, such as {@code pipelines.attachment}
     * @param command copies it with curl and Python. It contains no credentials
     */
    public record Definition(String path, boolean isMissing, String command) {

        public String describe(String target) {
            return path + (isMissing ? " is missing in " : " differs in ") + target;
        }
    }

    /** Python leaves numbers as they are, whereas jq 1.6 turns 1.0 into 1 and rounds long integers. */
    private static final String COPY = "curl -fsS '%s' | python3 -c 'import json, sys; d = json.load(sys.stdin)%s;"
            + " print(json.dumps({k: d[k] for k in d if %s}))'"
            + " | curl --fail-with-body -sS -X PUT '%s' -H 'Content-Type: application/json' --data-binary @-";

    /** Reads the definitions of a cluster by path, in a form that is equal if they have the same effect. */
    private interface Reader {
        Map<String, Object> read(ClusterClient cluster) throws ClusterException;
    }

    /** The definitions that one API returns. */
    private record Part(Reader reader, String name, String privilege) {}

    private static final List<Part> PARTS =
            List.of(new Part(UncopiedDefinitions::readClusterState, "pipelines that no index names", "monitor"),
                    new Part(UncopiedDefinitions::readSynonyms, "synonym sets", "manage_search_synonyms"));

    /** Reads both clusters. A definition that the settings of either cluster ignore is left out. */
    public static UncopiedDefinitions read(ClusterClient source, PerClusterSettings ownOfSource, ClusterClient target,
            PerClusterSettings ownOfTarget) {
        var found = new ArrayList<Definition>();
        var notCompared = new ArrayList<String>();
        for (var part : PARTS) {
            try {
                var wanted = part.reader().read(source);
                wanted.keySet().removeIf(path -> ownOfSource.ignores(path) || ownOfTarget.ignores(path));
                var actual = wanted.isEmpty() ? wanted : part.reader().read(target);
                wanted.forEach((path, content) -> {
                    if (!content.equals(actual.get(path))) {
                        found.add(new Definition(path, !actual.containsKey(path), copyCommand(path, source, target)));
                    }
                });
            } catch (ClusterException failed) {
                notCompared.add(part.name() + (failed.kind() == ClusterException.Kind.REFUSED
                        ? ", which need the cluster privilege " + part.privilege()
                        : ": " + failed.getMessage()));
            }
        }
        return new UncopiedDefinitions(found, notCompared);
    }

    private static Map<String, Object> readClusterState(ClusterClient cluster) throws ClusterException {
        var metadata = ClusterMetadata.read(cluster);
        // Scripts come first, because a cluster rejects a pipeline whose stored script it lacks.
        var definitions = new LinkedHashMap<String, Object>();
        metadata.scripts().forEachEntry((id, script) -> definitions.put("scripts." + id, script));
        metadata.listPipelines()
                .sorted()
                .filter(path -> !isOfTheEngine(metadata.find(path))
                        && !ReservedNames.contains(ClusterMetadata.nameOf(path)))
                .forEach(path -> definitions.put(path, Canonical.pipeline(metadata.find(path))));
        return definitions;
    }

    /** Kibana also labels the pipelines that it creates for a user's index as managed, but adds its own name. */
    private static boolean isOfTheEngine(JsonNode pipeline) {
        return Canonical.isBuiltIn(pipeline) && pipeline.at("/_meta/managed_by").isMissingNode();
    }

    /** Returns the rules of each set, without their generated ids. Only Elasticsearch 8.10 and later has such sets. */
    private static Map<String, Object> readSynonyms(ClusterClient cluster) throws ClusterException {
        var sets = new TreeMap<String, Object>();
        var listing = cluster.get("/_synonyms" + ALL);
        if (listing.status() == 400 || listing.status() == 404 || listing.status() == 405) {
            return sets;
        }
        for (String name : listing.orThrow().findValuesAsText("synonyms_set")) {
            var set = cluster.get("/_synonyms/" + IndexClient.encode(name) + ALL);
            // A set may have been deleted since the listing.
            if (set.status() != 404) {
                sets.put("synonyms." + name, Set.copyOf(set.orThrow().findValuesAsText("synonyms")));
            }
        }
        return sets;
    }

    private static String copyCommand(String path, ClusterClient source, ClusterClient target) {
        String from = source.url() + ClusterMetadata.urlOf(path);
        String to = target.url() + ClusterMetadata.urlOf(path);
        return switch (ClusterMetadata.kindOf(path)) {
            case "scripts" -> COPY.formatted(from, "", "k == \"script\"", to);
            case "synonyms" -> COPY.formatted(from + ALL, "", "k == \"synonyms_set\"", to);
            // Select the pipeline by its name, because a GET treats a name with a star as a pattern.
            default -> COPY.formatted(from, "[" + quote(ClusterMetadata.nameOf(path)) + "]", "\"_date\" not in k", to);
        };
    }

    /** Returns a Python string that has no character with a meaning for the shell. */
    private static String quote(String name) {
        var quoted = new StringBuilder("\"");
        for (int each : name.codePoints().toArray()) {
            String character = Character.toString(each);
            quoted.append(character.matches("[\\w.-]") ? character : "\\U%08x".formatted(each));
        }
        return quoted.append('"').toString();
    }
}
