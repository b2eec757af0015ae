package io.evenkeel.replication.service;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.core.facts.ReplicatedData.Cause;
import io.evenkeel.core.facts.ReplicatedData.Flaw;
import io.evenkeel.core.facts.ReplicatedData.Lag;
import io.evenkeel.core.facts.Tolerance;
import io.evenkeel.core.time.Gaps;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.Report;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.replication.service.SourceView.Content;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Determines what the target would lack in a failover: the lag of each selected pattern, and defects such as an
 * unfinished initial sync or a damaged copy. It combines the polls of the source ({@link SourceView}) with the checks
 * of the target ({@link TargetCheck}).
 *
 * <p>
 * Only missing data matters here, not the reason why an index is stopped (decision 0112). No I/O. Not thread-safe.
 */
final class TargetInventory {
    /**
     * How many lags in a report may list their pauses (periods in which the source accepted no writes). This limits the
     * size of the report. Further lags are reported without pauses, which can only overstate them.
     */
    private static final int LAGS_WITH_PAUSES = 20;
    /** An index with one of these flaws may have no lag in the report. */
    private static final Set<Cause> WITHOUT_LAG = EnumSet.of(Cause.INITIAL_SYNC, Cause.NEEDS_REWIND, Cause.NOT_COPIED);

    /**
     * What is known about one index of the source across polls: the lag of each shard, and the UUIDs that reveal a
     * re-creation or a resync.
     */
    private static final class Tracked {
        private final Map<Integer, ShardLagTracker> shards = new TreeMap<>();
        /** The initial lags of a shard that has no {@link ShardLagTracker} yet. */
        private List<Lag> known;
        private @Nullable String sourceUuid;
        private @Nullable String copyUuid;
        /** Whether replication refuses the index, and the index had documents when it was last readable. */
        private boolean hasUncopiedDocuments;

        Tracked(List<Lag> known) {
            this.known = known;
        }

        List<Lag> lags() {
            return shards.isEmpty() ? known : shards.values().stream().flatMap(shard -> shard.lags().stream()).toList();
        }

        boolean hasCaughtUp() {
            return shards.isEmpty()
                    ? !known.isEmpty()
                    : shards.values().stream().noneMatch(shard -> shard.lags().isEmpty());
        }
    }

    private final List<String> entries;
    private final @Nullable ReplicatedData earlier;
    private final Map<String, Tracked> indices = new HashMap<>();
    private final Set<String> closedAndComplete = new HashSet<>();
    private final Set<String> closedInBoth;
    private @Nullable Instant lastPoll;
    private @Nullable Long synced;
    private @Nullable Instant progressAt;

    /**
     * @param entries the patterns of the selection
     * @param report the last report of the writer that replicated in this direction before; null if there is none
     */
    TargetInventory(List<String> entries, @Nullable Report report) {
        this.entries = entries;
        earlier = report == null ? null : report.data();
        closedInBoth = new TreeSet<>(report == null ? Set.of() : report.closedInBoth());
        progressAt = earlier == null ? null : earlier.progressAt();
    }

    /** Returns the indices that are closed in the source, and whose copy was complete at the last update. */
    Set<String> closedAndComplete() {
        return closedAndComplete;
    }

    /** Returns the indices whose source and copy were both closed at the last poll. */
    Set<String> closedInBoth() {
        return closedInBoth;
    }

    /**
     * Returns what the target lacks, or null if nothing is known.
     *
     * @param source the last poll; null if this writer has not reached the source yet
     * @param copies the state of the copies, read after that poll and not before {@code now}
     */
    @Nullable
    ReplicatedData update(@Nullable SourceView source, Map<String, TargetCheck.Copy> copies, Instant now) {
        if (source == null) {
            return earlier == null || copies.isEmpty() ? earlier : withoutSource(earlier, copies, now);
        }
        indices.keySet().retainAll(source.indices().keySet());
        closedAndComplete.clear();
        closedInBoth.clear();
        var flaws = new ArrayList<Flaw>();
        source.indices().forEach((name, index) -> {
            var copy = Optional.ofNullable(copies.get(name))
                    .filter(found -> index.metadata() == null
                            || found.link().sourceUuid().equals(index.metadata().uuid()));
            var tracked = indices.computeIfAbsent(name, _ -> new Tracked(
                    copy.isPresent() && lastPoll == null ? findKnown(index.entry()) : findKnownOfNew(index)));
            track(tracked, index, copy, source.at());
            findFlaw(name, index, copy, tracked).ifPresent(flaws::add);
            noteClosed(name, index, copy);
        });
        lastPoll = source.at();
        noteProgress(copies.values(), now);
        // No selected pattern counts as complete beyond the time of this poll, because the target lacks any index that
        // was created later.
        var lags = Stream.concat(entries.stream().map(entry -> Lag.completeAsOf(entry, source.at())),
                indices.values().stream().flatMap(index -> index.lags().stream()));
        return new ReplicatedData(now, merge(lags), findWorst(flaws.stream()), progressAt);
    }

    private void noteClosed(String name, SourceView.Index index, Optional<TargetCheck.Copy> copy) {
        var metadata = index.metadata();
        if (metadata != null && !metadata.isOpen()) {
            if (isComplete(metadata, index.stats(), copy)) {
                closedAndComplete.add(name);
            }
            copy.filter(TargetInventory::isClosed).ifPresent(_ -> closedInBoth.add(name));
        }
    }

    /**
     * Returns what the target lacks while a new writer has not reached the source yet. It keeps the lags of the
     * previous writer's report, and those of its flaws that only a poll of the source could clear.
     */
    private ReplicatedData withoutSource(ReplicatedData known, Map<String, TargetCheck.Copy> copies, Instant now) {
        var carried = known.flaws().stream().filter(flaw -> WITHOUT_LAG.contains(flaw.cause()));
        var found = copies.entrySet()
                .stream()
                .flatMap(copy -> isClosed(copy.getValue()) && !closedInBoth.contains(copy.getKey())
                        ? Stream.of(new Flaw(Cause.CLOSED, copy.getKey()))
                        : copy.getValue().flaw().stream());
        return new ReplicatedData(now, known.lags(), findWorst(Stream.concat(carried, found)), known.progressAt());
    }

    /**
     * Returns the initial lags of an index that is not tracked yet. If the last poll did not see the index, the target
     * was complete as of that poll, because the service did not have the index.
     */
    private List<Lag> findKnown(String entry) {
        if (lastPoll != null) {
            return List.of(Lag.completeAsOf(entry, lastPoll));
        }
        boolean hasCaughtUp =
                earlier != null && earlier.flaws().stream().noneMatch(flaw -> WITHOUT_LAG.contains(flaw.cause()));
        return hasCaughtUp
                ? requireNonNull(earlier).lags().stream().filter(lag -> lag.entry().equals(entry)).toList()
                : List.of();
    }

    /**
     * Returns the initial lags of a newly selected index. It may have existed for a long time, for example if an alias
     * has just selected it, so it may lack documents as old as the index itself.
     */
    private List<Lag> findKnownOfNew(SourceView.Index index) {
        var known = findKnown(index.entry());
        var created = Stream.ofNullable(index.metadata())
                .filter(_ -> !known.isEmpty())
                .map(metadata -> Lag.completeAsOf(index.entry(), metadata.createdAt()));
        return merge(Stream.concat(known.stream(), created));
    }

    private static void track(Tracked tracked, SourceView.Index index, Optional<TargetCheck.Copy> copy, Instant at) {
        var metadata = index.metadata();
        if (metadata == null) {
            return;
        }
        String copyUuid = copy.map(found -> found.link().targetUuid()).orElse(null);
        boolean isRecreated = tracked.sourceUuid != null && !tracked.sourceUuid.equals(metadata.uuid());
        // A copy without a registry entry does not count as a resync, because it means that the source has deleted the
        // index since this poll.
        boolean isResynced = copy.isPresent() && tracked.copyUuid != null && !tracked.copyUuid.equals(copyUuid);
        if (isRecreated || isResynced) {
            // A re-created index has no document that is older than the index itself. A resync starts from nothing.
            tracked.known = isRecreated ? List.of(Lag.completeAsOf(index.entry(), metadata.createdAt())) : List.of();
            tracked.shards.clear();
        }
        tracked.sourceUuid = metadata.uuid();
        tracked.copyUuid = copyUuid;
        if (index.content() != Content.UNKNOWN) {
            tracked.hasUncopiedDocuments = index.content() == Content.DOCUMENTS && copyUuid == null;
        }
        for (int number = 0; number < metadata.shards(); number++) {
            var clock = tracked.shards.computeIfAbsent(number, _ -> new ShardLagTracker(index.entry(), tracked.known));
            advance(clock, index, index.stats().get(number), copy.isEmpty() ? null : copy.get().positions().get(number),
                    at);
            clock.notePause(index.paused().contains(number), at);
        }
        if (copy.filter(found -> found.link().isTurned()).isPresent()) {
            tracked.shards.values().forEach(ShardLagTracker::forget);
        }
    }

    private static void advance(ShardLagTracker clock, SourceView.Index index, @Nullable ShardStats stats,
            @Nullable Position position, Instant at) {
        // Ignore the statistics of a source that has lost data. A position that is merely ahead of them proves no loss,
        // because it was read later.
        if (stats != null && (position == null || (position.source().history().equals(stats.history())
                && !position.isStoppedBy(FailureCode.SOURCE_LOST_WRITES)))) {
            clock.observe(stats.maxSeqNo(), at);
        }
        if (position == null) {
            // A shard without a copy lacks nothing as long as the source has no documents.
            long nothing = stats != null && index.content() == Content.EMPTY ? stats.maxSeqNo() : -1;
            clock.reach(nothing, nothing);
        } else if (position.needsRewind()) {
            clock.forget();
        } else {
            clock.reach(position.source().writtenUpTo(), position.source().deletedUpTo());
        }
    }

    private static Optional<Flaw> findFlaw(String name, SourceView.Index index, Optional<TargetCheck.Copy> copy,
            Tracked tracked) {
        if (index.content() == Content.EMPTY) {
            return Optional.empty();
        }
        if (tracked.hasUncopiedDocuments) {
            return Optional.of(new Flaw(Cause.NOT_COPIED, Selection.label(name)));
        }
        if (!tracked.hasCaughtUp()) {
            boolean isRewound = copy.filter(found -> found.link().isTurned() || found.positions()
                    .values()
                    .stream()
                    .anyMatch(position -> position.rewoundAt() != null || position.needsRewind())).isPresent();
            return Optional.of(new Flaw(isRewound ? Cause.NEEDS_REWIND : Cause.INITIAL_SYNC, name));
        }
        return copy.filter(TargetInventory::isClosed).isPresent()
                && (index.metadata() == null || index.metadata().isOpen())
                        ? Optional.of(new Flaw(Cause.CLOSED, name))
                        : copy.flatMap(TargetCheck.Copy::flaw);
    }

    private static boolean isClosed(TargetCheck.Copy copy) {
        return copy.index() != null && !copy.index().isOpen();
    }

    private static boolean isComplete(IndexMetadata source, Map<Integer, ShardStats> stats,
            Optional<TargetCheck.Copy> copy) {
        return copy.filter(found -> found.flaw().isEmpty() && IntStream.range(0, source.shards()).allMatch(number -> {
            var position = found.positions().get(number);
            var shard = stats.get(number);
            return position != null && shard != null && position.stopped() == null && position.isComplete(shard);
        })).isPresent();
    }

    /**
     * Sets the time of the last progress to now if a shard in an initial sync or a rewind has advanced since the last
     * update.
     */
    private void noteProgress(Collection<TargetCheck.Copy> copies, Instant now) {
        long next = copies.stream()
                .flatMap(copy -> copy.positions().values().stream())
                .filter(position -> position.source().writtenUpTo() < 0 || position.needsRewind())
                .mapToLong(position -> position.source().copiedUpTo() + 1 - position.outdated().size())
                .sum();
        if (synced != null && next > synced) {
            progressAt = now;
        }
        synced = next;
    }

    /** Merges the lags that have the same pattern and the same pauses, keeping their oldest times. */
    private static List<Lag> merge(Stream<Lag> lags) {
        var byPauses = new LinkedHashMap<List<?>, Lag>();
        lags.forEach(lag -> {
            boolean fits =
                    byPauses.size() < LAGS_WITH_PAUSES || byPauses.containsKey(List.of(lag.entry(), lag.pauses()));
            var pauses = fits ? lag.pauses() : List.<Gaps.Gap>of();
            byPauses.merge(List.of(lag.entry(), pauses),
                    new Lag(lag.entry(), lag.writesAsOf(), lag.deletesAsOf(), pauses),
                    (one, other) -> new Lag(one.entry(), Collections.min(List.of(one.writesAsOf(), other.writesAsOf())),
                            Collections.min(List.of(one.deletesAsOf(), other.deletesAsOf())), pauses));
        });
        return List.copyOf(byPauses.values());
    }

    /**
     * Returns one flaw per cause. It prefers a flaw that blocks a failover, and then the one with the most missing
     * documents.
     */
    static List<Flaw> findWorst(Stream<Flaw> flaws) {
        var worse = Comparator.comparing((Flaw flaw) -> !Tolerance.accepts(flaw.missing(), flaw.documents()))
                .thenComparingLong(Flaw::missing);
        return List.copyOf(
                flaws.collect(Collectors.toMap(Flaw::cause, flaw -> flaw, BinaryOperator.maxBy(worse), TreeMap::new))
                        .values());
    }
}
