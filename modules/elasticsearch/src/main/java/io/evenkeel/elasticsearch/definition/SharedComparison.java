package io.evenkeel.elasticsearch.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.evenkeel.core.facts.DefinitionDifference;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the pipelines, stored scripts and synonym sets of two clusters, and looks up the models of their pipelines.
 * A difference breaks searches only if a compared index or its template names the definition in both clusters, and it
 * is not a pipeline that names a model in both. Not reusable.
 */
public final class SharedComparison {

    record Side(ClusterClient client, PerClusterSettings own, ClusterMetadata metadata, Models models) {

        Side(ClusterClient client, PerClusterSettings own, ClusterMetadata metadata) {
            this(client, own, metadata, new Models(client));
        }
    }

    private final Side primary;
    private final Side standby;
    private final List<DefinitionDifference> found;
    private final List<String> notCompared;
    /** For each definition to compare, the index name or pattern that led to it; null if only requests name it. */
    private final Map<String, @Nullable String> compared = new LinkedHashMap<>();
    /** The same for the definitions that both clusters need. */
    private final Map<String, String> needed = new HashMap<>();

    SharedComparison(Side primary, Side standby, List<DefinitionDifference> found, List<String> notCompared) {
        this.primary = primary;
        this.standby = standby;
        this.found = found;
        this.notCompared = notCompared;
    }

    /** Returns whether a shared definition has the same effect in both clusters, apart from the ids of its models. */
    public static boolean isEquivalent(String path, JsonNode one, JsonNode other) {
        return one.isMissingNode() == other.isMissingNode()
                && Canonical.digest(Models.hideIds(path, one)) == Canonical.digest(Models.hideIds(path, other));
    }

    /** Returns whether this is a difference that breaks searches, and whose path is that of a shared definition. */
    static boolean isShared(DefinitionDifference found) {
        return found.breaksSearches() && found.path().contains(".") && !ClusterMetadata.isTemplate(found.path())
                && !found.path().contains(DefinitionComparison.AFTER_INDEX);
    }

    /** Identifies the content of a definition, so that a repair can be recognized without the other cluster. */
    static JsonNode describe(String path, JsonNode definition) {
        return definition.isMissingNode()
                ? definition
                : TextNode.valueOf("version %016x".formatted(Canonical.digest(path, definition)));
    }

    /**
     * Adds the definitions that some indices use, with their dependencies.
     *
     * @param asked see {@link DefinitionDifference#index}
     * @param inPrimary the paths of their templates, and of what their settings name
     */
    void addUsers(String asked, Stream<String> inPrimary, Stream<String> inStandby) {
        var own = primary.metadata().withDependencies(inPrimary);
        var theirs = standby.metadata().withDependencies(inStandby);
        Stream.concat(own.stream(), theirs.stream()).filter(path -> !ClusterMetadata.isTemplate(path)).forEach(path -> {
            compared.putIfAbsent(path, asked);
            if (own.contains(path) && theirs.contains(path)) {
                needed.putIfAbsent(path, asked);
            }
        });
    }

    /** Also compares all scripts, and the other pipelines that both clusters have. */
    void compare() throws ClusterException {
        Stream.of(primary, standby)
                .flatMap(side -> side.metadata().listScriptsAndPipelines())
                .filter(path -> ClusterMetadata.isScript(path)
                        || Stream.of(primary, standby).noneMatch(side -> side.metadata().find(path).isMissingNode()))
                .forEach(path -> compared.putIfAbsent(path, null));
        for (String path : compared.keySet()) {
            try {
                if (!primary.own().ignores(path) && !standby.own().ignores(path)) {
                    compare(path, primary.metadata().findOrRead(path, primary.client()),
                            standby.metadata().findOrRead(path, standby.client()));
                }
            } catch (ClusterException failed) {
                if (failed.kind() != ClusterException.Kind.REFUSED) {
                    throw failed;
                }
                notCompared.add(path + ": " + failed.getMessage());
            }
        }
    }

    private void compare(String path, JsonNode own, JsonNode theirs) {
        if (Stream.of(own, theirs).allMatch(each -> each.isMissingNode() || Canonical.isBuiltIn(each))) {
            return;
        }
        var differences = new Differences(needed.getOrDefault(path, compared.get(path)), found);
        if (Models.areNamedInBoth(path, own, theirs)) {
            differences.compareCode(path, Models.hideIds(path, own), Models.hideIds(path, theirs));
            compareModels(differences, path, Models.findNamed(path, own), Models.findNamed(path, theirs));
            return;
        }
        if (describe(path, own).equals(describe(path, theirs))) {
            return;
        }
        boolean isNeeded = needed.containsKey(path) && !ReservedNames.contains(ClusterMetadata.nameOf(path));
        boolean hasDetails = !own.isMissingNode() && !theirs.isMissingNode() && !SynonymSets.isSet(path);
        if (isNeeded || !hasDetails) {
            differences.add(path, describe(path, own), describe(path, theirs), isNeeded);
        }
        if (hasDetails) {
            differences.compareCode(path, Canonical.shared(path, own), Canonical.shared(path, theirs));
        }
    }

    /** Records the models that one cluster lacks for its own version of a pipeline that works in the other cluster. */
    private void compareModels(Differences differences, String path, Set<String> own, Set<String> theirs) {
        try {
            var missingInPrimary = primary.models().findMissing(own);
            var missingInStandby = standby.models().findMissing(theirs);
            if (missingInPrimary.isEmpty() != missingInStandby.isEmpty()) {
                differences.add("the model of " + path, describe(missingInPrimary), describe(missingInStandby), false);
            }
        } catch (ClusterException failed) {
            notCompared.add("the models of " + path + ": " + failed.getMessage());
        }
    }

    private static JsonNode describe(List<String> missing) {
        return TextNode.valueOf(missing.isEmpty() ? "present" : "missing (" + String.join(", ", missing) + ")");
    }
}
