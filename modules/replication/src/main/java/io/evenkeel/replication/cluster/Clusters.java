package io.evenkeel.replication.cluster;

import com.fasterxml.jackson.databind.node.TextNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.definition.Lifecycle;
import io.evenkeel.elasticsearch.definition.PerClusterSettings;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.replication.rules.Definition;
import io.evenkeel.replication.rules.EffectiveSettings;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.RefusalRules;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The context that all indices of one replication share: both clusters, the state store in the target, the concurrency
 * limits and the clock.
 */
public record Clusters(ReplicatedCluster source, ReplicatedCluster target, StateStore store, ConcurrencyLimits limits,
        InstantSource clock) {

    private static final String REFRESH = "refresh_interval";

    /** @param parallel see {@link ConcurrencyLimits} */
    public Clusters(ReplicatedCluster source, ReplicatedCluster target, int parallel, InstantSource clock) {
        this(source, target, target.store(), new ConcurrencyLimits(parallel), clock);
    }

    /**
     * Returns the definition that the copy of an index must have: the {@linkplain EffectiveSettings effective settings}
     * of its source, apart from the {@link PerClusterSettings} of both clusters.
     *
     * @param copy the current definition of the copy; null if it does not exist yet
     */
    public Definition forCopy(String index, Definition original, @Nullable Definition copy) throws ClusterException {
        var ofSource = source.ownSettings().find(List.of(index));
        var wanted = original.forCopy(ofSource, target.ownSettings().find(List.of(index)), copy);
        var version = copy == null ? target.readNewIndexVersion() : copy.createdBy();
        if (wanted.value(REFRESH) == null && !ofSource.containsKey(REFRESH)) {
            var interval =
                    source.readRefreshDefaults(original.createdBy()).findForCopyIn(target.readRefreshDefaults(version));
            if (interval.isPresent()) {
                wanted = wanted.withCopied(Map.of(REFRESH, TextNode.valueOf(interval.get())));
            }
        }
        wanted = withoutAdoption(wanted);
        return copy == null
                ? EffectiveSettings.forNewCopy(wanted, version)
                : EffectiveSettings.forExistingCopy(wanted, copy);
    }

    /** Adds the setting that keeps a policy of the target from adopting a copy. */
    public Definition withoutAdoption(Definition copy) throws ClusterException {
        return target.hasIsm() ? copy.withCopied(Map.of(Lifecycle.AUTO_MANAGE, TextNode.valueOf("false"))) : copy;
    }

    /** Returns whether the settings of either cluster leave out this pipeline, stored script or synonym set. */
    public boolean ignores(String path) {
        return source.ownSettings().ignores(path) || target.ownSettings().ignores(path);
    }

    /**
     * Returns why the copy may lack documents of its source, or empty if it has all of them. Either index may be
     * closed. Read-only.
     */
    public Optional<String> findMissingDocuments(IndexMetadata original, IndexMetadata copy) throws ClusterException {
        var positions = store.readPositions(copy);
        if (positions.size() < copy.shards()) {
            return Optional.of("it is not copied yet");
        }
        var inSource = source.readStats(original);
        var inTarget = target.readStats(copy);
        for (int shard = 0; shard < copy.shards(); shard++) {
            if (inSource.get(shard).lacksSeqNos()) {
                return Optional.of(RefusalRules.NO_SEQ_NOS.cause());
            }
            var position = positions.get(shard);
            // Closing an index increases its primary term, and replication cannot verify the new term until the index
            // is reopened.
            long term = original.isOpen() ? original.primaryTerms().get(shard) : position.source().term();
            var missing = position.findMissing(inSource.get(shard), term, inTarget.get(shard));
            if (missing.isPresent()) {
                return missing;
            }
        }
        return Optional.empty();
    }

    /** Returns whether the stored positions account for every write that the copy has received. */
    public boolean hasOnlyOwnWrites(IndexMetadata copy) throws ClusterException {
        var own = store.readPositions(copy).stream().map(position -> position.target().ownUpTo()).toList();
        return own.equals(target.readStats(copy).stream().map(ShardStats::maxSeqNo).toList());
    }
}
