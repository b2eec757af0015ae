package io.evenkeel.replication.definition;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.index.Digester;
import io.evenkeel.elasticsearch.index.Storage;
import io.evenkeel.replication.cluster.Cluster;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.rules.Definition;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexMetadata;
import org.jspecify.annotations.Nullable;

/** Keeps the settings and the mapping of one copy current. Thread-safe. */
public final class IndexDefinition {

    private record Followed(long sourceVersion, long targetVersion, Format format) {}

    private final Clusters clusters;
    private volatile @Nullable Followed followed;

    public IndexDefinition(Clusters clusters) {
        this.clusters = clusters;
    }

    public boolean isCurrent(IndexMetadata source, IndexMetadata copy) {
        var last = followed;
        return last != null && source.version() <= last.sourceVersion() && copy.version() <= last.targetVersion();
    }

    /** Call it between reading documents and writing them, so that the target never guesses the type of a field. */
    public synchronized Format follow(IndexMetadata source, IndexMetadata copy) throws ClusterException {
        if (!isCurrent(source, copy)) {
            var wanted = readCopyable(clusters.source(), source);
            var actual = clusters.target().readDefinition(copy);
            var settings = wanted.changesFor(actual);
            if (!settings.isEmpty()) {
                change(copy, "settings", settings);
                actual = clusters.target().readDefinition(copy);
            }
            var inherited = actual.findRefusal();
            if (inherited.isPresent()) {
                throw FailureCode.DEFINITION_CONFLICT
                        .exception("a template or a person in the target has changed the copy: "
                                + inherited.get().cause() + ". Undo that");
            }
            var mapping = wanted.mappingFor(actual);
            if (mapping.isPresent()) {
                change(copy, "mapping", mapping.get());
            }
            followed = new Followed(source.version(), copy.version(), format(wanted, source, copy));
        }
        return requireNonNull(followed).format();
    }

    /** Changes nothing. The source is null if it has deleted the index. */
    public Format readFormat(@Nullable IndexMetadata source, IndexMetadata copy) throws ClusterException {
        var definition = clusters.target().readDefinition(copy);
        var own = format(definition, source, copy);
        int maxHits = source == null
                ? own.maxHits()
                : Math.min(own.maxHits(), clusters.source().readDefinition(source).maxHits());
        return new Format(own.inSource(), own.inTarget(), maxHits, own.digester(), own.refreshesItself());
    }

    private Format format(Definition definition, @Nullable IndexMetadata source, IndexMetadata copy)
            throws ClusterException {
        return new Format(source == null ? true : wholeSource(clusters.source(), source),
                wholeSource(clusters.target(), copy), definition.maxHits(),
                new Digester(Storage.findVectors(definition.mapping())), definition.refreshesItself());
    }

    /** @throws ClusterException also if its documents cannot be copied exactly */
    static Definition readCopyable(Cluster cluster, IndexMetadata index) throws ClusterException {
        var definition = cluster.readDefinition(index);
        var refusal = definition.findRefusal();
        if (refusal.isPresent()) {
            throw FailureCode.UNSUPPORTED_INDEX.exception(refusal.get().cause() + ". " + refusal.get().advice());
        }
        return definition;
    }

    private void change(IndexMetadata copy, String part, JsonNode body) throws ClusterException {
        var answer = clusters.target().client().send("PUT", Cluster.path(copy.name()) + "/_" + part, body.toString());
        if (answer.status() == 400) {
            throw FailureCode.DEFINITION_CONFLICT
                    .exception("the target cannot change the " + part + " of the copy in place: " + answer.error()
                            + ". Change the copy as you have changed the source, and replication continues");
        }
        answer.orThrow();
    }

    private static Object wholeSource(Cluster cluster, IndexMetadata index) throws ClusterException {
        return Storage.wholeSource(Storage.canHideVectors(cluster.client(), Cluster.path(index.name())));
    }
}
