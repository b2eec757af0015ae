package io.evenkeel.elasticsearch.definition;

import static java.util.Objects.requireNonNull;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.UnreadableResponseException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.index.IndexClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The pipelines, stored scripts and synonym sets that a source cluster has, and that a target cluster lacks or has
 * differently. An application can name any of them in a request, as in {@code ?pipeline=attachment}, so the settings of
 * its indices do not show which ones it needs. Built-in pipelines are left out.
 *
 * @param notCompared what a user may not read
 */
public record UncopiedDefinitions(List<Definition> found, List<String> notCompared) {

    /** The most sets, and the most rules of one set, that Elasticsearch returns. */
    private static final String ALL = "?size=10000";

    /**
     * One definition that the target lacks or has differently.
     *
     * @param path its kind and name, such as {@code pipelines.attachment}
     * @param command copies it with curl and jq. It contains no credentials
     */
    public record Definition(String path, boolean isMissing, String command) {

        public String describe(String target) {
            return path + (isMissing ? " is missing in " : " differs in ") + target;
        }
    }

    private static final String PIPELINE = ".[] | del(.created_date_millis, .modified_date_millis)";
    /** For each kind of definition, the jq filter that turns the response of a GET into the body of a PUT. */
    private static final Map<String, String> FILTERS = Map.of("pipelines", PIPELINE, "search_pipelines", PIPELINE,
            "scripts", "{script}", "synonyms", "{synonyms_set}");

    /** Reads the definitions of a cluster by path, in a form that is equal if they have the same effect. */
    private interface Reader {
        Map<String, Object> read(ClusterClient cluster) throws ClusterException;
    }

    /** The definitions that need one privilege. */
    private record Part(Reader reader, String description) {}

    private static final List<Part> PARTS = List.of(
            new Part(UncopiedDefinitions::readClusterState,
                    "pipelines that no index names, which need the cluster privilege monitor"),
            new Part(UncopiedDefinitions::readSynonyms,
                    "synonym sets, which need the cluster privilege manage_search_synonyms"));

    /** Reads both clusters. A definition that the settings of either cluster ignore is left out. */
    public static UncopiedDefinitions read(ClusterClient source, PerClusterSettings ownOfSource, ClusterClient target,
            PerClusterSettings ownOfTarget) throws ClusterException {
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
                if (failed.kind() != ClusterException.Kind.REFUSED
                        && !(failed instanceof UnreadableResponseException)) {
                    throw failed;
                }
                notCompared.add(part.description());
            }
        }
        return new UncopiedDefinitions(found, notCompared);
    }

    private static Map<String, Object> readClusterState(ClusterClient cluster) throws ClusterException {
        var metadata = ClusterMetadata.read(cluster);
        var definitions = new TreeMap<String, Object>();
        metadata.listPipelines()
                .filter(path -> !Canonical.isBuiltIn(metadata.find(path))
                        && !ReservedNames.contains(ClusterMetadata.nameOf(path)))
                .forEach(path -> definitions.put(path, Canonical.pipeline(metadata.find(path))));
        metadata.scripts().forEachEntry((id, script) -> definitions.put("scripts." + id, script));
        return definitions;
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
        String kind = ClusterMetadata.kindOf(path);
        String resource = ClusterMetadata.urlOf(path);
        String query = kind.equals("synonyms") ? ALL : "";
        return "curl -fsS '%s' | jq '%s' | curl -sS -X PUT '%s' -H 'Content-Type: application/json' --data-binary @-"
                .formatted(source.url() + resource + query, requireNonNull(FILTERS.get(kind)), target.url() + resource);
    }
}
