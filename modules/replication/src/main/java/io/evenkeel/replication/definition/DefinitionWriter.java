package io.evenkeel.replication.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterResponse;
import io.evenkeel.elasticsearch.definition.Canonical;
import io.evenkeel.elasticsearch.definition.ClusterMetadata;
import io.evenkeel.elasticsearch.definition.SynonymSets;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.rules.Definition;
import io.evenkeel.replication.rules.FailureCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes and deletes single definitions in the target, and records them in the registry. It does not check whether it
 * may: {@link DefinitionCopy} decides that.
 *
 * @param source the UUID of the source cluster
 */
record DefinitionWriter(Clusters clusters, String source) {

    /** The engine sets these fields of a template or a pipeline itself, and rejects them in a request. */
    private static final List<String> DATES =
            List.of("created_date", "created_date_millis", "modified_date", "modified_date_millis");

    /**
     * Creates the synonym sets that a copy is about to name. Without them, Elasticsearch starts the copy and finds
     * less, and its older versions leave the copy red. A set that the target refuses to show may well exist, so it is
     * skipped here, and {@link DefinitionCopy} reports it.
     */
    static void createSynonymSets(Clusters clusters, Definition copy, Consumer<String> events) throws ClusterException {
        for (String path : SynonymSets.findNamed(copy.tree()).distinct().toList()) {
            if (clusters.ignores(path) || !isKnownToLack(clusters, path)) {
                continue;
            }
            try {
                var set = SynonymSets.read(clusters.source().client(), path);
                if (!set.isMissingNode()) {
                    new DefinitionWriter(clusters, clusters.source().state().readTemplates().clusterUuid()).put(path,
                            set, null, Canonical.digest(path, set));
                    events.accept(path + ": copied");
                }
            } catch (ClusterException failed) {
                throw failed.kind().exception("it needs " + path + ", which is not copied: " + failed.getMessage());
            }
        }
    }

    private static boolean isKnownToLack(Clusters clusters, String path) throws ClusterException {
        try {
            return SynonymSets.read(clusters.target().client(), path).isMissingNode();
        } catch (ClusterException failed) {
            if (failed.kind() == ClusterException.Kind.REFUSED) {
                return false;
            }
            throw failed;
        }
    }

    /**
     * Creates or replaces a definition. The registry lists both versions during the request, so that replication
     * recognizes either one after a crash.
     *
     * @param old the digest of the version that is replaced; null if the target has none
     */
    void put(String path, JsonNode definition, @Nullable Long old, long digest) throws ClusterException {
        var versions = new ArrayList<Long>();
        if (old != null) {
            versions.add(old);
        }
        versions.add(digest);
        clusters.store().update(registry -> registry.withDefinition(path, versions, old == null ? null : source));
        var body = ((ObjectNode) definition.deepCopy()).remove(DATES);
        var request = ClusterMetadata.isScript(path) ? body.objectNode().set("script", body) : body;
        requireAccepted(clusters.target().client().send("PUT", ClusterMetadata.urlOf(path), request.toString()));
        confirm(path, digest);
    }

    /** Records that both clusters have this version. */
    void confirm(String path, long digest) throws ClusterException {
        clusters.store().update(registry -> registry.withDefinition(path, List.of(digest), source));
    }

    void delete(String path) throws ClusterException {
        var response = clusters.target().client().send("DELETE", ClusterMetadata.urlOf(path), "");
        if (response.status() != 404) {
            requireAccepted(response);
        }
        clusters.store().update(registry -> registry.withDefinition(path, null, null));
    }

    /** The engines reject some definitions with status 500. A retry would only hold up the other definitions. */
    private static void requireAccepted(ClusterResponse response) throws ClusterException {
        if (response.status() == 500) {
            throw FailureCode.BLOCKED.exception(response.failure().getMessage());
        }
        response.orThrow();
    }
}
