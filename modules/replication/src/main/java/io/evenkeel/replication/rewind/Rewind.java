package io.evenkeel.replication.rewind;

import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.text.Counts;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.replication.cluster.CatalogReader;
import io.evenkeel.replication.cluster.Cluster;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.Limits;
import io.evenkeel.replication.cluster.StateStore;
import io.evenkeel.replication.cluster.UnreplicatedStore;
import io.evenkeel.replication.definition.Creation;
import io.evenkeel.replication.definition.TemporaryTemplates;
import io.evenkeel.replication.rules.Expiry;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Report;
import io.evenkeel.replication.rules.RewindRules;
import io.evenkeel.replication.rules.RewindStep;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.replication.rules.UnreplicatedWrite;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Prepares a cluster that has taken writes to follow the other one, as {@code pg_rewind} does. It saves what only the
 * target has. The replication then undoes that, and copies what the source has written since. Decision 0098 has the
 * design. For one thread and one use.
 */
public final class Rewind {

    private final Clusters clusters;
    private final ServiceId service;
    private final RewindRules rules;
    private final Consumer<String> events;

    private final List<RewindPlan.Entry> entries = new ArrayList<>();
    private final List<String> refills = new ArrayList<>();
    /** The indices that it may hide without a person, who must hear of them. By their UUIDs. */
    private final Map<String, UnreplicatedWrite> hidden = new HashMap<>();
    private final List<IndexRewind> rewinds = new ArrayList<>();

    /**
     * Reads the indices and the links of both clusters.
     *
     * @param events gets a sentence for each change of the target
     */
    public Rewind(Clusters clusters, ServiceId service, Selection selection, Consumer<String> events)
            throws ClusterException {
        this.clusters = clusters;
        this.service = service;
        this.events = events;
        var back = new StateStore(clusters.source().client()).readRegistry();
        rules = new RewindRules(new CatalogReader(clusters, selection, back.links().keySet()).read(), back);
    }

    /** Whether nothing may be copied before this rewind. */
    public boolean isTurning() {
        return rules.isTurning();
    }

    /** By the UUID of each selected index of the target, how many sequence numbers it has used. */
    public Map<String, Long> readWrites() throws ClusterException {
        var target = rules.forward().target().indices();
        var indices = decide().keySet()
                .stream()
                .flatMap(name -> Stream.ofNullable(target.get(name)))
                .filter(IndexMetadata::isOpen)
                .toList();
        var stats = clusters.target().readStats(indices);
        if (indices.stream().anyMatch(index -> stats.getOrDefault(index.uuid(), Map.of()).size() < index.shards())) {
            throw FailureCode.TRANSIENT
                    .exception("a shard has no active primary in " + clusters.target().client().name());
        }
        return stats.entrySet()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey,
                        index -> index.getValue().values().stream().mapToLong(shard -> shard.maxSeqNo() + 1).sum()));
    }

    /**
     * Changes nothing. If the target has unreplicated deletes, it reads all ids of their shards.
     *
     * @param refill the indices to fill again even if they could be rewound
     */
    public RewindPlan plan(Collection<String> refill, Progress progress) throws ClusterException, InterruptedException {
        var steps = decide();
        int done = 0;
        for (var each : steps.entrySet()) {
            progress.report("comparing indices", done++, steps.size());
            String name = each.getKey();
            plan(name,
                    refill.contains(name)
                            ? new RewindStep.Refill(rules.forward().target().indices().get(name), "--refill names it",
                                    false)
                            : each.getValue());
        }
        progress.report("comparing indices", done, steps.size());
        return new RewindPlan(List.copyOf(entries));
    }

    /** @throws ClusterException if an index that a step must read is closed */
    private SortedMap<String, RewindStep> decide() throws ClusterException {
        var steps = rules.decide();
        for (var step : steps.entrySet()) {
            for (var catalog : List.of(rules.forward().source(), rules.forward().target())) {
                var index = catalog.indices().get(step.getKey());
                if (index != null && !index.isOpen() && !(step.getValue() instanceof RewindStep.Forget)) {
                    var cluster = catalog.equals(rules.forward().source()) ? clusters.source() : clusters.target();
                    throw FailureCode.REWIND_IMPOSSIBLE.exception(
                            index.name() + " is closed in " + cluster.client().name() + ". Open it, or delete it");
                }
            }
        }
        return steps;
    }

    private void plan(String name, RewindStep step) throws ClusterException, InterruptedException {
        switch (step) {
            case RewindStep.Turn(var back, var source, var target) -> add(
                    new IndexRewind(clusters, service, source, target, back,
                            rules.forward().registry().links().get(name)),
                    source != null || hasSuccessor(target)
                            ? null
                            : "the active cluster has deleted it, and has no complete successor");
            case RewindStep.Resume(var link, var source, var target) -> {
                var rewind = new IndexRewind(clusters, service, source, target, null, link);
                if (rewind.isStopped()) {
                    add(rewind, link.isTurned() ? null : "another program has written to the copy");
                }
            }
            case RewindStep.Refill refill -> add(name, refill);
            case RewindStep.Forget _ -> {
            }
        }
    }

    /** Whether the source has rebuilt it, under its name or one of its aliases. */
    private boolean hasSuccessor(IndexMetadata old) throws ClusterException {
        for (var index : rules.forward().source().indices().values()) {
            if (index.isOpen() && index.names().anyMatch(name -> old.names().anyMatch(name::equals))
                    && Expiry.isComplete(clusters.source().count(index.name()), clusters.target().count(old.name()))) {
                return true;
            }
        }
        return false;
    }

    /** @param doubt why a person must confirm it */
    private void add(IndexRewind rewind, @Nullable String doubt) throws ClusterException, InterruptedException {
        String name = rewind.target().name();
        var loss = rewind.findLoss();
        if (loss.isPresent()) {
            add(name, new RewindStep.Refill(rewind.target(), loss.get(), false));
        } else {
            rewinds.add(rewind);
            String reason = rewind.findUnknownStop().orElse(doubt);
            entries.add(new RewindPlan.Entry(name, RewindPlan.Action.REWIND, rewind.countUnreplicated(), reason,
                    reason != null));
        }
    }

    private void add(String name, RewindStep.Refill refill) throws ClusterException {
        var source = rules.forward().source().indices().get(name);
        if (isCopyable(clusters.source(), source)
                && isCopyable(clusters.target(), source == null ? refill.target() : null)) {
            long documents = refill.target() == null ? 0 : clusters.target().count(name);
            refills.add(name);
            if (refill.isExpected() && refill.target() != null && documents > 0) {
                hidden.put(refill.target().uuid(),
                        UnreplicatedWrite.ofIndex(service, refill.target(), documents, clusters.clock().instant()));
            }
            entries.add(new RewindPlan.Entry(name, RewindPlan.Action.REFILL, documents, refill.reason(),
                    !refill.isExpected() && documents > 0));
        }
    }

    /** An index that replication refuses is left as it is. */
    private static boolean isCopyable(Cluster cluster, @Nullable IndexMetadata index) throws ClusterException {
        return index == null || cluster.readDefinition(index).findRefusal().isEmpty();
    }

    /**
     * Carries out the {@link #plan}. The refills come first, because only the links of a turn explain them.
     *
     * @param proceed throws if the rewind must end
     */
    public void run(Limits.Work proceed) throws ClusterException, InterruptedException {
        // Its last report may be from the time before it had the traffic.
        clusters.store()
                .writeReport(service, rules.forward().selection(), Report.waiting(clusters.clock().instant(),
                        ReplicationReading.State.REWINDING, "the unreplicated writes are being saved"));
        new UnreplicatedStore(clusters.target()).save(hidden);
        // A writer may have died while it created a copy in the cluster that is active now.
        new TemporaryTemplates(clusters.source()).removeLeftovers(rules.forward().selection()::includes,
                clusters.clock().instant());
        // The next attempt after a crash continues only if an index still has a link. So refill those indices last.
        refills.sort(Comparator.comparing(name -> rules.findBack(name) != null));
        for (String name : refills) {
            proceed.run();
            new Creation(clusters, events).refill(name, rules.forward());
            forgetBack(name);
        }
        for (var rewind : rewinds) {
            proceed.run();
            events.accept(
                    rewind.target().name() + ": saved " + Counts.exact(rewind.run(proceed), "unreplicated write"));
        }
        for (String name : rules.decide().keySet()) {
            forgetBack(name);
        }
    }

    private void forgetBack(String name) throws ClusterException {
        var link = rules.findBack(name);
        if (link != null) {
            new StateStore(clusters.source().client()).update(registry -> registry.replaceLink(name, link, null));
        }
    }
}
