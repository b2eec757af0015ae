package io.evenkeel.replication.service;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.facts.ReplicatedData.Cause;
import io.evenkeel.core.facts.ReplicatedData.Flaw;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.PrimaryShard;
import io.evenkeel.replication.cluster.StateStore;
import io.evenkeel.replication.cluster.StateStore.Stored;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.Fingerprint;
import io.evenkeel.replication.rules.FollowedIndex;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.replication.shard.CopyDamage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the state of all copies in the target, and checks them for damage. It does not need the source, so it keeps
 * working while a failover is pending. Not thread-safe.
 */
final class TargetCheck {

    /**
     * The state of one copy.
     *
     * @param link the registry entry. It has no {@code targetUuid} if replication is about to create or resync the copy
     * @param index null if the copy does not exist yet, or if another program has deleted or replaced it
     * @param positions by shard number. A shard has no position until its copying begins
     * @param searchable the documents in the statistics of the primary shards; null if a shard has none
     */
    record Copy(FollowedIndex link, @Nullable IndexMetadata index, Map<Integer, Position> positions,
            Optional<Flaw> flaw, @Nullable Long searchable) {

        Copy(FollowedIndex link, @Nullable IndexMetadata index, Map<Integer, Position> positions, Optional<Flaw> flaw) {
            this(link, index, positions, flaw, null);
        }

        boolean isStoppedBy(FailureCode code) {
            return positions.values().stream().anyMatch(position -> position.isStoppedBy(code));
        }

        boolean keepsVersions() {
            return positions.values().stream().anyMatch(position -> position.versions() != null);
        }

        boolean isClosed() {
            return index != null && !index.isOpen();
        }

        /** Returns whether a rewind has begun for this copy, rather than an initial sync. */
        boolean isRewound() {
            return link.isTurned() || positions.values()
                    .stream()
                    .anyMatch(position -> position.rewoundAt() != null || position.needsRewind());
        }

        /** Returns how many sequence numbers of the source have been copied. */
        long copiedWrites() {
            return positions.values().stream().mapToLong(position -> position.source().copiedUpTo() + 1).sum();
        }

        boolean hasAlias() {
            return index != null && (index.isBacking() || !index.aliases().isEmpty());
        }

        long documents() {
            return positions.values().stream().mapToLong(position -> position.target().documents()).sum();
        }
    }

    /** A cached count of lost documents, which is valid until the position or the shard changes. */
    private record Count(Stored<Position> position, long maxSeqNo, long lost) {}

    /** More frequent refreshes would slow down the copy that is behind. */
    private static final Duration REFRESH_EVERY = Duration.ofSeconds(5);

    private final Clusters clusters;
    private final Selection selection;
    /** The stored positions from the last check. This map and the next one are keyed by position id. */
    private Map<String, Stored<Position>> positions = Map.of();
    private final Map<String, Count> counts = new HashMap<>();
    /** By the UUID of the copy. */
    private final Map<String, Deadline> nextRefresh = new HashMap<>();

    TargetCheck(Clusters clusters, Selection selection) {

        this.clusters = new Clusters(clusters.source(), clusters.target().forOtherIndices(), 1, clusters.clock());
        this.selection = selection;
    }

    /** Returns the copies by name. */
    Map<String, Copy> read() throws ClusterException, InterruptedException {
        var links = findLinks(clusters.store().readRegistry());
        if (links.isEmpty()) {
            return Map.of();
        }
        var catalog = clusters.target().state().readCatalog(selection.covering(links.keySet().stream()));
        // Read the registry again. A copy that replication has retired in the meantime is not lost, and neither is a
        // new copy that the catalog does not show yet.
        var current = findLinks(clusters.store().readRegistry());
        links.entrySet().removeIf(link -> !current.containsKey(link.getKey()));
        var indices = new ArrayList<IndexMetadata>();
        for (var link : links.entrySet()) {
            var now = requireNonNull(current.get(link.getKey()));
            if (!Objects.equals(link.getValue().targetUuid(), now.targetUuid())) {
                link.setValue(now.withoutCopy());
            }
            var index = catalog.find(link.getKey(), link.getValue().targetUuid());
            if (index != null) {
                indices.add(index);
            }
        }
        var earlier = positions;
        positions =
                clusters.store().readPositions(indices.stream().flatMap(TargetCheck::positionIds).toList(), earlier);
        counts.keySet().retainAll(positions.keySet());
        var stats = clusters.target().readStatsWithClosed(indices);
        var copies = new TreeMap<String, Copy>();
        for (var each : links.entrySet()) {
            String name = each.getKey();
            var link = each.getValue();
            var index = catalog.find(name, link.targetUuid());
            if (index != null) {
                copies.put(name, inspect(link, index, stats.getOrDefault(index.uuid(), Map.of()), earlier));
            } else if (link.targetUuid() != null) {
                copies.put(name, new Copy(link, null, Map.of(), Optional.of(new Flaw(Cause.DELETED, name))));
            } else {
                copies.put(name, new Copy(link, null, Map.of(), Optional.empty()));
            }
        }
        return copies;
    }

    /**
     * Refreshes the copies under these names, because the statistics count only refreshed documents. Returns whether it
     * has refreshed one.
     */
    boolean refresh(Map<String, Copy> copies, Set<String> names) throws ClusterException {
        nextRefresh.values().removeIf(Deadline::hasPassed);
        boolean hasRefreshed = false;
        for (var copy : copies.values()) {
            var index = copy.index();
            if (index != null && index.isOpen() && copy.searchable() != null && index.names().anyMatch(names::contains)
                    && nextRefresh.putIfAbsent(index.uuid(), Deadline.after(REFRESH_EVERY)) == null) {
                clusters.target().index(index.name()).refresh();
                hasRefreshed = true;
            }
        }
        return hasRefreshed;
    }

    /**
     * Returns the fingerprints of the selected indices by name, whether or not they are copies.
     *
     * @param also the names of further indices, which an earlier selection has included
     */
    Map<String, Fingerprint> readFingerprints(Set<String> also) throws ClusterException {
        var catalog =
                clusters.target().state().readCatalog(selection.covering(also.stream().filter(Selection::isIndexName)));
        var indices = catalog.indices()
                .values()
                .stream()
                .filter(index -> also.contains(index.name())
                        || (selection.findPattern(index).isPresent() && selection.findRefusal(index).isEmpty()))
                .toList();
        var stats = clusters.target().readStatsWithClosed(indices);
        return indices.stream()
                .collect(Collectors.toMap(IndexMetadata::name,
                        index -> Fingerprint.of(index, stats.getOrDefault(index.uuid(), Map.of()))));
    }

    /** Returns the registry entries of the selection, without the indices that the source has deleted. */
    private Map<String, FollowedIndex> findLinks(Registry registry) {
        var links = new HashMap<String, FollowedIndex>();
        for (var each : registry.links().entrySet()) {
            String name = each.getKey();
            var link = each.getValue();
            if (!Selection.isIndexName(name) || !selection.claims(name, link)) {
                continue;
            }
            var retired = link.targetUuid() == null ? null : registry.findRetired(link.targetUuid()).orElse(null);
            if (retired == null) {
                links.put(name, link);
            } else if (retired.deleted() == null) {
                links.put(name, link.withoutCopy());
            }
        }
        return links;
    }

    private static Stream<String> positionIds(IndexMetadata copy) {
        return IntStream.range(0, copy.shards()).mapToObj(shard -> StateStore.positionId(copy.uuid(), shard));
    }

    /**
     * Collects the stored shard positions of one copy, and checks the copy for damage.
     *
     * @param earlier the positions from the previous check
     */
    private Copy inspect(FollowedIndex link, IndexMetadata index, Map<Integer, ShardStats> stats,
            Map<String, Stored<Position>> earlier) throws ClusterException, InterruptedException {
        var own = new TreeMap<Integer, Position>();
        for (int shard = 0; shard < index.shards(); shard++) {
            var stored = positions.get(StateStore.positionId(index.uuid(), shard));
            if (stored != null) {
                own.put(shard, stored.value());
            }
        }
        var flaw = CopyDamage.find(index, own, stats,
                (shard, now, _) -> countLost(new PrimaryShard(clusters.target(), index, shard, now), earlier));
        long documents = stats.values().stream().mapToLong(ShardStats::documents).sum();
        return new Copy(link, index, own, flaw, stats.size() == index.shards() ? documents : null);
    }

    /**
     * Counts the replicated documents of a shard that another program has deleted or overwritten. The count is skipped
     * while the position advances, because replication is then running and checks each write itself.
     */
    private long countLost(PrimaryShard shard, Map<String, Stored<Position>> earlier)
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
