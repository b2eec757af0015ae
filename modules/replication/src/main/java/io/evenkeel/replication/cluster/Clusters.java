package io.evenkeel.replication.cluster;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.definition.OwnSettings;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.replication.rules.Definition;
import io.evenkeel.replication.rules.IndexMetadata;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What all indices of one replication share. */
public record Clusters(Cluster source, Cluster target, StateStore store, Limits limits, InstantSource clock) {

    /** @param parallel see {@link Limits} */
    public Clusters(Cluster source, Cluster target, int parallel, InstantSource clock) {
        this(source, target, new StateStore(target.client()), new Limits(parallel), clock);
    }

    /**
     * Returns what the copy of an index must have, with the {@link OwnSettings} of both clusters.
     *
     * @param copy null if it does not exist yet
     */
    public Definition forCopy(String index, Definition original, @Nullable Definition copy) {
        return original.forCopy(source.ownSettings().find(List.of(index)), target.ownSettings().find(List.of(index)),
                copy);
    }

    /** Why the copy may lack documents of its source. Either index may be closed. It changes nothing. */
    public Optional<String> findMissingDocuments(IndexMetadata original, IndexMetadata copy) throws ClusterException {
        var positions = store.readPositions(copy);
        if (positions.size() < copy.shards()) {
            return Optional.of("it is not copied yet");
        }
        var inSource = source.readStats(original);
        var inTarget = target.readStats(copy);
        for (int shard = 0; shard < copy.shards(); shard++) {
            var position = positions.get(shard);
            // Closing an index raises its term, and replication cannot follow that until it is opened.
            long term = original.isOpen() ? original.primaryTerms().get(shard) : position.source().term();
            var missing = position.findMissing(inSource.get(shard), term, inTarget.get(shard));
            if (missing.isPresent()) {
                return missing;
            }
        }
        return Optional.empty();
    }

    /** Whether the positions explain every write that the copy has got. */
    public boolean hasOnlyOwnWrites(IndexMetadata copy) throws ClusterException {
        var own = store.readPositions(copy).stream().map(position -> position.target().ownUpTo()).toList();
        return own.equals(target.readStats(copy).stream().map(ShardStats::maxSeqNo).toList());
    }
}
