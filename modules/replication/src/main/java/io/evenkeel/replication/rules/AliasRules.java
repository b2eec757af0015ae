package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.decision.event.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides where the aliases of the target must point. An alias changes as a whole, and only when each of its new
 * indices has caught up.
 *
 * @param steps by the name of each selected index
 * @param isReady whether the copy of an index may get its aliases
 */
public record AliasRules(Catalog source, Catalog target, Map<String, Step> steps, Predicate<String> isReady) {

    public sealed interface Decision {}

    /** @param indices the copies that it must stand for. It must leave those in {@code removed} */
    public record Point(String alias, Set<String> indices, Set<String> removed) implements Decision {}

    /** It stays where it is, until these indices have caught up or follow again. */
    public record Wait(String alias, Set<String> indices) implements Decision {}

    /** In the target, it stands for an index that is no copy. Adding a copy would mix their documents. */
    public record Conflict(String alias, String index) implements Decision {}

    public List<Decision> decide() {
        var inSource = source.aliases();
        var inTarget = target.aliases();
        var decisions = new ArrayList<Decision>();
        var aliases = new TreeSet<>(inSource.keySet());
        aliases.addAll(inTarget.keySet());
        for (String alias : aliases) {
            var wanted = inSource.getOrDefault(alias, Set.of());
            var present = inTarget.getOrDefault(alias, Set.of());
            if (!alias.startsWith(Mark.ALIAS_PREFIX)
                    && Stream.concat(wanted.stream(), present.stream()).anyMatch(steps::containsKey)) {
                decisions.add(decide(alias, wanted, present));
            }
        }
        return decisions;
    }

    private Decision decide(String alias, Set<String> inSource, Set<String> inTarget) {
        var wanted = select(inSource, steps::containsKey);
        var foreign = select(inTarget, index -> !steps.containsKey(index) && !inSource.contains(index));
        if (!foreign.isEmpty() && !inTarget.containsAll(wanted)) {
            return new Conflict(alias, foreign.getFirst());
        }
        if (target.indices().containsKey(alias)) {
            return steps.containsKey(alias) ? new Wait(alias, Set.of(alias)) : new Conflict(alias, alias);
        }
        var removed = select(inTarget, index -> steps.containsKey(index) && !wanted.contains(index));
        var awaited = select(wanted, index -> !(steps.get(index) instanceof Step.Follow)
                || !(inTarget.contains(index) || isReady.test(index)));
        awaited.addAll(select(removed, index -> !mayLoseAliases(requireNonNull(steps.get(index)))));
        return awaited.isEmpty() ? new Point(alias, wanted, removed) : new Wait(alias, awaited);
    }

    private static boolean mayLoseAliases(Step step) {
        return switch (step) {
            case Step.Follow _,
                    Step.Wait _,
                    Step.AwaitSuccessor _,
                    Step.Retire _,
                    Step.FinishRetiring _ -> true;
            case Step.Refuse _,
                    Step.Stop _,
                    Step.Create _ -> false;
        };
    }

    private static TreeSet<String> select(Set<String> indices, Predicate<String> condition) {
        return indices.stream().filter(condition).collect(Collectors.toCollection(TreeSet::new));
    }
}
