package io.evenkeel.replication.service;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.cluster.CatalogReader;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.replication.rules.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Whether the target has everything that the source has now. It changes nothing. */
record CatchUp(Clusters clusters, Selection selection) {

    /** The first thing that is missing. */
    Optional<String> findMissing() throws ClusterException {
        var rules = new CatalogReader(clusters, selection, Set.of()).read();
        for (String name : rules.names()) {
            var missing = switch (rules.next(name, _ -> true)) {
                case Step.Follow(var source, var copy) -> findMissing(source, copy);
                case Step.Refuse(var failure) -> Optional.of(failure.message());
                case Step.Stop(var failure) -> Optional.of(failure.message());
                case Step.Wait(var failure) -> Optional.of(failure.message());
                case Step.Create _ -> Optional.of("it is not copied yet");
                case Step.AwaitSuccessor _,
                        Step.Retire _,
                        Step.FinishRetiring _ ->
                    Optional.of("its deletion is not copied yet");
            };
            if (missing.isPresent()) {
                return Optional.of(name + ": " + missing.get());
            }
        }
        return Optional.empty();
    }

    private Optional<String> findMissing(IndexMetadata source, IndexMetadata copy) throws ClusterException {
        var positions = new ArrayList<Position>();
        for (int shard = 0; shard < copy.shards(); shard++) {
            var stored = clusters.store().readPosition(copy.uuid(), shard, null);
            if (stored == null) {
                return Optional.of("it is not copied yet");
            }
            positions.add(stored.value());
        }
        var inSource = clusters.source().readStats(source);
        var inTarget = clusters.target().readStats(copy);
        for (int shard = 0; shard < copy.shards(); shard++) {
            var missing = positions.get(shard)
                    .findMissing(inSource.get(shard), source.primaryTerms().get(shard), inTarget.get(shard));
            if (missing.isPresent()) {
                return missing;
            }
        }
        var names = List.of(source.name());
        return clusters.source().readAliases(names).equals(clusters.target().readAliases(names))
                ? Optional.empty()
                : Optional.of("its aliases differ");
    }
}
