package io.evenkeel.replication.service;

import io.evenkeel.replication.rules.AliasRules;
import io.evenkeel.replication.rules.Catalog;
import io.evenkeel.replication.rules.Claims;
import io.evenkeel.replication.rules.FollowedIndex;
import io.evenkeel.replication.rules.IndexRules;
import io.evenkeel.replication.rules.OldAliases;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.rules.RetiredCopy;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.replication.rules.Step;
import io.evenkeel.replication.testing.ClientJudge;
import io.evenkeel.replication.testing.Operation;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Two clusters in memory. The real rules of replication choose each step, and the model carries it out at once. */
final class ModelClusters {

    static final String PATTERN = "@*";

    final Map<String, ModelIndex> primary = new TreeMap<>();
    final Map<String, ModelIndex> standby = new TreeMap<>();
    private final Duration maxLag;
    private final OldAliases oldAliases = new OldAliases();
    private OldAliases.Kept kept = new OldAliases.Kept(Set.of(), Set.of());
    private Registry registry = Registry.EMPTY;
    private @Nullable String stalled;
    private @Nullable String unreadable;
    private int created;

    ModelClusters(Duration maxLag) {
        this.maxLag = maxLag;
    }

    void apply(Operation operation, Instant now) {
        switch (operation) {
            case Operation.Create(var name) -> primary.put(name, createIndex(name, now));
            case Operation.Delete(var name) -> primary.remove(name);
            case Operation.SetOpen(var name, var isOpen) -> primary.get(name).isOpen = isOpen;
            case Operation.Point(var alias, var names) -> point(primary, alias, names);
            case Operation.Write(var name, var first, var count, var price) -> {
                var index = primary.get(name);
                for (int id = first; id < first + count; id++) {
                    index.prices.put(id, price);
                }
                index.seqNo += count;
            }
            case Operation.DeleteAll(var name) -> {
                var index = primary.get(name);
                index.seqNo += index.prices.size();
                index.deleteSeqNo = index.seqNo;
                index.prices.clear();
            }
            case Operation.Stall(var name) -> stalled = name;
            case Operation.FailReads(var name) -> unreadable = name;
            case Operation.Repair _ -> {
                stalled = null;
                unreadable = null;
            }
        }
    }

    private ModelIndex createIndex(String name, Instant now) {
        return new ModelIndex(name, "uuid-" + ++created, now.plusNanos(created));
    }

    private static void point(Map<String, ModelIndex> cluster, String alias, Set<String> names) {
        cluster.values().forEach(index -> index.aliases.remove(alias));
        names.forEach(name -> cluster.get(name).aliases.add(alias));
    }

    private static Catalog catalog(String uuid, Map<String, ModelIndex> cluster) {
        return new Catalog(uuid, "state", 1,
                cluster.values().stream().collect(Collectors.toMap(index -> index.name, ModelIndex::metadata)));
    }

    /** Reads both clusters, and carries out one step for each index and alias. */
    SourceView poll(Instant now) {
        var rules = new IndexRules(new Selection(List.of(PATTERN), Set.of()), catalog("primary", primary),
                catalog("standby", standby), registry);
        var ready = rules.names().stream().filter(this::hasCaughtUp).collect(Collectors.toSet());
        Predicate<String> isReady = ready::contains;
        var steps = new TreeMap<String, Step>();
        var stats = Stream.concat(primary.values().stream(), standby.values().stream())
                .filter(index -> index.isOpen && index.isAssigned)
                .collect(Collectors.toMap(index -> index.uuid, index -> Map.of(0, index.stats())));
        kept = oldAliases.update(rules, stats, _ -> maxLag, false, now);
        rules.names().forEach(name -> steps.put(name, kept.postpone(name, rules.next(name, isReady))));
        var decisions = new AliasRules(rules.source(), rules.target(), steps, isReady, kept.aliases()).decide();
        registry = rules.rememberAliases(registry, decisions);
        for (var decision : decisions) {
            if (decision instanceof AliasRules.Point(var alias, var names, _)) {
                point(standby, alias, names);
                names.stream().filter(_ -> names.size() == 1).forEach(name -> rememberSoleAlias(name, alias));
            }
        }
        steps.forEach((name, step) -> carryOut(name, step, rules, now));
        var indices = new TreeMap<String, SourceView.Index>();
        primary.forEach((name, index) -> indices.put(name, view(index)));
        return new SourceView(now, indices, rules);
    }

    private boolean hasCaughtUp(String name) {
        var index = primary.get(name);
        var copy = standby.get(name);
        return index != null && copy != null && registry.links().get(name).sourceUuid().equals(index.uuid)
                && copy.deleteSeqNo == index.seqNo;
    }

    private void rememberSoleAlias(String name, String alias) {
        var link = registry.links().get(name);
        registry = registry.replaceLink(name, link, link.plusSoleAliases(Set.of(alias)));
    }

    private void carryOut(String name, Step step, IndexRules rules, Instant now) {
        switch (step) {
            case Step.Create(var source, _) -> {
                standby.put(name, createIndex(name, now));
                registry = registry.replaceLink(name, null,
                        FollowedIndex.to(PATTERN, rules.source(), source).withCopy(standby.get(name).metadata()));
            }
            case Step.Follow _ -> copy(primary.get(name), standby.get(name));
            case Step.Close _ -> standby.get(name).isOpen = standby.get(name).isOpen && kept.copies().contains(name);
            case Step.Wait _ when standby.containsKey(name) -> standby.get(name).isOpen = true;
            case Step.Retire(_, var target) -> {
                var link = registry.links().get(name);
                registry = registry.retire(RetiredCopy.of(target, now, link), link).replaceLink(name, link, null);
                standby.remove(name);
            }
            case Step.Wait _,
                    Step.AwaitSuccessor _ -> {
            }
            case Step.Open _,
                    Step.Refuse _,
                    Step.Stop _,
                    Step.FinishRetiring _ ->
                throw new AssertionError("the model has no " + step);
        }
    }

    private void copy(ModelIndex index, ModelIndex copy) {
        if (!index.isAssigned || index.name.equals(unreadable)
                || (index.name.equals(stalled) && index.seqNo > copy.seqNo)) {
            return;
        }
        copy.prices.putAll(index.prices);
        copy.seqNo = index.seqNo;
        if (!kept.copies().contains(index.name) || index.deleteSeqNo <= copy.deleteSeqNo) {
            copy.prices.keySet().retainAll(index.prices.keySet());
            copy.deleteSeqNo = index.seqNo;
        }
    }

    private SourceView.Index view(ModelIndex index) {
        if (!index.isAssigned) {
            return new SourceView.Index(PATTERN, index.metadata(), Map.of(), Set.of(0), null, Set.of(), null);
        }
        boolean isReadable = index.isOpen && !index.name.equals(unreadable);
        return new SourceView.Index(PATTERN, index.metadata(), Map.of(0, index.stats()),
                index.isOpen ? Set.of() : Set.of(0), null, isReadable || !index.isOpen ? Set.of() : Set.of(0),
                isReadable ? Long.valueOf(index.prices.size()) : null);
    }

    Map<String, TargetCheck.Copy> readCopies() {
        var copies = new HashMap<String, TargetCheck.Copy>();
        standby.forEach((name, copy) -> {
            var position = new Position(
                    new Position.Source("history", 1, copy.seqNo, copy.seqNo, copy.seqNo, copy.deleteSeqNo),
                    new Position.Target("history", 0, copy.prices.size(), Claims.NONE), Map.of(), List.of(), null, null,
                    null);
            copies.put(name, new TargetCheck.Copy(registry.links().get(name), copy.metadata(), Map.of(0, position),
                    Optional.empty(), (long) copy.prices.size()));
        });
        return copies;
    }

    ClientJudge.Hits searchStandby(String name) {
        var indices = standby.values()
                .stream()
                .filter(index -> index.name.equals(name) || index.aliases.contains(name))
                .toList();
        if (indices.isEmpty() || indices.stream().anyMatch(index -> !index.isOpen)) {
            return new ClientJudge.Hits(Set.of(), indices.isEmpty() ? "index_not_found" : "index_closed");
        }
        var documents = new HashSet<String>();
        indices.forEach(index -> index.prices.entrySet().forEach(each -> documents.add(each.toString())));
        return new ClientJudge.Hits(documents, null);
    }
}
