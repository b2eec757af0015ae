package io.evenkeel.replication.rewind;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.facts.ReplicatedData.Cause;
import io.evenkeel.core.facts.ReplicatedData.Flaw;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.Limits;
import io.evenkeel.replication.cluster.Parallel;
import io.evenkeel.replication.cluster.Primary;
import io.evenkeel.replication.cluster.StateStore;
import io.evenkeel.replication.cluster.UnreplicatedStore;
import io.evenkeel.replication.definition.IndexDefinition;
import io.evenkeel.replication.rules.Closure;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Link;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.RewindRules;
import io.evenkeel.replication.rules.UnreplicatedWrite;
import io.evenkeel.replication.shard.CopyDamage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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

    /** Whether a copy may have documents that the source lacks. A stop over its definition does not mean that. */
    boolean mayHaveOwnData() throws ClusterException {
        var harmless = Set.of(FailureCode.DEFINITION_CONFLICT, FailureCode.TOO_MANY_REJECTED);
        return (own != null && own.isTurned())
                || readStops().stream().anyMatch(stop -> !harmless.contains(stop.code()));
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

    /**
     * The positions from which replication can continue at once, if the old cluster has nothing that was not copied.
     * This needs no search, so it also works for closed indices.
     */
    Optional<List<Position>> findUnchanged() throws ClusterException {
        if (back == null || source == null) {
            return Optional.empty();
        }
        var inTarget = clusters.target().readStats(target);
        var inSource = clusters.source().readStats(source);
        var positions = new ArrayList<Position>();
        for (int shard = 0; shard < target.shards(); shard++) {
            var fork = readFork(shard);
            if (fork == null || !fork.value().isComplete(inTarget.get(shard))
                    || !fork.value().target().isKeptBy(inSource.get(shard))) {
                return Optional.empty();
            }
            positions.add(fork.value().reversed(source.primaryTerms().get(shard)));
        }
        return Optional.of(positions);
    }

    /** What the old cluster has lost since a planned switch found it fully copied. */
    Optional<Flaw> findFlaw() throws ClusterException, InterruptedException {
        if (source == null) {
            return Optional.empty();
        }
        if (source.isOpen() && !target.isOpen()) {
            return Optional.of(new Flaw(Cause.CLOSED, target.name()));
        }
        var positions = new TreeMap<Integer, Position>();
        for (int shard = 0; shard < target.shards(); shard++) {
            var fork = readFork(shard);
            if (fork == null) {
                return Optional.of(new Flaw(Cause.UNKNOWN, target.name()));
            }
            positions.put(shard, fork.value().reversed(0));
        }
        var stats = clusters.target().readStatsWithClosed(List.of(target)).getOrDefault(target.uuid(), Map.of());
        return CopyDamage.find(target, positions, stats, (shard, now, position) -> CopyDamage.countLost(clusters,
                new Primary(clusters.target(), target, shard, now), position.target()));
    }

    /** The aliases that the old cluster has added, removed or defined differently, and that the rewind undoes. */
    Optional<UnreplicatedWrite> findAliasChange() throws ClusterException {
        if (back == null || source == null) {
            return Optional.empty();
        }
        var added = target.aliases()
                .stream()
                .filter(alias -> !back.aliases().contains(alias) && !source.aliases().contains(alias));
        var removed = back.aliases()
                .stream()
                .filter(alias -> !target.aliases().contains(alias) && source.aliases().contains(alias));
        String changes = Stream
                .of(added.map("added the alias "::concat), removed.map("removed the alias "::concat),
                        findRedefined(source).map("another filter or routing for the alias "::concat))
                .flatMap(part -> part)
                .sorted()
                .collect(Collectors.joining(", and "));
        return Optional
                .of(UnreplicatedWrite.ofIndex(service, target.name(), clusters.clock().instant(),
                        "the old cluster had " + changes + ". The rewind has undone that"))
                .filter(_ -> !changes.isEmpty());
    }

    /** Which cluster has changed them is not known. The write index is left out, because each rollover changes it. */
    private Stream<String> findRedefined(IndexMetadata other) throws ClusterException {
        if (Collections.disjoint(target.aliases(), other.aliases())) {
            return Stream.empty();
        }
        var here = clusters.target()
                .readAliases(List.of(target.name()))
                .getOrDefault(target.name(), MissingNode.getInstance());
        var there = clusters.source()
                .readAliases(List.of(other.name()))
                .getOrDefault(other.name(), MissingNode.getInstance());
        return target.aliases()
                .stream()
                .filter(alias -> here.has(alias) && there.has(alias))
                .filter(alias -> Stream.of("filter", "index_routing", "search_routing")
                        .anyMatch(part -> !here.path(alias).path(part).equals(there.path(alias).path(part))));
    }

    /** Why the two indices have no common history that could be continued. */
    Optional<String> findLoss() throws ClusterException {
        if (isClosed()) {
            // Only an unchanged index gets here, and its histories were checked for that.
            return Optional.empty();
        }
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

    boolean isClosed() {
        return !target.isOpen() || (source != null && !source.isOpen());
    }

    private static Optional<String> describeLoss(Primary shard) {
        return Optional.of(shard.cluster().client().name() + " was restored, or has lost writes");
    }

    /**
     * Returns one task per shard that adds its unreplicated writes to the counter. They change nothing. Call it only if
     * there is no {@linkplain #findLoss loss}.
     */
    List<Limits.Work> countUnreplicated(AtomicLong count, Scans scans, Limits.Work proceed) throws ClusterException {
        return findUnchanged().isPresent() ? List.of() : forEachShard(shard -> {
            var _ = open(shard, scans).run(writes -> {
                proceed.run();
                count.addAndGet(writes.size());
            });
        });
    }

    /** The lane bounds how many shards, and so how many pages, are in memory. */
    private List<Limits.Work> forEachShard(Parallel.Task<Integer> work) {
        return IntStream.range(0, target.shards()).mapToObj(shard -> inLane(() -> work.run(shard))).toList();
    }

    private Limits.Work inLane(Limits.Work work) {
        return () -> clusters.limits().run(Limits.Lane.SYNC, work);
    }

    private ShardRewind open(int shard, Scans scans) throws ClusterException {
        var known = requireNonNull(readFork(shard)).value();
        var inSource = source == null ? null : Primary.read(clusters.source(), source, shard);
        return new ShardRewind(clusters, service, inSource, Primary.read(clusters.target(), target, shard),
                new IndexDefinition(clusters).readFormat(source, target),
                back == null
                        ? ShardRewind.Fork.resuming(known)
                        : ShardRewind.Fork.turning(known, inSource == null ? 0 : inSource.term()),
                scans);
    }

    /**
     * Adds the writes that it saves to the counter. {@link RewindRules} explain the order of the links.
     *
     * @param proceed throws if the rewind must end
     */
    void run(AtomicLong saved, Scans scans, Limits.Work proceed) throws ClusterException, InterruptedException {
        if (back == null) {
            rewindShards(own, saved, scans, proceed);
            replaceLink(clusters.store(), own, requireNonNull(own).turned(false));
            return;
        }
        replaceLink(clusters.store(), own, null);
        replaceLink(sourceStore(), back, back.turned(true));
        stopFormerDirection(back);

        rewindShards(null, saved, scans, proceed);
        reverseClosure();
        replaceLink(clusters.store(), null, back.reversed(clusters.source().readCatalog(target.name())));
        replaceLink(sourceStore(), back.turned(true), null);
    }

    /** An index that was closed while it was the source becomes a copy that opens when its new source is open. */
    private void reverseClosure() throws ClusterException {
        var closure = target.isOpen() ? null : Closure.withSource(target, clusters.clock().instant());
        clusters.store().update(registry -> registry.withClosure(target.name(), closure));
        sourceStore().update(registry -> Optional.ofNullable(registry.closures().get(target.name()))
                .filter(old -> !old.isTemporary())
                .map(old -> registry.withoutClosure(target.name(), old))
                .orElse(registry));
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
    private void rewindShards(@Nullable Link expected, AtomicLong saved, Scans scans, Limits.Work proceed)
            throws ClusterException, InterruptedException {
        var replaced = new ArrayList<StateStore.@Nullable Stored<Position>>();
        for (int shard = 0; shard < target.shards(); shard++) {
            replaced.add(clusters.store().readPosition(target.uuid(), shard, null));
        }
        var positions = new AtomicReferenceArray<Position>(target.shards());
        var unchanged = findUnchanged();
        Parallel.run(forEachShard(shard -> {
            // Otherwise a process that wakes up late would take the copies of a finished rewind for unreplicated
            // writes.
            replaceLink(clusters.store(), expected, expected);
            positions.set(shard, unchanged.isPresent() ? unchanged.get().get(shard) : open(shard, scans).run(writes -> {
                proceed.run();
                new UnreplicatedStore(clusters.target()).save(writes);
                saved.addAndGet(writes.size());
            }));
        }));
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
    }

    private ClusterException taken() {
        return FailureCode.TAKEN_OVER.exception("another process is working on " + target.name());
    }
}
