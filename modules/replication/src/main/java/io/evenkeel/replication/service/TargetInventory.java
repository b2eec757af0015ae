package io.evenkeel.replication.service;

import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.facts.CopiedIndices;
import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.core.facts.ReplicatedData.Activity;
import io.evenkeel.core.facts.ReplicatedData.Cause;
import io.evenkeel.core.facts.ReplicatedData.Flaw;
import io.evenkeel.core.facts.ReplicatedData.Lag;
import io.evenkeel.core.facts.ReplicatedData.Shortfall;
import io.evenkeel.core.facts.ReplicationReading.Problem;
import io.evenkeel.core.facts.ReplicationReading.State;
import io.evenkeel.elasticsearch.index.BackingIndex;
import io.evenkeel.replication.IndexStatus;
import io.evenkeel.replication.cluster.Pace;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.PendingAlias;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.ReplicationReport;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.replication.seed.SeedProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Determines what the target lacks: the lag of each selected pattern, and defects such as an unfinished initial sync or
 * a damaged copy. It combines the polls of the source ({@link SourceView}) with the checks of the target
 * ({@link TargetCheck}). It only states facts, and {@code core.data} judges them.
 *
 * <p>
 * No I/O. Not thread-safe.
 */
final class TargetInventory {

    private final List<DirectIndex> entries;
    /** The last report of the previous writer. If there is none, it has no data. */
    private final ReplicationReport earlier;
    private final Map<String, TrackedIndex> indices = new HashMap<>();
    /** The lags that each stale alias had when it last pointed to the same indices in both clusters. */
    private Map<String, List<Lag>> staleAliases = Map.of();
    /** Up to when each alias that the source has removed had all deletes in the target. It may return. */
    private Map<String, Instant> removedAliases = Map.of();
    private final Replacements replacements;
    private final SourceNames names;
    private final NameCheck nameCheck;
    /** See {@link ReplicationReport.Memory}. */
    private final Map<String, Flaw> differing;
    private final Set<String> closedInBoth;
    private final Set<String> closedAndComplete = new HashSet<>();
    private final List<Problem> problems = new ArrayList<>();
    private @Nullable SourceView lastPoll;
    private @Nullable Long synced;
    private List<SeedProgress> seeds = List.of();
    private @Nullable Instant progressAt;

    /** @param earlier the last report of the writer that replicated in this direction before */
    TargetInventory(List<DirectIndex> entries, ReplicationReport earlier, Pace pace) {
        this.entries = entries;
        this.earlier = earlier;
        replacements = new Replacements(earlier);
        // After an edit of the entries, a stored name may no longer be replicated.
        names = new SourceNames(earlier.selection().equals(expressions()) ? earlier.memory().names() : Map.of());
        nameCheck = new NameCheck(pace.nextPollWithin());
        differing = new HashMap<>(earlier.memory().differing());
        closedInBoth = new HashSet<>(earlier.memory().closedInBoth());
        progressAt = earlier.data() == null ? null : earlier.data().progressAt();
    }

    /** Returns the indices that are closed in the source, and whose copy was complete at the last update. */
    Set<String> closedAndComplete() {
        return closedAndComplete;
    }

    /** Returns the problems that the last update has found, and that the replicator does not know. */
    List<Problem> problems() {
        return problems;
    }

    Replacements replacements() {
        return replacements;
    }

    /** See {@link NameCheck#suspects}. */
    Set<String> suspects() {
        return nameCheck.suspects();
    }

    /** Returns the report with the selection that its data covers, and with what the next writer needs. */
    ReplicationReport complete(ReplicationReport report, List<PendingAlias> pendingAliases) {
        var memory = new ReplicationReport.Memory(closedInBoth,
                lastPoll == null ? earlier.memory().sourceSeqNos() : lastPoll.seqNos(), differing,
                replacements.settled(), replacements.sharedAliases(), Map.of(), names.counts(), pendingAliases);
        return report.about(lastPoll == null && earlier.data() != null ? earlier.selection() : expressions())
                .with(memory);
    }

    private List<String> expressions() {
        return entries.stream().map(DirectIndex::name).toList();
    }

    /** Counts a snapshot or a restore that has advanced since the last call as progress of the initial sync. */
    void noteSeeds(List<IndexStatus> statuses, Instant now) {
        var next = statuses.stream().map(IndexStatus::seed).filter(Objects::nonNull).toList();
        if (!seeds.isEmpty() && !seeds.containsAll(next)) {
            progressAt = now;
        }
        seeds = next;
    }

    /** Records the result of a comparison. It lasts until the next comparison of that copy, or until a resync. */
    void noteComparison(String copyUuid, Flaw found) {
        differing.compute(copyUuid, (_, _) -> found.missing() > 0 || found.undeleted() != null ? found : null);
    }

    /**
     * Returns what the target lacks, or null if nothing is known.
     *
     * @param source the last poll; null if this writer has not reached the source yet
     * @param copies the state of the copies, read after that poll and not before {@code now}
     */
    @Nullable
    ReplicatedData update(@Nullable SourceView source, Map<String, TargetCheck.Copy> copies, Instant now) {
        differing.keySet()
                .retainAll(copies.values().stream().map(copy -> copy.link().targetUuid()).collect(Collectors.toSet()));
        problems.clear();
        for (var copy : copies.entrySet()) {
            if (copy.getValue().isStoppedBy(FailureCode.SOURCE_LOST_WRITES)) {
                noteSourceLoss(copy.getKey());
            }
        }
        if (source == null) {
            var known = earlier.data();
            return known == null || copies.isEmpty() ? known : withoutSource(known, copies, now);
        }
        var aliases = new Aliases(source, copies);
        // No selected pattern counts as complete beyond the time of this poll, because the target lacks any index that
        // was created later.
        var lags = new ArrayList<>(
                entries.stream().map(entry -> Lag.completeAsOf(entry.pattern().inclusion(), source.at())).toList());
        lags.addAll(trackAliases(aliases, source.at()));
        indices.keySet().retainAll(source.indices().keySet());
        closedAndComplete.clear();
        closedInBoth.clear();
        var replacing = replacements.update(source, copies, this::maxLag);
        boolean isKnown = lastPoll == null && source.seqNos().equals(earlier.memory().sourceSeqNos());
        var flaws = new ArrayList<Flaw>();
        var listed = new ArrayList<CopiedIndices.Index>();
        for (var each : source.indices().entrySet()) {
            String name = each.getKey();
            var index = each.getValue();
            var copy = findCopy(index, copies.get(name));
            boolean hasAlias = aliases.leadTo(name);
            String label = source.rules().label(name);
            var tracked = indices.computeIfAbsent(name, _ -> new TrackedIndex(label, findKnown(index, copy)));
            tracked.update(index, source.at(), copy, now, isKnown);
            lags.addAll(tracked.lags(index.entry(), hasAlias));
            var own = new ArrayList<Flaw>();
            tracked.findFlaw(index, copy).ifPresent(own::add);
            findDiffering(copy).ifPresent(own::add);
            if (replacing.containsKey(name)) {
                own.add(replacing.get(name));
            }
            own.forEach(flaw -> flaws.add(flaw.about(label, hasAlias)));
            listed.add(tracked.summarize(index.entry(), copy, own.isEmpty() ? null : own.getFirst().cause()));
            if (tracked.hasSourceLostWrites()) {
                noteSourceLoss(name);
            }
            noteClosed(name, index, copy);
        }
        lastPoll = source;
        noteProgress(copies.values(), now);
        names.observe(source, copies, this::maxLag);
        return new ReplicatedData(now, ReportLimits.merge(lags.stream()),
                ReportLimits.findWorst(flaws.stream(), this::findEntry), progressAt)
                .withIndices(CopiedIndices.of(listed)
                        .withVersioned(findVersioned(copies))
                        .withAppendOnly(findAppendOnly(source)))
                .withShortfalls(findShortfalls(copies, flaws, now));
    }

    /** Returns the entries that have indices, all of which are data streams or have {@code mode: append}. */
    private static List<String> findAppendOnly(SourceView source) {
        var byEntry = new TreeMap<String, Boolean>();
        for (var index : source.indices().values()) {
            var metadata = index.metadata();
            byEntry.merge(index.entry(), metadata != null && source.rules().selection().appends(metadata),
                    Boolean::logicalAnd);
        }
        return byEntry.entrySet().stream().filter(Map.Entry::getValue).map(Map.Entry::getKey).toList();
    }

    private static List<String> findVersioned(Map<String, TargetCheck.Copy> copies) {
        return copies.entrySet()
                .stream()
                .filter(copy -> copy.getValue().keepsVersions())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Leaves out an index whose flaw already says that it lacks its documents, and why. */
    private List<Shortfall> findShortfalls(Map<String, TargetCheck.Copy> copies, List<Flaw> flaws, Instant now) {
        var explained = flaws.stream().filter(Flaw::lacksTooMuch).map(Flaw::index).collect(Collectors.toSet());
        var expected = names.counts();
        expected.keySet().removeIf(explained::contains);
        return ReportLimits.findWorstShortfalls(
                nameCheck.check(expected, copies, closedInBoth, lastPoll == null ? null : lastPoll.at(), now),
                this::findEntry);
    }

    /** Ignores the copy of an earlier index with the same name. */
    private static TargetCheck.@Nullable Copy findCopy(SourceView.Index index, TargetCheck.@Nullable Copy copy) {
        return copy != null && (index.metadata() == null || copy.link().sourceUuid().equals(index.metadata().uuid()))
                ? copy
                : null;
    }

    private Optional<Flaw> findDiffering(TargetCheck.@Nullable Copy copy) {
        return copy == null ? Optional.empty() : Optional.ofNullable(differing.get(copy.link().targetUuid()));
    }

    private Duration maxLag(String entry) {
        return DirectIndex.maxLagOf(entries, entry);
    }

    /** Returns the pattern that selects the index of a flaw by its name, or an empty string if none does. */
    private String findEntry(Flaw flaw) {
        return findEntry(String.valueOf(flaw.index()));
    }

    private String findEntry(String index) {
        return entries.stream()
                .filter(entry -> entry.covers(index))
                .map(entry -> entry.pattern().inclusion())
                .findFirst()
                .orElse("");
    }

    private void noteSourceLoss(String name) {
        problems.add(new Problem(State.SOURCE_LOST, BackingIndex.streamOrIndex(name), Position.SOURCE_LOSS.message()));
    }

    /**
     * Returns the lags of the stale aliases. Through such an alias, clients find what its old indices had when the
     * alias moved in the source.
     */
    private List<Lag> trackAliases(Aliases aliases, Instant polledAt) {
        var next = new HashMap<String, List<Lag>>();
        for (var alias : aliases.findStale()) {
            var lags = staleAliases.get(alias.alias());
            if (lags == null) {
                var known = new ArrayList<>(findKnown(alias.entry(), true));
                for (String name : alias.inTarget()) {
                    var tracked = indices.get(name);
                    if (tracked != null) {
                        known.addAll(tracked.lags(alias.entry(), true));
                    }
                }
                var deletesAsOf = alias.inSource().containsAll(alias.inTarget())
                        ? polledAt
                        : removedAliases.getOrDefault(alias.alias(), polledAt);
                known.add(new Lag(alias.entry(), null, true, polledAt, deletesAsOf, 0, Activity.NONE));
                lags = ReportLimits.merge(
                        known.stream().map(lag -> lag.of(alias.entry(), alias.alias(), true).with(0, lag.activity())));
            }
            next.put(alias.alias(), lags);
            problems.add(new Problem(State.COPYING, alias.alias(), alias.describe()));
        }
        removedAliases = aliases.findRemoved()
                .stream()
                .collect(Collectors.toMap(alias -> alias, alias -> findDeletesAsOf(alias, polledAt)));
        staleAliases = next;
        return next.values().stream().flatMap(List::stream).toList();
    }

    private Instant findDeletesAsOf(String alias, Instant polledAt) {
        var lags = staleAliases.get(alias);
        if (lags != null) {
            return Collections.min(lags.stream().map(Lag::deletesAsOf).toList());
        }
        return removedAliases.getOrDefault(alias, lastPoll == null ? polledAt : lastPoll.at());
    }

    private void noteClosed(String name, SourceView.Index index, TargetCheck.@Nullable Copy copy) {
        var metadata = index.metadata();
        if (metadata == null || metadata.isOpen() || copy == null) {
            return;
        }
        if (copy.flaw().isEmpty() && hasAllWrites(copy, index, metadata.shards())) {
            closedAndComplete.add(name);
        }
        if (copy.isClosed()) {
            closedInBoth.add(name);
        }
    }

    private static boolean hasAllWrites(TargetCheck.Copy copy, SourceView.Index index, int shards) {
        for (int number = 0; number < shards; number++) {
            var position = copy.positions().get(number);
            var shard = index.stats().get(number);
            if (position == null || shard == null || position.stopped() != null || !position.isComplete(shard)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns what the target lacks while a new writer has not reached the source yet. It keeps the lags of the
     * previous writer's report, and those of its flaws that only a poll of the source could clear.
     */
    private ReplicatedData withoutSource(ReplicatedData known, Map<String, TargetCheck.Copy> copies, Instant now) {
        var flaws = new ArrayList<>(known.flaws()
                .stream()
                .filter(flaw -> flaw.cause().precedesLag() || flaw.cause() == Cause.REPLACEMENT)
                .toList());
        for (var each : copies.entrySet()) {
            String name = each.getKey();
            var copy = each.getValue();
            boolean hasAlias = copy.index() == null || copy.hasAlias();
            String label = BackingIndex.streamOrIndex(name);
            if (copy.isClosed() && !closedInBoth.contains(name)) {
                flaws.add(new Flaw(Cause.CLOSED, name).about(label, hasAlias));
            } else {
                copy.flaw().ifPresent(flaw -> flaws.add(flaw.about(label, hasAlias)));
            }
            findDiffering(copy).ifPresent(flaw -> flaws.add(flaw.about(label, hasAlias)));
        }
        var worst = ReportLimits.findWorst(flaws.stream(), this::findEntry);
        // The earlier list does not show a flaw that has appeared since.
        return new ReplicatedData(now, known.lags(), worst, known.progressAt())
                .withIndices(known.flaws().containsAll(worst) ? dropOutdatedCounts(known.indices(), copies) : null)
                .withShortfalls(findShortfalls(copies, flaws, now));
    }

    /** The previous writer may have copied the writes that it has counted, between its last report and its end. */
    private static @Nullable CopiedIndices dropOutdatedCounts(@Nullable CopiedIndices reported,
            Map<String, TargetCheck.Copy> copies) {
        if (reported == null) {
            return null;
        }
        var documents = new HashMap<String, Long>();
        copies.forEach((name, copy) -> documents.merge(BackingIndex.streamOrIndex(name), copy.documents(), Long::sum));
        var worst = new ArrayList<CopiedIndices.Index>();
        for (var index : reported.worst()) {
            long now = documents.getOrDefault(index.name(), 0L);
            worst.add(now == index.documents()
                    ? index
                    : new CopiedIndices.Index(index.name(), now, 0, index.completeAsOf(), index.flaw()));
        }
        return new CopiedIndices(worst, reported.total(), reported.versioned(), reported.appendOnly());
    }

    /**
     * Returns the initial lags of an index that is not tracked yet. Unless the previous writer has reported on its
     * copy, it may lack documents as old as the index itself. For example, an alias or a wider pattern may have just
     * selected it.
     */
    private List<Lag> findKnown(SourceView.Index index, TargetCheck.@Nullable Copy copy) {
        var known = findKnown(index.entry(), copy != null && copy.hasAlias());
        var metadata = index.metadata();
        if (known.isEmpty() || metadata == null) {
            return known;
        }
        boolean isReported = lastPoll == null && copy != null
                && new Selection(earlier.selection(), Set.of()).findPattern(metadata).isPresent();
        if (isReported) {
            return known;
        }
        var lags = new ArrayList<>(known);
        lags.add(Lag.completeAsOf(index.entry(), metadata.createdAt()));
        return ReportLimits.merge(lags.stream());
    }

    /**
     * Returns what was last known about the indices of an entry: from the last poll, or else from the earlier report.
     *
     * @param hasAlias whether the copy has an alias. It has then caught up, so the indices without one say nothing
     *     about it
     */
    private List<Lag> findKnown(String entry, boolean hasAlias) {
        if (lastPoll != null) {
            return List.of(Lag.completeAsOf(entry, lastPoll.at()));
        }
        var data = earlier.data();
        // If the entries have been edited, the index may have belonged to any of them.
        boolean isEdited = !earlier.selection().equals(expressions());
        Predicate<Flaw> mayBeOwn =
                flaw -> flaw.hasAlias() || (!hasAlias && (isEdited || findEntry(flaw).equals(entry)));
        if (data == null || data.flaws().stream().anyMatch(flaw -> flaw.cause().precedesLag() && mayBeOwn.test(flaw))) {
            return List.of();
        }
        return data.lags()
                .stream()
                .filter(lag -> (isEdited || lag.entry().equals(entry)) && (lag.hasAlias() || !hasAlias))
                .toList();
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
}
