package io.evenkeel.replication.service;

import io.evenkeel.core.facts.CopiedIndices;
import io.evenkeel.core.facts.ReplicatedData.Cause;
import io.evenkeel.core.facts.ReplicatedData.Flaw;
import io.evenkeel.core.facts.ReplicatedData.Lag;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.service.SourceView.Content;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What is known about one index of the source across polls: the lag of each shard, and the UUIDs that reveal a
 * re-creation or a resync. No I/O. Not thread-safe.
 */
final class TrackedIndex {

    /** When one shard is stopped, the other shards of its index still finish their batches. */
    private static final Duration BATCH_ENDS_WITHIN = Duration.ofSeconds(5);

    private final String name;
    private final Map<Integer, ShardLagTracker> shards = new TreeMap<>();
    /** The initial lags of a shard that has no {@link ShardLagTracker} yet. */
    private List<Lag> known;
    private @Nullable String sourceUuid;
    private @Nullable String copyUuid;
    /** Whether replication refuses the index, and the index had documents when it was last readable. */
    private boolean hasUncopiedDocuments;
    private long uncopiedWrites;
    /** When the positions of this index were first seen stopped; null while it is being copied. */
    private @Nullable Instant stoppedAt;
    private boolean hasSourceLostWrites;

    /** @param name for a backing index, that of its data stream */
    TrackedIndex(String name, List<Lag> known) {
        this.name = name;
        this.known = known;
    }

    List<Lag> lags(String entry, boolean hasAlias) {
        var all = shards.isEmpty() ? known.stream() : shards.values().stream().flatMap(shard -> shard.lags().stream());
        return all.map(lag -> lag.of(entry, name, hasAlias).with(uncopiedWrites, lag.activity())).toList();
    }

    /** Returns the entry of this index in the list that the dashboard shows. */
    CopiedIndices.Index summarize(String entry, TargetCheck.@Nullable Copy copy, @Nullable Cause flaw) {
        Instant completeAsOf = null;
        if (flaw == null || !flaw.voidsLag()) {
            completeAsOf = lags(entry, true).stream()
                    .flatMap(lag -> Stream.of(lag.writesAsOf(), lag.deletesAsOf()))
                    .min(Comparator.naturalOrder())
                    .orElse(null);
        }
        return new CopiedIndices.Index(name, copy == null ? 0 : copy.documents(), uncopiedWrites, completeAsOf, flaw);
    }

    /** Returns whether the source has lost writes while the index was stopped, so that replication could not notice. */
    boolean hasSourceLostWrites() {
        return hasSourceLostWrites;
    }

    /**
     * Applies a poll of the source, and a later check of the copy.
     *
     * @param copy null if the target has no copy of this index
     * @param isKnown whether the source has received no write since the last report of the previous writer
     */
    void update(SourceView.Index index, Instant polledAt, TargetCheck.@Nullable Copy copy, Instant checkedAt,
            boolean isKnown) {
        var metadata = index.metadata();
        if (metadata == null) {
            return;
        }
        noteUuids(index.entry(), metadata, copy);
        if (index.content() != Content.UNKNOWN) {
            hasUncopiedDocuments = index.content() == Content.DOCUMENTS && copyUuid == null;
        }
        var positions = copy == null ? Map.<Integer, Position>of() : copy.positions();
        uncopiedWrites = 0;
        for (int number = 0; number < metadata.shards(); number++) {
            var shard = shards.computeIfAbsent(number, _ -> new ShardLagTracker(known));
            var stats = index.stats().get(number);
            var position = positions.get(number);
            if (stats != null && isComparable(stats, position)) {
                shard.observe(stats.maxSeqNo(), polledAt, isKnown);
                uncopiedWrites += countUncopied(index, stats, position);
            }
            if (position == null) {
                // A shard without a copy lacks nothing as long as the source has no documents.
                long nothing = stats != null && index.content() == Content.EMPTY ? stats.maxSeqNo() : -1;
                shard.reach(index.entry(), nothing, nothing);
            } else {
                shard.reach(index.entry(), position);
            }
            if (stats != null && index.failedReads().contains(number)) {
                shard.noteFailedReads(polledAt);
            }
            shard.notePause(index.paused().contains(number), polledAt);
        }
        if (copy != null && copy.link().isTurned()) {
            shards.values().forEach(ShardLagTracker::forget);
        }
        noteSourceLoss(index, polledAt, positions, checkedAt);
    }

    private static long countUncopied(SourceView.Index index, ShardStats stats, @Nullable Position position) {
        if (position == null) {
            return index.content() == Content.EMPTY ? 0 : stats.maxSeqNo() + 1;
        }
        return Math.max(0, stats.maxSeqNo() - position.source().copiedUpTo());
    }

    private void noteUuids(String entry, IndexMetadata source, TargetCheck.@Nullable Copy copy) {
        String nextCopyUuid = copy == null ? null : copy.link().targetUuid();
        boolean isRecreated = sourceUuid != null && !sourceUuid.equals(source.uuid());
        // A copy without a registry entry does not count as a resync, because it means that the source has deleted the
        // index since this poll.
        boolean isResynced = copy != null && copyUuid != null && !copyUuid.equals(nextCopyUuid);
        if (isRecreated || isResynced) {
            // A re-created index has no document that is older than the index itself. A resync starts from nothing.
            known = isRecreated ? List.of(Lag.completeAsOf(entry, source.createdAt())) : List.of();
            shards.clear();
        }
        sourceUuid = source.uuid();
        copyUuid = nextCopyUuid;
    }

    /**
     * Returns false for the statistics of a source that has lost data. A position that is merely ahead of them proves
     * no loss, because it was read later.
     */
    private static boolean isComparable(ShardStats stats, @Nullable Position position) {
        return position == null || (position.source().history().equals(stats.history())
                && !position.isStoppedBy(FailureCode.SOURCE_LOST_WRITES));
    }

    /** The positions of a stopped index no longer advance, so a poll after the stop can be compared with them. */
    private void noteSourceLoss(SourceView.Index index, Instant polledAt, Map<Integer, Position> positions,
            Instant checkedAt) {
        boolean isStopped = positions.values().stream().anyMatch(position -> position.stopped() != null)
                && positions.values().stream().noneMatch(Position::needsRewind);
        stoppedAt = isStopped ? Objects.requireNonNullElse(stoppedAt, checkedAt) : null;
        hasSourceLostWrites = stoppedAt != null && polledAt.isAfter(stoppedAt.plus(BATCH_ENDS_WITHIN))
                && lacksCopiedWrites(index, positions);
    }

    private static boolean lacksCopiedWrites(SourceView.Index index, Map<Integer, Position> positions) {
        for (var position : positions.entrySet()) {
            var stats = index.stats().get(position.getKey());
            if (stats != null && !position.getValue().source().isKeptBy(stats)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the defect of the copy that its lag does not explain. */
    Optional<Flaw> findFlaw(SourceView.Index index, TargetCheck.@Nullable Copy copy) {
        if (index.content() == Content.EMPTY) {
            return Optional.empty();
        }
        if (hasUncopiedDocuments) {
            return Optional.of(new Flaw(Cause.NOT_COPIED, name));
        }
        if (!hasCaughtUp()) {
            return Optional
                    .of(new Flaw(copy != null && copy.isRewound() ? Cause.NEEDS_REWIND : Cause.INITIAL_SYNC, name));
        }
        if (copy == null) {
            return Optional.empty();
        }
        boolean isSourceOpen = index.metadata() == null || index.metadata().isOpen();
        return copy.isClosed() && isSourceOpen ? Optional.of(new Flaw(Cause.CLOSED, name)) : copy.flaw();
    }

    private boolean hasCaughtUp() {
        return shards.isEmpty()
                ? !known.isEmpty()
                : shards.values().stream().noneMatch(shard -> shard.lags().isEmpty());
    }
}
