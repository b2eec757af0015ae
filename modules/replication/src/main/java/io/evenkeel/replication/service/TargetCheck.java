package io.evenkeel.replication.service;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.facts.ReplicatedData.Cause;
import io.evenkeel.core.facts.ReplicatedData.Flaw;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.replication.cluster.Cluster;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.Primary;
import io.evenkeel.replication.cluster.StateStore;
import io.evenkeel.replication.cluster.StateStore.Stored;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Link;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.rules.RetiredCopy;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.replication.shard.CopyDamage;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the state of all copies in the target. It needs no source, so it continues while a failover is pending. For one
 * thread.
 */
final class TargetCheck {

    /**
     * @param link without a {@code targetUuid} if replication is about to create the copy, or to resync it
     * @param index null also if another program has deleted or replaced it
     * @param positions by shard. One whose copying has not begun has none
     */
    record Copy(Link link, @Nullable IndexMetadata index, Map<Integer, Position> positions, Optional<Flaw> flaw) {}

    /** A count holds until the position or the shard changes. */
    private record Count(Stored<Position> position, long maxSeqNo, long lost) {}

    private final Clusters clusters;
    private final Selection selection;
    /** Both by the id of the position. */
    private Map<String, Stored<Position>> positions = Map.of();
    private final Map<String, Count> counts = new HashMap<>();

    TargetCheck(Clusters clusters, Selection selection) {
        // A cluster caches one catalog, and the replicator asks for other names.
        this.clusters = new Clusters(clusters.source(), new Cluster(clusters.target().client()), 1, clusters.clock());
        this.selection = selection;
    }

    /** Returns the copies by name. */
    Map<String, Copy> read() throws ClusterException, InterruptedException {
        var links = findLinks(clusters.store().readRegistry());
        if (links.isEmpty()) {
            return Map.of();
        }
        var catalog = clusters.target().readCatalog(selection.covering(links.keySet().stream()));
        // A copy that replication has retired meanwhile is not lost, and one that it has just created is not in the
        // catalog.
        var current = findLinks(clusters.store().readRegistry());
        links.entrySet().removeIf(link -> !current.containsKey(link.getKey()));
        links.replaceAll(
                (name, link) -> Objects.equals(link.targetUuid(), requireNonNull(current.get(name)).targetUuid())
                        ? link
                        : requireNonNull(current.get(name)).withoutCopy());
        var indices = links.entrySet()
                .stream()
                .flatMap(link -> Stream.ofNullable(catalog.find(link.getKey(), link.getValue().targetUuid())))
                .toList();
        var earlier = positions;
        positions =
                clusters.store().readPositions(indices.stream().flatMap(TargetCheck::positionIds).toList(), earlier);
        counts.keySet().retainAll(positions.keySet());
        var stats = clusters.target().readStatsWithClosed(indices);
        var copies = new TreeMap<String, Copy>();
        for (var link : links.entrySet()) {
            var index = catalog.find(link.getKey(), link.getValue().targetUuid());
            var deleted =
                    Optional.ofNullable(link.getValue().targetUuid()).map(_ -> new Flaw(Cause.DELETED, link.getKey()));
            copies.put(link.getKey(),
                    index == null
                            ? new Copy(link.getValue(), null, Map.of(), deleted)
                            : inspect(link.getValue(), index, stats.getOrDefault(index.uuid(), Map.of()), earlier));
        }
        return copies;
    }

    /** Leaves out the indices that the source has deleted. */
    private Map<String, Link> findLinks(Registry registry) {
        var links = new HashMap<String, Link>();
        registry.links().forEach((name, link) -> {
            var retired = Optional.ofNullable(link.targetUuid()).flatMap(registry::findRetired);
            if (Selection.isIndexName(name) && selection.claims(name, link)
                    && retired.map(RetiredCopy::deleted).isEmpty()) {
                links.put(name, retired.isPresent() ? link.withoutCopy() : link);
            }
        });
        return links;
    }

    private static Stream<String> positionIds(IndexMetadata copy) {
        return IntStream.range(0, copy.shards()).mapToObj(shard -> StateStore.positionId(copy.uuid(), shard));
    }

    /** @param earlier the positions of the previous check */
    private Copy inspect(Link link, IndexMetadata index, Map<Integer, ShardStats> stats,
            Map<String, Stored<Position>> earlier) throws ClusterException, InterruptedException {
        var own = new TreeMap<Integer, Position>();
        for (int shard = 0; shard < index.shards(); shard++) {
            var stored = positions.get(StateStore.positionId(index.uuid(), shard));
            if (stored != null) {
                own.put(shard, stored.value());
            }
        }
        return new Copy(link, index, own, CopyDamage.find(index, own, stats,
                (shard, now, _) -> countLost(new Primary(clusters.target(), index, shard, now), earlier)));
    }

    /** While a position advances, replication is at work and checks each write itself. */
    private long countLost(Primary shard, Map<String, Stored<Position>> earlier)
            throws ClusterException, InterruptedException {
        String id = StateStore.positionId(shard.index().uuid(), shard.number());
        var stored = requireNonNull(positions.get(id));
        var position = stored.value();
        var known = counts.get(id);
        if (known != null && known.position().equals(stored) && known.maxSeqNo() == shard.stats().maxSeqNo()) {
            return known.lost();
        }
        if (position.stopped() == null
                && (!stored.equals(earlier.getOrDefault(id, stored)) || position.source().writtenUpTo() < 0)) {
            return 0;
        }
        long lost = CopyDamage.countLost(clusters, shard, position.target());
        if (!stored.equals(clusters.store().readPosition(shard.index().uuid(), shard.number(), stored))) {
            return known == null ? 0 : known.lost();
        }
        counts.put(id, new Count(stored, shard.stats().maxSeqNo(), lost));
        return lost;
    }
}
