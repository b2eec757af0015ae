package io.evenkeel.replication.rewind;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.facts.ReplicatedData.Cause;
import io.evenkeel.core.facts.ReplicatedData.Flaw;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.ConcurrencyLimits;
import io.evenkeel.replication.cluster.Parallel;
import io.evenkeel.replication.cluster.PrimaryShard;
import io.evenkeel.replication.cluster.StateStore;
import io.evenkeel.replication.cluster.UnreplicatedStore;
import io.evenkeel.replication.definition.IndexDefinition;
import io.evenkeel.replication.definition.Tombstones;
import io.evenkeel.replication.rules.Closure;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.FollowedIndex;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.rules.RewindRules;
import io.evenkeel.replication.rules.UnreplicatedWrite;
import io.evenkeel.replication.rules.ViewMark;
import io.evenkeel.replication.shard.CopyDamage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rewinds one index. It saves the unreplicated writes, and stores the positions from which regular replication then
 * undoes them. It changes no document of the index itself, but carries new log lines over to the source. Each step can
 * be repeated after a crash, or by a second process.
 *
 * @param source null if the source has deleted the index
 * @param back the entry in the registry of the source if replication reverses; otherwise null
 * @param own the entry in the registry of the target, if any
 * @param copiedAsOf the source has each write that the target accepted before this time; null if that is not known
 * @param appends see {@link Selection#appends}
 */
record IndexRewind(Clusters clusters, ServiceId service, @Nullable IndexMetadata source, IndexMetadata target,
        @Nullable FollowedIndex back, @Nullable FollowedIndex own, @Nullable Instant copiedAsOf, boolean appends) {

    /** How many writes a rewind saves, and how many log lines it carries over. Thread-safe. */
    record Tally(AtomicLong saved, AtomicLong carried) {

        Tally() {
            this(new AtomicLong(), new AtomicLong());
        }

        long total() {
            return saved.get() + carried.get();
        }
    }

    private StateStore sourceStore() {
        return clusters.source().store();
    }

    private StateStore.@Nullable Stored<Position> readFork(int shard) throws ClusterException {
        return back == null
                ? clusters.store().readPosition(target.uuid(), shard, null)
                : sourceStore().readPosition(requireNonNull(back.targetUuid()), shard, null);
    }

    /** Returns whether a copy in the new direction is stopped and needs an operator. */
    boolean isStopped() throws ClusterException {
        return !readStops().isEmpty() || (own != null && own.isTurned());
    }

    /**
     * Returns whether a copy may have documents that the source lacks. A stop because of its definition or rejected
     * documents does not imply that.
     */
    boolean mayHaveOwnData() throws ClusterException {
        var harmless = Set.of(FailureCode.DEFINITION_CONFLICT, FailureCode.TOO_MANY_REJECTED);
        return (own != null && own.isTurned())
                || readStops().stream().anyMatch(stop -> !harmless.contains(stop.code()));
    }

    /**
     * Returns the message of a stop that only a newer version knows. This version cannot judge whether a rewind would
     * resolve it.
     */
    Optional<String> findUnknownStop() throws ClusterException {
        for (var stop : readStops()) {
            if (stop.code() == FailureCode.UNKNOWN) {
                return Optional.of("a newer version of Evenkeel has stopped it: " + stop.message());
            }
        }
        return Optional.empty();
    }

    private List<Failure> readStops() throws ClusterException {
        var stops = new ArrayList<Failure>();
        for (int shard = 0; shard < target.shards(); shard++) {
            var stored = readFork(shard);
            if (stored != null && stored.value().stopped() != null) {
                stops.add(stored.value().stopped());
            }
        }
        return stops;
    }

    /**
     * Returns the positions from which replication can continue immediately in the new direction, or empty if the
     * target has any write that never reached the source. This needs no search, so it also works for closed indices.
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

    /**
     * Returns whether replication may change a document of the target after the rewind. That is ruled out only if
     * neither index has received a write since they were equal.
     */
    boolean mayChangeDocuments() throws ClusterException {
        var positions = findUnchanged();
        if (source == null || positions.isEmpty()) {
            return true;
        }
        var inSource = clusters.source().readStats(source);
        for (int shard = 0; shard < target.shards(); shard++) {
            if (inSource.get(shard).maxSeqNo() != positions.get().get(shard).source().copiedUpTo()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns any damage to the index in the target, such as lost documents or a close, since a planned switch verified
     * that it was fully copied.
     */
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
                return appends ? Optional.empty() : Optional.of(new Flaw(Cause.UNKNOWN, target.name()));
            }
            positions.put(shard, fork.value().reversed(0));
        }
        var stats = clusters.target().readStatsWithClosed(List.of(target)).getOrDefault(target.uuid(), Map.of());
        // A planned switch does not wait for the last log lines, so their positions prove no number of documents.
        return CopyDamage.find(target, positions, stats,
                (shard, now, position) -> appends
                        ? 0
                        : CopyDamage.countLost(clusters, new PrimaryShard(clusters.target(), target, shard, now),
                                position.target()));
    }

    /**
     * Describes the aliases that the target has added, removed or defined differently. The rewind undoes these changes.
     */
    Optional<UnreplicatedWrite> findAliasChange() throws ClusterException {
        if (back == null || source == null) {
            return Optional.empty();
        }
        var changes = new TreeSet<String>();
        for (String alias : target.aliases()) {
            if (back.mayLackAlias(alias) && !source.aliases().contains(alias)) {
                changes.add("added the alias " + alias);
            }
        }
        for (String alias : source.aliases()) {
            if (back.mayHaveAlias(alias) && !target.aliases().contains(alias)) {
                changes.add("removed the alias " + alias);
            }
        }
        findRedefined(source).forEach(alias -> changes.add("another filter or routing for the alias " + alias));
        if (changes.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(UnreplicatedWrite.ofIndex(service, target.name(), clusters.clock().instant(),
                "the old cluster had " + String.join(", and ", changes) + ". The rewind has undone that"));
    }

    /**
     * Returns the aliases whose filter or routing differs. It is unknown which cluster changed them. The write index is
     * not compared, because every rollover changes it.
     */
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

    /** Returns whether each shard has a position. Otherwise the copy has never been complete. */
    boolean hasBegun() throws ClusterException {
        for (int shard = 0; shard < target.shards(); shard++) {
            if (readFork(shard) == null) {
                return false;
            }
        }
        return true;
    }

    /** Returns why the two indices have no common history from which replication could continue. */
    Optional<String> findLoss() throws ClusterException {
        if (isClosed()) {
            // A closed index gets here only if findUnchanged() has accepted it, which already verifies the histories of
            // its shards.
            return Optional.empty();
        }
        if (back != null && source != null && sourceStore().hasMark(source, ViewMark.Kind.PARTIAL)) {
            return Optional.of("its copy has followed a user who saw only a part of it");
        }
        for (int shard = 0; shard < target.shards(); shard++) {
            var stored = readFork(shard);
            if (stored == null) {
                return Optional.of("its initial sync never started");
            }
            var known = stored.value();
            var inTarget = PrimaryShard.read(clusters.target(), target, shard);
            var inSource = source == null ? null : PrimaryShard.read(clusters.source(), source, shard);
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

    private static Optional<String> describeLoss(PrimaryShard shard) {
        return Optional.of(shard.cluster().client().name() + " was restored, or has lost writes");
    }

    /**
     * Returns one read-only task per shard that counts its unreplicated writes. Call this only if there is no
     * {@linkplain #findLoss loss}.
     */
    List<ConcurrencyLimits.Work> countUnreplicated(Tally count, DeleteScanCache scans, ConcurrencyLimits.Work proceed)
            throws ClusterException {
        if (findUnchanged().isPresent()) {
            return List.of();
        }
        return forEachShard(shard -> {
            var _ = open(shard, scans).run(writes -> {
                proceed.run();
                count.saved().addAndGet(writes.size());
            }, !appends ? null : lines -> {
                count.carried().addAndGet(lines.size());
                return Map.of();
            });
        });
    }

    /**
     * Returns one task per shard. The tasks use the slots of initial syncs, which limits how many pages of documents
     * are in memory at once.
     */
    private List<ConcurrencyLimits.Work> forEachShard(Parallel.Task<Integer> work) {
        return IntStream.range(0, target.shards()).mapToObj(shard -> inLane(() -> work.run(shard))).toList();
    }

    private ConcurrencyLimits.Work inLane(ConcurrencyLimits.Work work) {
        return () -> clusters.limits().run(ConcurrencyLimits.Lane.SYNC, work);
    }

    private ShardRewind open(int shard, DeleteScanCache scans) throws ClusterException {
        var known = requireNonNull(readFork(shard)).value();
        var inSource = source == null ? null : PrimaryShard.read(clusters.source(), source, shard);
        var inTarget = PrimaryShard.read(clusters.target(), target, shard);
        var format = new IndexDefinition(clusters).readFormat(source, target);
        long term = inSource == null ? 0 : inSource.term();
        var fork = back == null ? ShardRewind.Fork.resuming(known) : ShardRewind.Fork.turning(known, term, copiedAsOf);
        return new ShardRewind(clusters, service, inSource, inTarget, format, fork, scans);
    }

    /**
     * Performs the rewind. {@link RewindRules} explains the order in which the registry entries change.
     *
     * @param saved is increased by what is saved and carried over
     * @param proceed throws if the rewind must be aborted
     */
    void run(Tally saved, DeleteScanCache scans, ConcurrencyLimits.Work proceed)
            throws ClusterException, InterruptedException {
        if (back == null) {
            rewindShards(own, saved, scans, proceed);
            replaceLink(clusters.store(), own, requireNonNull(own).turned(false));
            return;
        }
        replaceLink(clusters.store(), own, null);
        replaceLink(sourceStore(), back, back.turned(true));
        stopFormerDirection(back);
        if (source != null) {
            Tombstones.restore(clusters, source, target);
        }

        rewindShards(null, saved, scans, proceed);
        reverseClosure();
        replaceLink(clusters.store(), null, back.reversed(clusters.source().state().readCatalog(target.name())));
        replaceLink(sourceStore(), back.turned(true), null);
    }

    /**
     * Moves the record that replication has closed this index ({@link Closure}) to the registry of the new target. An
     * index that was closed while it was the source becomes a copy that is reopened when its new source is open.
     */
    private void reverseClosure() throws ClusterException {
        var closure = target.isOpen() ? null : Closure.withSource(target, clusters.clock().instant());
        clusters.store().update(registry -> registry.withClosure(target.name(), closure));
        sourceStore().update(this::withoutLastingClosure);
    }

    private Registry withoutLastingClosure(Registry registry) {
        var old = registry.closures().get(target.name());
        if (old == null || old.isTemporary()) {
            return registry;
        }
        return registry.withoutClosure(target.name(), old);
    }

    private void replaceLink(StateStore store, @Nullable FollowedIndex expected, @Nullable FollowedIndex next)
            throws ClusterException {
        var stored = store.update(registry -> registry.replaceLink(target.name(), expected, next));
        if (!Objects.equals(stored.links().get(target.name()), next)) {
            throw taken();
        }
    }

    /**
     * Fences the old direction by stopping its positions. A stalled process that still copies in that direction can
     * then claim no further writes.
     */
    private void stopFormerDirection(FollowedIndex link) throws ClusterException {
        for (int shard = 0; shard < target.shards(); shard++) {
            var stored = requireNonNull(readFork(shard));
            if (sourceStore().writePosition(requireNonNull(link.targetUuid()), shard,
                    stored.value().stop(Position.REVERSED), stored) == null) {
                throw taken();
            }
        }
    }

    /**
     * Saves the unreplicated writes of all shards, and then stores the positions from which replication undoes them. If
     * the source has deleted the index, the positions are deleted instead.
     *
     * @param expected the entry that the registry of the target must have until the shards are done
     */
    private void rewindShards(@Nullable FollowedIndex expected, Tally saved, DeleteScanCache scans,
            ConcurrencyLimits.Work proceed) throws ClusterException, InterruptedException {
        var replaced = new ArrayList<StateStore.@Nullable Stored<Position>>();
        for (int shard = 0; shard < target.shards(); shard++) {
            replaced.add(clusters.store().readPosition(target.uuid(), shard, null));
        }
        var positions = new AtomicReferenceArray<Position>(target.shards());
        var unchanged = findUnchanged();
        Parallel.run(forEachShard(shard -> {
            // Check that the registry entry is unchanged. Otherwise a process that resumes after a stall would mistake
            // documents that were copied after a finished rewind for unreplicated writes.
            replaceLink(clusters.store(), expected, expected);
            positions.set(shard,
                    unchanged.isPresent() ? unchanged.get().get(shard) : saveShard(shard, saved, scans, proceed));
        }));
        proceed.run();

        if (source == null && !appends) {
            // The source has deleted the index, so this copy will be retired. Delete its positions, so that the retired
            // copy never expires. Old logs are meant to expire.
            clusters.store().deletePositions(target);
            return;
        }
        for (int shard = 0; shard < target.shards(); shard++) {
            if (clusters.store()
                    .writePosition(target.uuid(), shard, positions.get(shard), replaced.get(shard)) == null) {
                throw taken();
            }
        }
    }

    /** Saves the unreplicated writes of one shard, and returns the position from which replication undoes them. */
    private Position saveShard(int shard, Tally saved, DeleteScanCache scans, ConcurrencyLimits.Work proceed)
            throws ClusterException, InterruptedException {
        return open(shard, scans).run(writes -> {
            proceed.run();
            new UnreplicatedStore(clusters.target()).save(writes);
            saved.saved().addAndGet(writes.size());
        }, !appends ? null : lines -> {
            proceed.run();
            var left = new ActiveIndex(clusters.source(), requireNonNull(source)).carryOver(lines);
            saved.carried().addAndGet(lines.size() - left.size());
            return left;
        });
    }

    private ClusterException taken() {
        return FailureCode.TAKEN_OVER.exception("another process is working on " + target.name());
    }
}
