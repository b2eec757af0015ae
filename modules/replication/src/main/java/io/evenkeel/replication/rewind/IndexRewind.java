package io.evenkeel.replication.rewind;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.Limits;
import io.evenkeel.replication.cluster.Primary;
import io.evenkeel.replication.cluster.StateStore;
import io.evenkeel.replication.cluster.UnreplicatedStore;
import io.evenkeel.replication.definition.IndexDefinition;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Link;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.RewindRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Saves the unreplicated writes of one index, and stores the positions from which its replication undoes them. It
 * changes no document of that index. Each step can be repeated after a crash, or by a second process.
 *
 * @param source null if the source has deleted the index
 * @param back the link of the source if the direction turns; otherwise null
 * @param own the link of the target
 */
record IndexRewind(Clusters clusters, ServiceId service, @Nullable IndexMetadata source, IndexMetadata target,
        @Nullable Link back, @Nullable Link own) {

    private StateStore sourceStore() {
        return new StateStore(clusters.source().client());
    }

    private StateStore.@Nullable Stored<Position> readFork(int shard) throws ClusterException {
        return back == null
                ? clusters.store().readPosition(target.uuid(), shard, null)
                : sourceStore().readPosition(requireNonNull(back.targetUuid()), shard, null);
    }

    /** Whether a copy in the wanted direction waits for a person. */
    boolean isStopped() throws ClusterException {
        return !readStops().isEmpty() || (own != null && own.isTurned());
    }

    /** This version cannot judge whether a rewind resolves a stop that only a newer version knows. */
    Optional<String> findUnknownStop() throws ClusterException {
        return readStops().stream()
                .filter(stop -> stop.code() == FailureCode.UNKNOWN)
                .findFirst()
                .map(stop -> "a newer version of Evenkeel has stopped it: " + stop.message());
    }

    private List<Failure> readStops() throws ClusterException {
        var stops = new ArrayList<Failure>();
        for (int shard = 0; shard < target.shards(); shard++) {
            Optional.ofNullable(readFork(shard)).map(stored -> stored.value().stopped()).ifPresent(stops::add);
        }
        return stops;
    }

    /** Why the two indices have no common history that could be continued. */
    Optional<String> findLoss() throws ClusterException {
        for (int shard = 0; shard < target.shards(); shard++) {
            var stored = readFork(shard);
            if (stored == null) {
                return Optional.of("its first copy has never begun");
            }
            var known = stored.value();
            var inTarget = Primary.read(clusters.target(), target, shard);
            var inSource = source == null ? null : Primary.read(clusters.source(), source, shard);
            var leader = back == null ? inSource : inTarget;
            var follower = back == null ? inTarget : inSource;
            if (leader != null && (!known.source().isKeptBy(leader.stats())
                    || leader.hasReused(known.source().highestCopied(), known.source().term()))) {
                return describeLoss(leader);
            }
            if (follower != null && !known.target().isKeptBy(follower.stats())) {
                return describeLoss(follower);
            }
        }
        return Optional.empty();
    }

    private static Optional<String> describeLoss(Primary shard) {
        return Optional.of(shard.cluster().client().name() + " was restored, or has lost writes");
    }

    /** Changes nothing. Call it only if there is no {@linkplain #findLoss loss}. */
    long countUnreplicated() throws ClusterException, InterruptedException {
        var count = new AtomicLong();
        for (int shard = 0; shard < target.shards(); shard++) {
            var _ = open(shard).run(writes -> count.addAndGet(writes.size()));
        }
        return count.get();
    }

    private ShardRewind open(int shard) throws ClusterException {
        var known = requireNonNull(readFork(shard)).value();
        var inSource = source == null ? null : Primary.read(clusters.source(), source, shard);
        return new ShardRewind(clusters, service, inSource, Primary.read(clusters.target(), target, shard),
                new IndexDefinition(clusters).readFormat(source, target),
                back == null
                        ? ShardRewind.Fork.resuming(known)
                        : ShardRewind.Fork.turning(known, inSource == null ? 0 : inSource.term()));
    }

    /**
     * Returns how many writes it has saved. {@link RewindRules} explain the order of the links.
     *
     * @param proceed throws if the rewind must end
     */
    long run(Limits.Work proceed) throws ClusterException, InterruptedException {
        if (back == null) {
            long saved = rewindShards(own, proceed);
            replaceLink(clusters.store(), own, requireNonNull(own).turned(false));
            return saved;
        }
        replaceLink(clusters.store(), own, null);
        replaceLink(sourceStore(), back, back.turned(true));
        stopFormerDirection(back);

        long saved = rewindShards(null, proceed);
        replaceLink(clusters.store(), null, back.reversed(clusters.source().readCatalog(target.name())));
        replaceLink(sourceStore(), back.turned(true), null);
        return saved;
    }

    private void replaceLink(StateStore store, @Nullable Link expected, @Nullable Link next) throws ClusterException {
        var stored = store.update(registry -> registry.replaceLink(target.name(), expected, next));
        if (!Objects.equals(stored.links().get(target.name()), next)) {
            throw taken();
        }
    }

    /** A frozen process of the former direction can then claim no further write. */
    private void stopFormerDirection(Link link) throws ClusterException {
        for (int shard = 0; shard < target.shards(); shard++) {
            var stored = requireNonNull(readFork(shard));
            if (sourceStore().writePosition(requireNonNull(link.targetUuid()), shard,
                    stored.value().stop(Position.REVERSED), stored) == null) {
                throw taken();
            }
        }
    }

    /** @param expected the link of the target until the end */
    private long rewindShards(@Nullable Link expected, Limits.Work proceed)
            throws ClusterException, InterruptedException {
        var saved = new AtomicLong();
        var positions = new ArrayList<Position>();
        var replaced = new ArrayList<StateStore.@Nullable Stored<Position>>();
        for (int shard = 0; shard < target.shards(); shard++) {
            replaced.add(clusters.store().readPosition(target.uuid(), shard, null));
            // Otherwise a process that wakes up late would take the copies of a finished rewind for unreplicated
            // writes.
            replaceLink(clusters.store(), expected, expected);
            positions.add(open(shard).run(writes -> {
                proceed.run();
                new UnreplicatedStore(clusters.target()).save(writes);
                saved.addAndGet(writes.size());
            }));
        }
        proceed.run();
        for (int shard = 0; source != null && shard < target.shards(); shard++) {
            if (clusters.store()
                    .writePosition(target.uuid(), shard, positions.get(shard), replaced.get(shard)) == null) {
                throw taken();
            }
        }
        if (source == null) {
            // Without positions, the old copy of a deleted index never expires.
            clusters.store().deletePositions(target);
        }
        return saved.get();
    }

    private ClusterException taken() {
        return FailureCode.TAKEN_OVER.exception("another process is working on " + target.name());
    }
}
