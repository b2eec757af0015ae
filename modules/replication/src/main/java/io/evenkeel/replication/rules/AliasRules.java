package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import io.evenkeel.elasticsearch.definition.ReservedNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which indices the aliases of the target must point to. An alias changes atomically, and only when each of its
 * new indices has caught up, so that searches never reach a partly synced copy.
 *
 * @param steps the next step of each selected index, by name
 * @param isReady whether the copy of an index may receive its aliases
 * @param kept see {@link OldAliases.Kept#aliases}
 */
public record AliasRules(Catalog source, Catalog target, Map<String, Step> steps, Predicate<String> isReady,
        Set<String> kept) {

    /** What to do with one alias. */
    public sealed interface Decision {}

    /**
     * The alias can follow the source.
     *
     * @param indices the copies that the alias must point to
     * @param removed the copies from which the alias must be removed
     */
    public record Point(String alias, Set<String> indices, Set<String> removed) implements Decision {

        /** Returns the copy to which the alias must point, if that is only one. */
        Optional<String> findSoleIndex() {
            return indices.size() == 1 ? Optional.of(indices.iterator().next()) : Optional.empty();
        }
    }

    /** The alias stays unchanged until these indices have caught up or are being replicated again. */
    public record Wait(String alias, Set<String> indices) implements Decision {}

    /** In the target, the name refers to an index that is not a copy. Adding a copy would mix their documents. */
    public record Conflict(String alias, String index) implements Decision {}

    /** In the source, the alias has moved to an index that is not selected. In the target, it stays on the old copy. */
    public record Unselected(String alias, String index) implements Decision {}

    public List<Decision> decide() {
        var inSource = source.aliases();
        var inTarget = target.aliases();
        var decisions = new ArrayList<Decision>();
        var aliases = new TreeSet<>(inSource.keySet());
        aliases.addAll(inTarget.keySet());
        for (String alias : aliases) {
            var wanted = inSource.getOrDefault(alias, Set.of());
            var present = inTarget.getOrDefault(alias, Set.of());
            if (!ReservedNames.contains(alias)
                    && Stream.concat(wanted.stream(), present.stream()).anyMatch(steps::containsKey)) {
                decisions.add(decide(alias, wanted, present));
            }
        }
        return decisions;
    }

    /**
     * Returns the aliases that point to selected indices, and also to an open index that is not selected and that the
     * alias lacks in the target. Each is mapped to that index.
     */
    public Map<String, String> findPartlySelected() {
        var inTarget = target.aliases();
        var found = new TreeMap<String, String>();
        for (var each : source.aliases().entrySet()) {
            String alias = each.getKey();
            var indices = each.getValue();
            var present = inTarget.getOrDefault(alias, Set.of());
            var lacking =
                    select(indices, index -> !steps.containsKey(index) && isOpen(index) && !present.contains(index));
            if (!lacking.isEmpty() && !ReservedNames.contains(alias) && indices.stream().anyMatch(steps::containsKey)) {
                found.put(alias, lacking.getFirst());
            }
        }
        return found;
    }

    /**
     * Returns whether the alias may resolve differently in the target: either it points to other indices there, or it
     * points to several indices, between which its write index can move.
     */
    public boolean mayDiffer(String alias) {
        var wanted = select(source.aliases().getOrDefault(alias, Set.of()), steps::containsKey);
        return wanted.size() > 1
                || !wanted.equals(select(target.aliases().getOrDefault(alias, Set.of()), steps::containsKey));
    }

    private Decision decide(String alias, Set<String> inSource, Set<String> inTarget) {
        if (kept.contains(alias)) {
            return new Wait(alias, Set.of());
        }
        var wanted = select(inSource, steps::containsKey);
        if (wanted.isEmpty() && !inSource.isEmpty() && Collections.disjoint(inSource, inTarget)) {
            return new Unselected(alias, Collections.min(inSource));
        }
        // A closed index cannot catch up, and returns no documents in the source either. So the open indices do not
        // wait for it.
        if (wanted.stream().anyMatch(this::isOpen)) {
            wanted.removeIf(index -> !isOpen(index) && !inTarget.contains(index));
        }
        var foreign = select(inTarget, index -> !steps.containsKey(index) && !inSource.contains(index));
        if (!foreign.isEmpty() && !inTarget.containsAll(wanted)) {
            return new Conflict(alias, foreign.getFirst());
        }
        if (target.indices().containsKey(alias)) {
            return steps.containsKey(alias) ? new Wait(alias, Set.of(alias)) : new Conflict(alias, alias);
        }
        var removed = select(inTarget, index -> steps.containsKey(index) && !wanted.contains(index));
        var awaited = select(wanted, index -> !mayHaveAlias(index, inTarget.contains(index)));
        awaited.addAll(select(removed, index -> !mayLoseAliases(requireNonNull(steps.get(index)))));
        return awaited.isEmpty() ? new Point(alias, wanted, removed) : new Wait(alias, awaited);
    }

    private boolean isOpen(String index) {
        return requireNonNull(source.indices().get(index)).isOpen();
    }

    /**
     * Returns whether the copy of this index may have an alias of its source. An open copy may get a new alias once it
     * is ready. The copy of a closed index only keeps an alias that it already has, so that the write index of that
     * alias can still move.
     */
    private boolean mayHaveAlias(String index, boolean hasIt) {
        var step = steps.get(index);
        if (step instanceof Step.Follow) {
            return hasIt || isReady.test(index);
        }
        boolean isClosed = step instanceof Step.Close
                || (step instanceof Step.Wait(var failure) && failure.code() == FailureCode.INDEX_CLOSED);
        return hasIt && isClosed;
    }

    private static boolean mayLoseAliases(Step step) {
        return switch (step) {
            case Step.Follow _,
                    Step.Close _,
                    Step.Open _,
                    Step.Wait _,
                    Step.AwaitSuccessor _,
                    Step.Retire _,
                    Step.FinishRetiring _ ->
                true;
            case Step.Refuse _,
                    Step.Stop _,
                    Step.Create _ -> false;
        };
    }

    private static TreeSet<String> select(Set<String> indices, Predicate<String> condition) {
        return indices.stream().filter(condition).collect(Collectors.toCollection(TreeSet::new));
    }
}
