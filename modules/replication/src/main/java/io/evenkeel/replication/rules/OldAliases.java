package io.evenkeel.replication.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Keeps replication from breaking an alias that works in the target. A rebuild ends by moving an alias, and by
 * deleting, closing or emptying the old index, in any order. Until the alias can follow, the old copy is what clients
 * would get. Not thread-safe.
 */
public final class OldAliases {

    /**
     * What must stay as it is at this poll.
     *
     * @param copies they are not retired or closed, and no documents are deleted in them
     * @param aliases the source has removed them, but may be about to add them to a new index
     */
    public record Kept(Set<String> copies, Set<String> aliases) {

        /** Returns the step to take instead. */
        public Step postpone(String name, Step step) {
            return step instanceof Step.Retire && copies.contains(name) ? new Step.AwaitSuccessor() : step;
        }
    }

    private record Link(String alias, String copyUuid) {}

    /** When a poll first saw that the source index of a copy no longer has this alias. */
    private Map<Link, Instant> leftAt = Map.of();

    /**
     * @param grace returns for how long the copies of a pattern are kept
     * @param followsRemovals whether an alias that the source has removed is removed at once
     */
    public Kept update(IndexRules rules, Function<String, Duration> grace, boolean followsRemovals, Instant now) {
        var inSource = rules.source().aliases().keySet();
        var next = new HashMap<Link, Instant>();
        var kept = new Kept(new HashSet<>(), new HashSet<>());
        for (String name : rules.names()) {
            var link = rules.registry().links().get(name);
            var copy = link == null ? null : rules.target().find(name, link.targetUuid());
            var original = rules.source().indices().get(name);
            // The new copy would wait for the name, the name for the alias, and the alias for the new copy.
            if (link == null || copy == null || inSource.contains(name)
                    || (original != null && !original.uuid().equals(link.sourceUuid()))) {
                continue;
            }
            for (String alias : copy.aliases()) {
                boolean isRemoved = !inSource.contains(alias);
                if ((original != null && original.aliases().contains(alias))
                        || rules.source().indices().containsKey(alias) || (isRemoved && followsRemovals)) {
                    continue;
                }
                var key = new Link(alias, copy.uuid());
                var since = leftAt.getOrDefault(key, now);
                next.put(key, since);
                if (now.isBefore(since.plus(grace.apply(link.selectedBy())))) {
                    kept.copies().add(name);
                    kept.aliases().addAll(isRemoved ? Set.of(alias) : Set.of());
                }
            }
        }
        leftAt = next;
        return kept;
    }
}
