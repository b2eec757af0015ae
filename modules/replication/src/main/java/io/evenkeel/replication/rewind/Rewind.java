package io.evenkeel.replication.rewind;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.core.facts.ReplicatedData.Cause;
import io.evenkeel.core.facts.ReplicatedData.Flaw;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.text.Counts;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.elasticsearch.index.BackingIndex;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.replication.cluster.CatalogReader;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.ConcurrencyLimits;
import io.evenkeel.replication.cluster.Parallel;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.cluster.UnreplicatedStore;
import io.evenkeel.replication.definition.CopyCreator;
import io.evenkeel.replication.definition.RefusalCheck;
import io.evenkeel.replication.definition.TemporaryTemplates;
import io.evenkeel.replication.definition.ViewCheck;
import io.evenkeel.replication.lifecycle.LifecycleSwitch;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.FollowedIndex;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.ReplicationReport;
import io.evenkeel.replication.rules.RetentionRules;
import io.evenkeel.replication.rules.RewindRules;
import io.evenkeel.replication.rules.RewindStep;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.replication.rules.UnreplicatedWrite;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Prepares a cluster that has accepted writes to follow the other cluster, much like {@code pg_rewind}. The protocol is
 * described in docs/understand/replication.md.
 *
 * <p>
 * A rewind saves the writes that only the target has, and stores new positions. Regular replication then undoes those
 * writes, and copies what the source has written since. An index that has no common history with the source is retired
 * and resynced instead.
 *
 * <p>
 * Call {@link #plan} first, and then {@link #run}. An instance is not reusable, and only one thread may call it. It
 * processes the shards in parallel.
 */
public final class Rewind {

    /**
     * The planned rewind of one index.
     *
     * @param confirmationReason why an operator must confirm this rewind; null if it can run automatically
     */
    private record Planned(IndexRewind rewind, @Nullable String confirmationReason, IndexRewind.Tally unreplicated) {}

    private final Clusters clusters;
    private final ServiceId service;
    private final RewindRules rules;
    private final Consumer<String> events;

    private final List<RewindPlan.Entry> entries = new ArrayList<>();
    private final List<String> resyncs = new ArrayList<>();
    /** The index-level changes that the rewind undoes, by a key that stays the same if the rewind is repeated. */
    private final Map<String, UnreplicatedWrite> changes = new HashMap<>();
    /** The indices to retire that were never copied, each with the reason for retiring it. */
    private final Map<HiddenIndex, String> uncopied = new LinkedHashMap<>();
    private final List<Planned> rewinds = new ArrayList<>();
    private final List<LogDrain> drains = new ArrayList<>();

    /** The log indices to retire, because they have expired in the source or are drained. */
    private final List<IndexMetadata> leftovers = new ArrayList<>();
    private final DeleteScanCache scans = new DeleteScanCache();
    private Progress progress = Progress.NONE;
    /** The source has each write that the target accepted before this time. Null if unknown, and before the plan. */
    private @Nullable Instant copiedAsOf;

    /**
     * Reads the indices and the registries of both clusters.
     *
     * @param events receives a message for each change to the target
     */
    public Rewind(Clusters clusters, ServiceId service, Selection selection, Consumer<String> events)
            throws ClusterException {
        this.clusters = clusters;
        this.service = service;
        this.events = events;
        var back = clusters.source().store().readRegistry();
        rules = new RewindRules(new CatalogReader(clusters, selection, back.links().keySet()).read(), back);
    }

    /** Returns whether replication must reverse, in which case nothing may be copied before this rewind has run. */
    public boolean isTurning() {
        return rules.isTurning();
    }

    /**
     * Switches the lifecycle policies off in the target, if replication must reverse. Returns a message for each index
     * whose policy stays on.
     */
    public List<String> switchPoliciesOff() throws ClusterException {
        if (!isTurning()) {
            return List.of();
        }
        var selection = rules.forward().selection();
        var indices = rules.forward()
                .target()
                .indices()
                .values()
                .stream()
                .filter(index -> selection.findPattern(index).isPresent() && selection.findRefusal(index).isEmpty());
        return new LifecycleSwitch(clusters.target(), events).switchOff(indices.toList());
    }

    /** Returns the UUIDs of the two cluster states on which this rewind is based. */
    public List<String> clusterStates() {
        return List.of(rules.forward().source().stateUuid(), rules.forward().target().stateUuid());
    }

    /**
     * Returns how many sequence numbers each selected index of the target has used, by index UUID. A change between two
     * calls shows that the target still receives writes.
     */
    public Map<String, Long> readWrites() throws ClusterException {
        var target = rules.forward().target().indices();
        var indices = new ArrayList<IndexMetadata>();
        for (String name : decide().keySet()) {
            var index = target.get(name);
            if (index != null && index.isOpen()) {
                indices.add(index);
            }
        }
        var stats = clusters.target().readStats(indices);
        if (indices.stream().anyMatch(index -> stats.getOrDefault(index.uuid(), Map.of()).size() < index.shards())) {
            throw FailureCode.TRANSIENT
                    .exception("a shard has no active primary in " + clusters.target().client().name());
        }
        return stats.entrySet()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey,
                        index -> ShardStats.countWrites(index.getValue().values())));
    }

    /**
     * Returns whether the target has the same indices, aliases and sequence numbers as when it was last fully copied.
     */
    public boolean isUnchanged() throws ClusterException {
        for (var each : decide().entrySet()) {
            var turn = findTurn(each.getKey(), each.getValue());
            boolean isUnchanged = turn.isEmpty()
                    ? each.getValue() instanceof RewindStep.Forget || isEmptyGeneration(each.getValue())
                    : turn.get().findAliasChange().isEmpty() && turn.get().findUnchanged().isPresent();
            if (!isUnchanged) {
                return false;
            }
        }
        return true;
    }

    private boolean isEmptyGeneration(RewindStep step) throws ClusterException {
        return step instanceof RewindStep.Drain(var target, _) && target.isBacking()
                && clusters.target().count(target.name()) == 0;
    }

    /**
     * Returns any damage to the indices of the target, such as lost documents or a deleted index, since a planned
     * switch verified that they were fully copied. Read-only.
     */
    public List<Flaw> findFlaws() throws ClusterException, InterruptedException {
        var flaws = new ArrayList<Flaw>();
        for (var each : rules.decide().entrySet()) {
            var turn = findTurn(each.getKey(), each.getValue());
            if (turn.isPresent()) {
                turn.get().findFlaw().ifPresent(flaws::add);
            } else if (each.getValue() instanceof RewindStep.Resync resync && rules.findBack(each.getKey()) != null
                    && rules.forward().source().indices().containsKey(each.getKey())) {
                flaws.add(new Flaw(resync.target() == null ? Cause.DELETED : Cause.HISTORY_CHANGED, each.getKey()));
            }
        }
        return flaws;
    }

    private Optional<IndexRewind> findTurn(String name, RewindStep step) {
        if (!(step instanceof RewindStep.Turn(var back, var source, var target))) {
            return Optional.empty();
        }
        var own = rules.forward().registry().links().get(name);
        return Optional.of(new IndexRewind(clusters, service, source, target, back, own, copiedAsOf, appends(target)));
    }

    private boolean appends(IndexMetadata index) {
        return rules.forward().selection().appends(index);
    }

    /**
     * Computes what the rewind would change, without changing anything. For each shard that may have unreplicated
     * deletes, it reads all ids.
     *
     * @param resync the indices to resync even if they could be rewound
     * @param listener receives the progress of the plan, and later the progress of {@link #run}
     * @param proceed runs after each page of documents, and throws if the rewind must be aborted
     */
    public RewindPlan plan(Collection<String> resync, Progress listener, ConcurrencyLimits.Work proceed)
            throws ClusterException, InterruptedException {
        progress = listener;
        var last = rules.isTurning() ? clusters.source().store().readReport(service) : null;
        copiedAsOf = last == null ? null : last.findCompleteAsOf(rules.forward().selection());
        var steps = decide();
        var lost = findStreamsToResync(steps);
        int done = 0;
        for (var each : steps.entrySet()) {
            progress.report("comparing indices", done++, steps.size());
            String name = each.getKey();
            String label = rules.forward().label(name);
            String reason = resync.contains(label) ? "--resync names it" : lost.get(label);
            plan(name,
                    reason == null
                            ? each.getValue()
                            : new RewindStep.Resync(rules.forward().target().indices().get(name), reason, false),
                    proceed);
        }
        progress.report("comparing indices", done, steps.size());
        countUnreplicated(oneAtATime(proceed));
        return RewindPlan.of(entries);
    }

    /** Returns why each data stream needs a resync. No generation can be created again without all the others. */
    private Map<String, String> findStreamsToResync(Map<String, RewindStep> steps) throws ClusterException {
        var reasons = new HashMap<String, String>();
        for (var each : steps.entrySet()) {
            String name = each.getKey();
            if (!BackingIndex.isName(name)) {
                continue;
            }
            var rewind = each.getValue() instanceof RewindStep.Resume resume
                    ? Optional.of(resume(resume))
                    : findTurn(name, each.getValue());
            var reason = Optional.<String>empty();
            if (each.getValue() instanceof RewindStep.Resync resync
                    && rules.forward().source().indices().containsKey(name)) {
                reason = Optional.of(resync.reason());
            } else if (rewind.isPresent() && rewind.get().hasBegun()) {
                reason = rewind.get().findLoss();
            }
            reason.ifPresent(text -> reasons.put(BackingIndex.streamOrIndex(name), name + ": " + text));
        }
        return reasons;
    }

    private IndexRewind resume(RewindStep.Resume step) {
        return new IndexRewind(clusters, service, step.source(), step.target(), null, step.link(), null,
                appends(step.target()));
    }

    /**
     * Plans a clone of each index that the {@link #plan} changes, for a rewind that an operator confirms. Read-only.
     *
     * @param isSkipped whether the operator accepts the rewind of the index with this name without a clone
     */
    public RewindClones planClones(Predicate<String> isSkipped) throws ClusterException {
        var clones = new RewindClones(clusters);
        for (var planned : rewinds) {
            var rewind = planned.rewind();
            if (rewind.source() == null) {
                clones.addRetired(rewind.target(), rewind.back());
            } else if (rewind.mayChangeDocuments()) {
                clones.add(rewind.target(), isSkipped.test(rewind.target().name()));
            }
        }
        for (var index : leftovers) {
            clones.addRetired(index, null);
        }
        for (String name : resyncs) {
            var index = rules.forward().target().indices().get(name);
            if (index != null) {
                clones.addRetired(index, null);
            }
        }
        return clones;
    }

    private void countUnreplicated(ConcurrencyLimits.Work proceed) throws ClusterException, InterruptedException {
        var tasks = new ArrayList<ConcurrencyLimits.Work>();
        var scanned = new ArrayList<IndexMetadata>();
        for (var planned : rewinds) {
            if (tasks.addAll(planned.rewind().countUnreplicated(planned.unreplicated(), scans, proceed))) {
                scanned.add(planned.rewind().target());
            }
        }
        scans.reportTo(progress,
                clusters.target()
                        .readStats(scanned)
                        .values()
                        .stream()
                        .flatMap(shards -> shards.values().stream())
                        .mapToLong(ShardStats::documents)
                        .sum());
        Parallel.run(tasks);
        scans.reportTo(Progress.NONE, 0);
        rewinds.forEach(planned -> entries.add(new RewindPlan.Entry(planned.rewind().target().label(),
                RewindPlan.Action.REWIND, planned.unreplicated().saved().get(), planned.confirmationReason(),
                planned.confirmationReason() != null, planned.unreplicated().carried().get())));
    }

    /**
     * Wraps the abort check so that the threads of the shards call it one at a time. It uses the same lock as the
     * progress reports, so the caller needs no synchronization.
     */
    private ConcurrencyLimits.Work oneAtATime(ConcurrencyLimits.Work proceed) {
        return () -> {
            synchronized (scans) {
                proceed.run();
            }
        };
    }

    /**
     * Returns the rewind step for each index, by index name.
     *
     * @throws ClusterException if an index that a step must read is closed
     */
    private SortedMap<String, RewindStep> decide() throws ClusterException {
        var steps = rules.decide();
        for (var step : steps.entrySet()) {
            for (var catalog : List.of(rules.forward().source(), rules.forward().target())) {
                var index = catalog.indices().get(step.getKey());
                if (index != null && !index.isOpen() && needsSearch(step.getKey(), step.getValue())) {
                    var cluster = catalog.equals(rules.forward().source()) ? clusters.source() : clusters.target();
                    throw FailureCode.REWIND_IMPOSSIBLE.exception(
                            index.name() + " is closed in " + cluster.client().name() + ". Open it, or delete it");
                }
            }
        }
        return steps;
    }

    private boolean needsSearch(String name, RewindStep step) throws ClusterException {
        var turn = findTurn(name, step);
        return turn.isPresent() ? turn.get().findUnchanged().isEmpty() : !(step instanceof RewindStep.Forget);
    }

    private void plan(String name, RewindStep step, ConcurrencyLimits.Work proceed)
            throws ClusterException, InterruptedException {
        switch (step) {
            case RewindStep.Turn(_, var source, var target) -> {
                var rewind = findTurn(name, step).orElseThrow();
                if (appends(target) && !rewind.hasBegun()) {
                    add(new RewindStep.Drain(target, true), proceed);
                } else {
                    add(rewind,
                            source != null || appends(target) || hasSuccessor(target)
                                    ? null
                                    : "the active cluster has deleted it, and has no complete successor");
                }
            }
            case RewindStep.Resume resume -> {
                var rewind = resume(resume);
                if (rewind.isStopped()) {
                    add(rewind, resume.link().isTurned() ? null : "another program has written to the copy");
                }
            }
            case RewindStep.Resync resync -> add(name, resync);
            case RewindStep.Drain drain -> add(drain, proceed);
            case RewindStep.Forget _ -> {
            }
        }
    }

    private void add(RewindStep.Drain step, ConcurrencyLimits.Work proceed)
            throws ClusterException, InterruptedException {
        var old = step.target();
        if (isEmptyGeneration(step) || !isCopyable(clusters.target(), old)) {
            return;
        }
        String reason = step.isExpected() ? null : "another program has written to the copy";
        var tally = new IndexRewind.Tally();
        var home = LogHome.find(clusters.source(), rules.forward().source(), old);
        if (home.isPresent()) {
            drains.add(new LogDrain(clusters, service, old, home.get(), copiedAsOf));
            drains.getLast().count(tally, proceed);
        } else {
            changes.putAll(new HiddenIndex(clusters, service, old, clusters.target().count(old.name()), null, null)
                    .describe("it was never copied, and the active cluster may have expired it"));
        }
        if (home.isEmpty() || !old.isBacking()) {
            leftovers.add(old);
        }
        entries.add(new RewindPlan.Entry(old.label(), RewindPlan.Action.DRAIN, tally.saved().get(), reason,
                reason != null, tally.carried().get()));
    }

    /** Returns whether the source has rebuilt this index, under the same name or under one of its aliases. */
    private boolean hasSuccessor(IndexMetadata old) throws ClusterException {
        for (var index : rules.forward().source().indices().values()) {
            if (index.isOpen() && index.names().anyMatch(name -> old.names().anyMatch(name::equals)) && RetentionRules
                    .isComplete(clusters.source().count(index.name()), clusters.target().count(old.name()))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Adds the rewind of one index to the plan, or a resync if source and target have no common history.
     *
     * @param confirmationReason why an operator must confirm this rewind; null if it can run automatically
     */
    private void add(IndexRewind rewind, @Nullable String confirmationReason) throws ClusterException {
        String name = rewind.target().name();
        var source = rewind.source();
        if (source != null && source.isOpen()) {
            new ViewCheck(clusters).requireWhole(source);
        }
        var loss = rewind.findLoss();
        if (loss.isPresent()) {
            add(name, new RewindStep.Resync(rewind.target(), loss.get(), false));
        } else {
            rewind.findAliasChange()
                    .ifPresent(change -> changes.put(
                            rewind.target().uuid() + "-aliases-" + requireNonNull(change.note()).hashCode(), change));
            rewinds.add(
                    new Planned(rewind, rewind.findUnknownStop().orElse(confirmationReason), new IndexRewind.Tally()));
        }
    }

    private void add(String name, RewindStep.Resync resync) throws ClusterException {
        var source = rules.forward().source().indices().get(name);
        if ((source == null || new RefusalCheck(clusters).findForNewCopy(source).isEmpty())
                && isCopyable(clusters.target(), source == null ? resync.target() : null)) {
            long documents = resync.target() == null ? 0 : clusters.target().count(name);
            resyncs.add(name);
            listResync(name, resync, source, documents);
            entries.add(new RewindPlan.Entry(rules.forward().label(name), RewindPlan.Action.RESYNC, documents,
                    resync.reason(), !resync.isExpected() && documents > 0));
        }
    }

    /**
     * Prepares the unreplicated-write entries that describe what a resync hides or undoes, so that an operator can
     * review them later.
     */
    private void listResync(String name, RewindStep.Resync resync, @Nullable IndexMetadata source, long documents)
            throws ClusterException {
        var own = rules.forward().registry().links().get(name);
        var back = rules.findBack(name);
        var target = resync.target();
        if (target == null) {
            // Without a registry entry, the target has never had the index.
            var link = back == null ? own : back;
            if (source != null && link != null && link.targetUuid() != null) {
                changes.put(link.sourceUuid() + "-deleted", UnreplicatedWrite.ofIndex(service, name,
                        clusters.clock().instant(),
                        "the old cluster had deleted or lost this index. The rewind copies it again from the active one"));
            }
        } else if (documents > 0 && !isMereCopy(source, target, own)) {
            var hidden = new HiddenIndex(clusters, service, target, documents, source, own == null ? copiedAsOf : null);
            if (own == null && (back == null || back.targetUuid() == null)) {
                uncopied.put(hidden, resync.reason());
            } else {
                changes.putAll(hidden.describe(resync.reason()));
            }
        }
    }

    /** Returns whether the index contains only documents that were copied from the source. */
    private boolean isMereCopy(@Nullable IndexMetadata source, IndexMetadata target, @Nullable FollowedIndex own)
            throws ClusterException {
        return source != null && own != null && source.uuid().equals(own.sourceUuid())
                && target.uuid().equals(own.targetUuid())
                && !new IndexRewind(clusters, service, source, target, null, own, null, false).mayHaveOwnData();
    }

    /** Returns false for an index that replication refuses. A rewind leaves such an index unchanged. */
    private static boolean isCopyable(ReplicatedCluster cluster, @Nullable IndexMetadata index)
            throws ClusterException {
        return index == null || cluster.state().readDefinition(index).findRefusal().isEmpty();
    }

    /**
     * Executes the {@link #plan}. Resyncs come first, because they are recognized as part of a reversal only while the
     * registry entries of the old direction exist.
     *
     * @param report replaces the last report in the target, which may no longer be true. It is usually {@link #saving}
     * @param proceed throws if the rewind must be aborted
     */
    public void run(ReplicationReport report, ConcurrencyLimits.Work proceed)
            throws ClusterException, InterruptedException {
        clusters.store().writeReport(service, report.about(rules.forward().selection().expressions()));
        prepareLogs();
        var quietChecks = new HashMap<IndexMetadata, ConcurrencyLimits.Work>();
        for (var drain : drains) {
            long writes = drain.countWrites();
            quietChecks.put(drain.old(), () -> drain.requireQuiet(writes));
            var tally = new IndexRewind.Tally();
            drain.run(tally, proceed);
            events.accept(describe(drain.old(), tally));
        }
        for (var each : uncopied.entrySet()) {
            if (!each.getKey().saveDocuments(proceed)) {
                changes.putAll(each.getKey().describe(each.getValue()));
            }
        }
        new UnreplicatedStore(clusters.target()).save(changes);
        // Remove temporary templates, because a writer may have died while it was creating a copy in the cluster that
        // is now active.
        new TemporaryTemplates(clusters.source()).removeLeftovers(rules.forward().selection()::includes,
                clusters.clock().instant());
        for (var index : leftovers) {
            proceed.run();
            // A line that has arrived since the drain would only be in the hidden copy.
            quietChecks.getOrDefault(index, () -> {}).run();
            new CopyCreator(clusters, events).retire(index.name(), rules.forward());
        }
        // After a crash, the rewind resumes only if some index still has a registry entry for the old direction. So
        // resync the indices with such an entry last.
        resyncs.sort(Comparator.comparing(name -> rules.findBack(name) != null));
        var resynced = new HashSet<String>();
        for (String name : resyncs) {
            proceed.run();
            var creator = new CopyCreator(clusters, events);
            if (!BackingIndex.isName(name) || resynced.add(BackingIndex.streamOrIndex(name))) {
                creator.resync(name, rules.forward());
            }
            forgetBack(name);
        }
        saveUnreplicated(proceed);
        for (String name : rules.decide().keySet()) {
            forgetBack(name);
        }
    }

    /**
     * Switches the policies off, and removes the write blocks that they have set on logs which are about to change. A
     * user who may not change policies can still rewind, and the writer alerts about them.
     */
    private void prepareLogs() throws ClusterException {
        try {
            switchPoliciesOff().forEach(events);
        } catch (ClusterException failed) {
            if (failed.kind() != ClusterException.Kind.REFUSED) {
                throw failed;
            }
            events.accept("failed to switch the lifecycle policies off: " + failed.getMessage());
        }
        var changing = new ArrayList<>(drains.stream().map(LogDrain::old).filter(IndexMetadata::isBacking).toList());
        for (var planned : rewinds) {
            var rewind = planned.rewind();
            if (rewind.appends() && rewind.source() != null && !rewind.isClosed() && rewind.mayChangeDocuments()) {
                changing.add(rewind.target());
            }
        }
        for (var index : changing) {
            if ("true".equals(clusters.target().state().readDefinition(index).value("blocks.write"))) {
                clusters.target()
                        .client()
                        .send("PUT", ReplicatedCluster.path(index.name()) + "/_settings",
                                "{\"index.blocks.write\": null}")
                        .orThrow();
                events.accept(index.name() + ": removed its write block, because it must follow the active cluster");
            }
        }
    }

    private void saveUnreplicated(ConcurrencyLimits.Work proceed) throws ClusterException, InterruptedException {
        long total = rewinds.stream().mapToLong(planned -> planned.unreplicated().total()).sum();
        long before = 0;
        for (var planned : rewinds) {
            proceed.run();
            var tally = new IndexRewind.Tally();
            long done = before;
            planned.rewind().run(tally, scans, oneAtATime(() -> {
                proceed.run();
                if (total > 0) {
                    progress.report("saving writes", Math.min(done + tally.total(), total), total);
                }
            }));
            before += tally.total();
            events.accept(describe(planned.rewind().target(), tally));
        }
    }

    private static String describe(IndexMetadata index, IndexRewind.Tally tally) {
        long carried = tally.carried().get();
        return index.name() + ": saved " + Counts.exact(tally.saved().get(), "unreplicated write")
                + (carried == 0 ? "" : ", and carried " + Counts.exact(carried, "log line") + " over");
    }

    /**
     * Returns the report for a target whose unreplicated writes are being saved. That cluster cannot take over until
     * they are undone.
     */
    public static ReplicationReport saving(Instant now) {
        return ReplicationReport
                .waiting(now, ReplicationReading.State.REWINDING, "the unreplicated writes are being saved")
                .with(ReplicatedData.unusable(Cause.NEEDS_REWIND, now));
    }

    private void forgetBack(String name) throws ClusterException {
        var link = rules.findBack(name);
        if (link != null) {
            clusters.source().store().update(registry -> registry.replaceLink(name, link, null));
        }
    }
}
