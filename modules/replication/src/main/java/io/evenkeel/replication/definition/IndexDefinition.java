package io.evenkeel.replication.definition;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.bulk.Upserts;
import io.evenkeel.elasticsearch.definition.ClusterMetadata;
import io.evenkeel.elasticsearch.definition.DefinitionComparison;
import io.evenkeel.elasticsearch.index.Digester;
import io.evenkeel.elasticsearch.index.Storage;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.rules.Caveat;
import io.evenkeel.replication.rules.Definition;
import io.evenkeel.replication.rules.EffectiveSettings;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.RebuiltSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the settings and the mapping of one copy in sync with its source, and remembers what still differs. All shards
 * of the index share one instance. Thread-safe.
 */
public final class IndexDefinition {

    private static final ClusterId SOURCE = new ClusterId("source");
    private static final ClusterId TARGET = new ClusterId("target");

    private record Followed(long sourceVersion, long targetVersion, ReadFormat format, JsonNode mapping,
            List<String> differences, List<Caveat> caveats, List<String> pipelines, boolean hasLeftovers) {}

    /** A request that changes documents of the copy. */
    @FunctionalInterface
    public interface Request<T> {
        T send() throws ClusterException;
    }

    private final Clusters clusters;
    private volatile @Nullable Followed followed;

    public IndexDefinition(Clusters clusters) {
        this.clusters = clusters;
    }

    public boolean isCurrent(IndexMetadata source, IndexMetadata copy) {
        var last = followed;
        return last != null && source.version() <= last.sourceVersion() && copy.version() <= last.targetVersion();
    }

    /**
     * Returns whether writes to the copy become searchable without a refresh request. True before the first
     * {@link #follow}.
     */
    public boolean refreshesItself() {
        var last = followed;
        return last == null || last.format().refreshesItself();
    }

    /** Returns whether the source had a write block at the last {@link #follow}. */
    public boolean isReadOnly() {
        var last = followed;
        return last != null && last.format().isReadOnly();
    }

    /**
     * Returns what still differed after the last {@link #follow}, such as a field or a setting that only one index has.
     */
    public List<String> differences() {
        var last = followed;
        return last == null ? List.of() : last.differences();
    }

    /** Returns the mapping of the copy after the last {@link #follow}. */
    public JsonNode mapping() {
        return requireNonNull(followed).mapping();
    }

    /** Returns the caveats of the copy at the last {@link #follow}, or empty before the first one. */
    public Optional<List<Caveat>> caveats() {
        var last = followed;
        return last == null ? Optional.empty() : Optional.of(last.caveats());
    }

    /**
     * Returns the ingest and search pipelines that the index used at the last {@link #follow}, as
     * {@linkplain ClusterMetadata paths} such as {@code pipelines.enrich}.
     */
    public List<String> pipelines() {
        var last = followed;
        return last == null ? List.of() : last.pipelines();
    }

    /**
     * Returns whether, at the last {@link #follow}, the copy still had an analyzer or another static setting that the
     * source has removed. Documents can still be copied, but only {@link CopyCloser} can remove the setting.
     */
    public boolean hasLeftovers() {
        var last = followed;
        return last != null && last.hasLeftovers();
    }

    /**
     * Updates the settings and the mapping of the copy if either index has changed. Call this between reading documents
     * and writing them, so that the target never has to guess the type of a field.
     *
     * @throws ClusterException with {@link FailureCode#STATIC_SETTING_CHANGED} if {@link CopyCloser} must act first
     */
    public ReadFormat follow(IndexMetadata source, IndexMetadata copy) throws ClusterException {
        // Every batch of every shard calls this method, so the common case takes no lock.
        if (!isCurrent(source, copy)) {
            update(source, copy);
        }
        return requireNonNull(followed).format();
    }

    private synchronized void update(IndexMetadata source, IndexMetadata copy) throws ClusterException {
        if (!isCurrent(source, copy)) {
            var original = clusters.source().state().readDefinition(source);
            var caveats = new ArrayList<>(new RefusalCheck(clusters).checkExistingCopy(original));
            if (copy.isBacking()) {
                clusters.target().requireUpserts(copy);
            }
            var actual = clusters.target().state().readDefinition(copy);
            var wanted = clusters.forCopy(copy.name(), original, actual);
            var mismatch = RebuiltSource.findMismatch(original, actual);
            if (mismatch.isPresent()) {
                throw FailureCode.DEFINITION_CONFLICT.exception(mismatch.get().failure().message());
            }
            var settings = wanted.changesFor(actual);
            if (!settings.isEmpty()) {
                change(copy, "settings", settings);
                actual = clusters.target().state().readDefinition(copy);
            }
            var refusal = actual.findRefusal();
            if (refusal.isPresent()) {
                throw FailureCode.DEFINITION_CONFLICT
                        .exception("the copy was changed in the target: " + refusal.get().cause() + ". Undo that");
            }
            var mapping = wanted.mappingFor(actual);
            if (mapping.isPresent()) {
                change(copy, "mapping", mapping.get());
                actual = clusters.target().state().readDefinition(copy);
            }
            caveats.addAll(EffectiveSettings.findCaveats(original, actual));
            var differences = new ArrayList<>(describeDifferences(wanted, actual));
            differences.addAll(original.findUnexpected(clusters.source().ownSettings().find(List.of(source.name()))));
            followed = new Followed(source.version(), copy.version(), format(wanted, source, copy), actual.mapping(),
                    List.copyOf(differences), List.copyOf(caveats),
                    ClusterMetadata.findPipelines(wanted.tree()).toList(),
                    !wanted.changesForClosed(actual).equals(wanted.changesFor(actual)));
        }
    }

    private static List<String> describeDifferences(Definition wanted, Definition actual) {
        var unknown = wanted.findUnknownSettings(actual).stream().map("settings."::concat).toList();
        var onlyWhileClosed = wanted.changesForClosed(actual)
                .remove(wanted.changesFor(actual).propertyStream().map(Map.Entry::getKey).toList());
        var descriptions = new ArrayList<String>();
        for (var difference : DefinitionComparison.compare(wanted.tree(), wanted.mapping(), actual.tree(),
                actual.mapping())) {
            String setting = difference.path().replaceFirst("^settings", "index");
            String advice = "Make the same change in both clusters, or resync the index with --resync";
            if (unknown.contains(difference.path())) {
                advice = "Replication does not know this setting, so it does not copy it. Set it in the target";
            } else if (onlyWhileClosed.propertyStream().anyMatch(change -> change.getKey().startsWith(setting))) {
                advice = "To remove it, replication must close the copy briefly. 'evenkeel replicate' needs --allow-close for that";
            }
            descriptions.add(difference.describe(SOURCE, TARGET) + ". " + advice);
        }
        return descriptions;
    }

    /**
     * Determines how to read and compare the documents of the index and its copy, without changing the copy.
     *
     * @param source null if the source has deleted the index
     */
    public ReadFormat readFormat(@Nullable IndexMetadata source, IndexMetadata copy) throws ClusterException {
        var definition = clusters.target().state().readDefinition(copy);
        var own = format(definition, source, copy);
        int maxHits = source == null
                ? own.maxHits()
                : Math.min(own.maxHits(), clusters.source().state().readDefinition(source).maxHits());
        return new ReadFormat(own.inSource(), own.inTarget(), maxHits, own.digester(), own.refreshesItself(),
                own.isReadOnly(), own.upserts());
    }

    private ReadFormat format(Definition definition, @Nullable IndexMetadata source, IndexMetadata copy)
            throws ClusterException {
        return new ReadFormat(source == null ? true : clusters.source().readWholeSource(source),
                clusters.target().readWholeSource(copy), definition.maxHits(),
                new Digester(Storage.findVectors(definition.mapping())), definition.refreshesItself(),
                definition.isReadOnly(), Upserts.of(definition.mapping()));
    }

    /**
     * Sends a request while the copy forgets the version of a deleted document at once. If the target rejects that
     * setting, the request is sent anyway. After a crash, {@link #follow} or a rewind restores the setting.
     */
    public synchronized <T> T withoutTombstones(IndexMetadata copy, Request<T> request) throws ClusterException {
        var changes = Tombstones.turnOff();
        var undo = clusters.target().state().readDefinition(copy).undo(changes);
        boolean isChanged = clusters.target()
                .client()
                .send("PUT", ReplicatedCluster.path(copy.name()) + "/_settings", changes.toString())
                .isSuccess();
        try {
            return request.send();
        } finally {
            if (isChanged) {
                change(copy, "settings", undo);
            }
        }
    }

    private void change(IndexMetadata copy, String part, JsonNode body) throws ClusterException {
        var response = clusters.target()
                .client()
                .send("PUT", ReplicatedCluster.path(copy.name()) + "/_" + part, body.toString());
        if (response.needsClosedIndex()) {
            throw FailureCode.STATIC_SETTING_CHANGED.exception("the copy must be closed to change a static setting");
        }
        if (response.status() == 400) {
            throw FailureCode.DEFINITION_CONFLICT.exception("the target cannot change the " + part
                    + " of the copy in place: " + response.error() + ". Change the copy as you have changed the source"
                    + (part.equals("mapping")
                            ? ", or resync the index with --resync"
                            : ". If the value is from indexSettings or --standby-setting, correct it there"));
        }
        response.orThrow();
    }
}
