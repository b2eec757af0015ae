package io.evenkeel.replication.definition;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.time.Durations;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexRules;
import io.evenkeel.replication.rules.RetentionRules;
import io.evenkeel.replication.rules.RetiredCopy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the retired copies that have {@linkplain RetentionRules expired}, and warns when copies that never expire are
 * filling up the target.
 *
 * @param retention how long to keep a copy that has no successor, by the pattern that selected its index
 * @param events receives a message for each change to the target
 */
public record RetiredCopies(Clusters clusters, IndexRules rules, Map<String, Duration> retention,
        Consumer<String> events) {

    public static final String SET_RETENTION =
            "Set a retention: keepDeleted: 7d in the entry of the service, or --keep-deleted 7d for 'evenkeel replicate'.";

    /** Three samples of ids: the oldest documents, the newest ones, and documents from anywhere in between. */
    private static final List<Map<String, Object>> SAMPLES =
            List.of(Map.of("size", 50, "_source", false, "sort", Map.of("_seq_no", "asc")),
                    Map.of("size", 50, "_source", false, "sort", Map.of("_seq_no", "desc")),
                    Map.of("size", 900, "_source", false, "query",
                            Map.of("function_score", Map.of("random_score", Map.of("seed", 1, "field", "_seq_no")))));

    /**
     * The result of checking whether retired copies are filling up the target.
     *
     * @param warning null unless the target is running out of disk space or shards, and keeps retired copies that would
     *     expire only if a retention were configured
     */
    public record Capacity(@Nullable String warning) {}

    /**
     * Deletes the expired copies. If an operator has already deleted a retired copy, this also removes its registry
     * entry.
     *
     * @param isCaughtUp whether the index with a given name has caught up
     * @param failures receives each copy that could not be expired. The other copies are still processed
     */
    public void expire(Predicate<String> isCaughtUp, BiConsumer<String, ClusterException> failures)
            throws ClusterException {
        for (var copy : rules.registry().retired()) {
            if (rules.target().find(copy.name(), copy.uuid()) != null) {
                continue;
            }
            if (!rules.target().indices().containsKey(copy.keptAs())) {
                clusters.store().update(registry -> registry.forget(copy));
            } else if (rules.selection().covers(copy)) {
                try {
                    expire(copy, isCaughtUp);
                } catch (ClusterException failed) {
                    if (Failure.of(failed).effect() == FailureCode.Effect.RETRY) {
                        throw failed;
                    }
                    failures.accept(copy.keptAs(), failed);
                }
            }
        }
    }

    private void expire(RetiredCopy copy, Predicate<String> isCaughtUp) throws ClusterException {
        var now = clusters.clock().instant();
        var keptFor = findRetention(copy);
        boolean isRetained = keptFor.isPresent() && !RetentionRules.isOlder(copy, keptFor.get(), now);
        if (keptFor.isPresent() && !isRetained && RetentionRules.needsRetention(copy, rules)) {
            delete(copy,
                    "the source has deleted " + copy.name() + " more than " + Durations.text(keptFor.get()) + " ago");
            return;
        }
        String successor = findSuccessor(copy, isCaughtUp);
        if (successor == null) {
            return;
        }
        var target = clusters.target();
        boolean isDue = RetentionRules.isDue(copy, now, target.readDiskUsed());
        if (!isDue && !copy.awaitsSuccessor()) {
            return;
        }
        if (!RetentionRules.isComplete(target.count(successor), target.count(copy.keptAs()))) {
            return;
        }
        if (isDue && (!isRetained || hasSameIds(successor, copy))) {
            delete(copy, successor + " has replaced it");
        } else if (copy.awaitsSuccessor()) {
            clusters.store()
                    .update(registry -> registry.changeRetired(copy.uuid(), each -> each.awaitingSuccessor(false)));
        }
    }

    private @Nullable String findSuccessor(RetiredCopy copy, Predicate<String> isCaughtUp) {
        for (String name : RetentionRules.findSuccessors(copy, rules.target(), rules.registry())) {
            // Skip a closed successor, because its documents cannot be counted.
            if (isCaughtUp.test(name) && requireNonNull(rules.target().indices().get(name)).isOpen()) {
                return name;
            }
        }
        return null;
    }

    /**
     * Returns whether the successor has all sampled documents of the copy. That tells a rebuild from the next index of
     * a series. The seed is fixed, because this check is repeated every minute, and a new sample would pass sooner or
     * later.
     */
    private boolean hasSameIds(String successor, RetiredCopy copy) throws ClusterException {
        var target = clusters.target();
        var ids = new TreeSet<String>();
        for (var sample : SAMPLES) {
            target.index(copy.keptAs())
                    .search(sample)
                    .at("/hits/hits")
                    .forEach(hit -> ids.add(hit.path("_id").asText()));
        }
        long found = target.index(successor)
                .search(Map.of("size", 0, "query", Map.of("ids", Map.of("values", ids))))
                .at("/hits/total/value")
                .asLong();
        return found >= ids.size();
    }

    private Optional<Duration> findRetention(RetiredCopy copy) {
        return rules.selection().findPattern(copy).map(retention::get);
    }

    private void delete(RetiredCopy copy, String reason) throws ClusterException {
        clusters.target().client().send("DELETE", ReplicatedCluster.path(copy.keptAs()), "").orThrow();
        events.accept(copy.keptAs() + ": expired and deleted, because " + reason);
    }

    public Capacity checkCapacity() throws ClusterException {
        boolean hasLasting = rules.registry()
                .retired()
                .stream()
                .anyMatch(copy -> rules.selection().covers(copy) && rules.target().indices().containsKey(copy.keptAs())
                        && findRetention(copy).isEmpty() && RetentionRules.needsRetention(copy, rules));
        if (!hasLasting) {
            return new Capacity(null);
        }
        var target = clusters.target();
        double disk = target.readDiskUsed();
        double shards = target.readShardsUsed();
        if (!RetentionRules.isRunningOut(disk, shards)) {
            return new Capacity(null);
        }
        return new Capacity(
                "%s keeps the copies of deleted indices forever, and uses %d %% of its fullest disk and %d %% of its shard limit."
                        .formatted(target.client().name(), Math.round(100 * disk), Math.round(100 * shards)) + " "
                        + SET_RETENTION + " Or delete " + RetiredCopy.PREFIX + "* indices yourself");
    }
}
