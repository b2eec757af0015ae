package io.evenkeel.replication.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.replication.IndexStatus;
import io.evenkeel.replication.Replicator;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.IndexRules;
import io.evenkeel.replication.rules.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The selected indices of the source at one poll, whether or not they are being copied.
 *
 * @param indices by name. Indices that the source has deleted are omitted
 * @param rules the catalogs of both clusters and the registry, as that poll has read them
 */
record SourceView(Instant at, Map<String, Index> indices, IndexRules rules) {

    /** If two polls are further apart than this, nothing is known about the time between them. */
    static final Duration LONGEST_BETWEEN_POLLS = Duration.ofSeconds(15);

    /**
     * One selected index of the source.
     *
     * @param entry the pattern that selects the index
     * @param metadata null if the source has lost the index, or is now a different cluster
     * @param stats the statistics of the primary shards that responded, by shard number
     * @param paused the shards that the source reports as closed or unassigned
     * @param content whether the index has documents; null unless replication has refused or stopped it
     * @param failedReads the shards for which the source fails replication's reads
     * @param documents the number of documents; null unless {@link Replacements} needs it and the source has counted
     *     them
     */
    record Index(String entry, @Nullable IndexMetadata metadata, Map<Integer, ShardStats> stats, Set<Integer> paused,
            @Nullable Content content, Set<Integer> failedReads, @Nullable Long documents) {

        /** Returns how many sequence numbers the shards that responded have used. */
        long writes() {
            return countWrites(stats);
        }
    }

    private static long countWrites(Map<Integer, ShardStats> shards) {
        return ShardStats.countWrites(shards.values());
    }

    enum Content {
        EMPTY, DOCUMENTS, UNKNOWN
    }

    @FunctionalInterface
    private interface Read<T> {
        T run() throws ClusterException;
    }

    /**
     * Builds the view from the data of a poll. It sends requests only for the indices and shards that the poll did not
     * cover.
     */
    static SourceView read(ReplicatedCluster source, Replicator.Poll poll, Replacements replacements) {
        var rules = poll.rules();
        var names = rules.names().stream().filter(name -> !isDeleted(rules, name)).toList();
        var present = names.stream().flatMap(name -> findComparable(rules, name).stream()).toList();
        var stats = new HashMap<>(poll.inSource());
        stats.putAll(attempt(
                () -> source.readStatsWithClosed(
                        present.stream().filter(index -> !poll.inSource().containsKey(index.uuid())).toList()),
                Map.of()));
        var incomplete = present.stream()
                .filter(index -> index.isOpen() && stats.getOrDefault(index.uuid(), Map.of()).size() < index.shards())
                .map(IndexMetadata::name)
                .toList();
        var unassigned = attempt(() -> source.state().readUnassigned(incomplete), Map.<String, Set<Integer>>of());
        var refused = poll.indices()
                .stream()
                .filter(index -> index.state() == IndexStatus.State.REFUSED
                        || index.state() == IndexStatus.State.STOPPED)
                .map(IndexStatus::index)
                .collect(Collectors.toSet());
        var needsCount = replacements.needsCount(rules);
        var indices = new TreeMap<String, Index>();
        for (String name : names) {
            var index = findComparable(rules, name).orElse(null);

            if (index == null) {
                indices.put(name, new Index(findEntry(rules, name), null, Map.of(), Set.of(), null, Set.of(), null));
            } else {
                var shards = stats.getOrDefault(index.uuid(), Map.of());
                var paused = index.isOpen()
                        ? unassigned.getOrDefault(name, Set.of())
                        : IntStream.range(0, index.shards()).boxed().collect(Collectors.toSet());
                var documents = needsCount.test(index, countWrites(shards)) ? tryToCount(source, name) : null;
                indices.put(name,
                        new Index(findEntry(rules, name), index, shards, paused,
                                refused.contains(name) ? readContent(source, index, shards) : null,
                                poll.failedBySource().getOrDefault(name, Set.of()), documents));
            }
        }
        return new SourceView(poll.at(), indices, rules);
    }

    /** Returns a digest of the highest sequence numbers of all shards. Each write changes it. */
    String seqNos() {
        var writes = new StringBuilder();
        indices.forEach((name, index) -> writes.append(name).append('=').append(index.writes()).append(' '));
        return UUID.nameUUIDFromBytes(writes.toString().getBytes(UTF_8)).toString();
    }

    private static boolean isDeleted(IndexRules rules, String name) {
        return !rules.source().indices().containsKey(name) && !isLost(rules, name);
    }

    private static boolean isLost(IndexRules rules, String name) {
        return rules.next(name, _ -> true) instanceof Step.Stop(var failure) && failure.code().isLossOfSource();
    }

    /**
     * Returns the source index, or empty if the source no longer has the index that was copied, and so cannot show what
     * the copy lacks.
     */
    private static Optional<IndexMetadata> findComparable(IndexRules rules, String name) {
        var index = rules.source().indices().get(name);
        return index == null || isLost(rules, name) ? Optional.empty() : Optional.of(index);
    }

    private static String findEntry(IndexRules rules, String name) {
        var link = rules.registry().links().get(name);
        return rules.findPattern(name).orElse(link == null ? name : link.selectedBy());
    }

    /**
     * Determines whether an index has documents. The statistics count only refreshed documents, so they cannot prove
     * that an index that has received writes is empty.
     */
    private static Content readContent(ReplicatedCluster source, IndexMetadata index, Map<Integer, ShardStats> shards) {
        if (shards.values().stream().anyMatch(shard -> shard.documents() > 0)) {
            return Content.DOCUMENTS;
        }
        if (shards.size() < index.shards()) {
            return Content.UNKNOWN;
        }
        if (!index.isOpen() || shards.values().stream().allMatch(shard -> shard.maxSeqNo() < 0)) {
            return Content.EMPTY;
        }
        var documents = tryToCount(source, index.name());
        if (documents == null) {
            return Content.UNKNOWN;
        }
        return documents == 0 ? Content.EMPTY : Content.DOCUMENTS;
    }

    /** Returns the number of documents of an index, or null if the source fails to count them. */
    private static @Nullable Long tryToCount(ReplicatedCluster source, String index) {
        try {
            return source.count(index);
        } catch (ClusterException _) {
            return null;
        }
    }

    /**
     * Returns a default if a read fails. A failed read proves nothing about its index, and must not hide the other
     * indices.
     */
    private static <T> T attempt(Read<T> read, T otherwise) {
        try {
            return read.run();
        } catch (ClusterException _) {
            return otherwise;
        }
    }
}
