package io.evenkeel.replication.service;

import static java.util.Objects.requireNonNull;

import io.evenkeel.elasticsearch.definition.ReservedNames;
import io.evenkeel.replication.rules.Catalog;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.NameCounts;
import io.evenkeel.replication.rules.NameHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Counts the documents of each selected index of the source, and of each of their aliases. It uses the statistics of
 * the primary shards, which every poll reads anyway. No I/O. Not thread-safe.
 */
final class SourceNames {

    private final Map<String, NameHistory> histories = new TreeMap<>();
    /** The last number that each shard has reported, by index UUID. A shard that does not respond keeps it. */
    private Map<String, Map<Integer, Long>> shards = Map.of();
    private @Nullable Instant polledAt;
    /**
     * The documents of each copy at the last check, and at the check before its source was last counted. By its UUID.
     */
    private Map<String, Long> checked = Map.of();
    private final Map<String, Long> beforeCount = new HashMap<>();
    /** How many documents the copies under each name have lost between those two checks. */
    private final Map<String, Long> deleted = new HashMap<>();

    /** @param earlier the result of {@link #counts} from the previous writer */
    SourceNames(Map<String, NameCounts> earlier) {
        earlier.forEach((name, counts) -> histories.put(name, new NameHistory(counts)));
    }

    /** Returns the names that have kept documents. Nothing is expected of the others. */
    Map<String, NameCounts> counts() {
        var counts = new TreeMap<String, NameCounts>();
        histories.forEach((name, history) -> {
            if (history.counts().kept() > 0) {
                counts.put(name, history.counts().afterDeletes(deleted.getOrDefault(name, 0L)));
            }
        });
        return counts;
    }

    /**
     * Applies a check of the copies, and a poll unless it was applied before.
     *
     * @param maxLag returns the limit of an entry
     */
    void observe(SourceView source, Map<String, TargetCheck.Copy> copies, Function<String, Duration> maxLag) {
        boolean isNew = !source.at().equals(polledAt);
        noteDeletes(source, copies, isNew);
        if (isNew) {
            notePoll(source, copies, maxLag);
        }
    }

    /**
     * Replication also copies deletes that no poll has counted yet. If the source dies during a purge, none ever will,
     * and those documents must not count as old ones that the target lacks.
     */
    private void noteDeletes(SourceView source, Map<String, TargetCheck.Copy> copies, boolean isNewPoll) {
        var next = new HashMap<String, Long>();
        deleted.clear();
        source.indices().forEach((name, index) -> {
            var copy = copies.get(name);
            var metadata = copy == null ? null : copy.index();
            var documents = copy == null ? null : copy.searchable();
            if (metadata == null || !metadata.isOpen() || documents == null) {
                return;
            }
            next.put(metadata.uuid(), documents);
            if (isNewPoll && isWhole(index)) {
                beforeCount.put(metadata.uuid(), checked.getOrDefault(metadata.uuid(), documents));
            }
            long lost = beforeCount.computeIfAbsent(metadata.uuid(), _ -> documents) - documents;
            if (lost > 0) {
                metadata.names().forEach(each -> deleted.merge(each, lost, Long::sum));
            }
        });
        checked = next;
        beforeCount.keySet().retainAll(next.keySet());
    }

    private void notePoll(SourceView source, Map<String, TargetCheck.Copy> copies, Function<String, Duration> maxLag) {
        var passed = polledAt == null ? Duration.ZERO : Duration.between(polledAt, source.at());
        if (passed.isNegative() || passed.compareTo(SourceView.LONGEST_BETWEEN_POLLS) > 0) {
            passed = Duration.ZERO;
        }
        polledAt = source.at();
        noteShards(source, copies);
        var names = resolve(source);
        names.keySet().forEach(name -> histories.computeIfAbsent(name, _ -> NameHistory.start(null)));
        restartAfterRollovers(source.rules().source(), names);
        for (var each : histories.entrySet()) {
            var indices = names.getOrDefault(each.getKey(), List.of());
            var documents = count(indices);
            if (documents != null) {
                each.getValue()
                        .add(documents, !source.indices().containsKey(each.getKey()),
                                indices.stream().allMatch(SourceNames::isWhole) ? passed : Duration.ZERO,
                                maxLag.apply(indices.isEmpty() ? "" : indices.getFirst().entry()));
            }
        }
        histories.entrySet()
                .removeIf(each -> !names.containsKey(each.getKey()) && each.getValue().counts().kept() == 0);
    }

    /** An index whose source has lost writes is not counted, because its copy may be the only good one. */
    private void noteShards(SourceView source, Map<String, TargetCheck.Copy> copies) {
        var next = new HashMap<String, Map<Integer, Long>>();
        source.indices().forEach((name, index) -> {
            var metadata = index.metadata();
            var copy = copies.get(name);
            if (metadata != null && (copy == null || !copy.isStoppedBy(FailureCode.SOURCE_LOST_WRITES))) {
                var own = new HashMap<>(shards.getOrDefault(metadata.uuid(), Map.of()));
                index.stats().forEach((shard, stats) -> own.put(shard, stats.documents()));
                next.put(metadata.uuid(), own);
            }
        });
        shards = next;
    }

    private static Map<String, List<SourceView.Index>> resolve(SourceView source) {
        var names = new HashMap<String, List<SourceView.Index>>();
        source.indices().forEach((name, index) -> {
            var metadata = index.metadata();
            var own = metadata == null ? List.of(name) : metadata.names().toList();
            own.stream()
                    .filter(each -> !ReservedNames.contains(each))
                    .forEach(each -> names.computeIfAbsent(each, _ -> new ArrayList<>()).add(index));
        });
        return names;
    }

    /** An alias that a rollover has moved to a new index is meant to find almost nothing. */
    private void restartAfterRollovers(Catalog source, Map<String, List<SourceView.Index>> names) {
        for (IndexMetadata left : source.indices().values()) {
            for (String alias : left.rolledOver()) {
                if (left.aliases().contains(alias) || names.getOrDefault(alias, List.of()).size() != 1) {
                    continue;
                }
                var known = requireNonNull(histories.get(alias)).counts().rolledOverFrom();
                if (known == null || left.createdAt().isAfter(known)) {
                    histories.put(alias, NameHistory.start(left.createdAt()));
                }
            }
        }
    }

    /**
     * Returns null if no index was counted. Otherwise an index that was not counted keeps the number of the previous
     * writer, so that its alias still follows the other indices.
     */
    private @Nullable Long count(List<SourceView.Index> indices) {
        long documents = 0;
        boolean isCounted = indices.isEmpty();
        for (var index : indices) {
            var metadata = index.metadata();
            if (metadata == null) {
                return null;
            }
            var own = shards.getOrDefault(metadata.uuid(), Map.of());
            if (metadata.isOpen() && own.size() < metadata.shards()) {
                var history = histories.get(metadata.name());
                documents += history == null ? 0 : history.counts().last();
            } else {
                isCounted = true;
                documents += metadata.isOpen() ? own.values().stream().mapToLong(Long::longValue).sum() : 0;
            }
        }
        return isCounted ? documents : null;
    }

    private static boolean isWhole(SourceView.Index index) {
        var metadata = index.metadata();
        return metadata != null && (!metadata.isOpen() || index.stats().size() == metadata.shards());
    }
}
