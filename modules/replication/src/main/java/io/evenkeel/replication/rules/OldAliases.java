package io.evenkeel.replication.rules;

import io.evenkeel.elasticsearch.index.ShardStats;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;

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

    /** The first poll that saw that the source index of a copy no longer has an alias, and its size at that time. */
    private record Left(Instant at, long documents) {}

    private Map<Link, Left> left = Map.of();
    /** The statistics of the previous poll. */
    private Map<String, Map<Integer, ShardStats>> earlier = Map.of();

    /**
     * @param stats the active primary shards of both clusters, by index UUID and shard number
     * @param grace returns for how long the copies of a pattern are kept
     * @param followsRemovals whether an alias that the source has removed is removed at once
     */
    public Kept update(IndexRules rules, Map<String, Map<Integer, ShardStats>> stats, Function<String, Duration> grace,
            boolean followsRemovals, Instant now) {
        var inSource = rules.source().aliases().keySet();
        var next = new HashMap<Link, Left>();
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
                var since =
                        left.getOrDefault(key, new Left(now, Math.max(sum(stats, copy.uuid(), ShardStats::documents),
                                sum(stats, link.sourceUuid(), ShardStats::documents))));
                next.put(key, since);
                if (now.isBefore(since.at().plus(grace.apply(link.selectedBy())))) {
                    if (original == null || mayBreak(original, isRemoved, since.documents(), stats)) {
                        kept.copies().add(name);
                    }
                    kept.aliases().addAll(isRemoved ? Set.of(alias) : Set.of());
                }
            }
        }
        left = next;
        earlier = stats;
        return kept;
    }

    /**
     * Returns whether following this index could break an alias that has left it. Otherwise its copy must get the
     * deletes, because other names may still use it, and it cannot receive a new alias without them.
     *
     * @param had the number of documents when the alias left
     */
    private boolean mayBreak(IndexMetadata original, boolean isRemoved, long had,
            Map<String, Map<Integer, ShardStats>> stats) {
        String uuid = original.uuid();
        boolean hasAlias = !original.aliases().isEmpty();
        if (!original.isOpen() || (!hasAlias && !isRemoved)
                || stats.getOrDefault(uuid, Map.of()).size() < original.shards()
                || earlier.getOrDefault(uuid, Map.of()).size() < original.shards()) {
            return true;
        }
        // The statistics count only refreshed documents, so each write since the previous poll may be a delete.
        long writes = sum(stats, uuid, ShardStats::maxSeqNo) - sum(earlier, uuid, ShardStats::maxSeqNo);
        long lost = had - sum(stats, uuid, ShardStats::documents) + writes;
        // The alias of a tenant is often removed together with its documents.
        return lost > had / 2 || (!(hasAlias && isRemoved) && lost > NameCounts.tolerate(had));
    }

    private static long sum(Map<String, Map<Integer, ShardStats>> stats, String uuid,
            ToLongFunction<ShardStats> value) {
        return stats.getOrDefault(uuid, Map.of()).values().stream().mapToLong(value).sum();
    }
}
