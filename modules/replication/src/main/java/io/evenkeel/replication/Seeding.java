package io.evenkeel.replication;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.ConcurrencyLimits;
import io.evenkeel.replication.definition.SyncMethod;
import io.evenkeel.replication.rules.Definition;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FollowedIndex;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.IndexRules;
import io.evenkeel.replication.rules.Seeds;
import io.evenkeel.replication.seed.SeedCleanup;
import io.evenkeel.replication.seed.SeedProgress;
import io.evenkeel.replication.seed.Seeder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the seeds of one {@link Replicator} in the background, and deletes their snapshots. A seed does not wait for
 * polls, because it must outlive both its source and its index. Thread-safe.
 */
final class Seeding {

    /** After a failed seed, how long an index that only a snapshot can copy waits for the next one. */
    private static final Duration RETRY_SEED_AFTER = Duration.ofMinutes(15);
    private static final Duration RETRY_CLEANUP_AFTER = Duration.ofSeconds(30);

    /** @param begin stores the seed if it is new, so that only the seeds with a slot are stored */
    private record Run(Seeder seeder, Job job, AtomicReference<ConcurrencyLimits.@Nullable Work> begin) {}

    private record GivenUp(String reason, Deadline until) {}

    private final Clusters clusters;
    private final long seedAbove;
    private final Executor threads;
    private final Consumer<String> events;
    private final SeedCleanup cleanup;
    private final Job cleaning;
    /** These three maps are keyed by index name. */
    private final Map<String, Run> runs = new ConcurrentHashMap<>();
    private final Map<String, GivenUp> givenUp = new ConcurrentHashMap<>();
    private final Map<String, String> advice = new ConcurrentHashMap<>();
    /** Whether the target may have a seed or a leftover. Otherwise a poll does not read them. */
    private final AtomicBoolean mayHaveSeeds = new AtomicBoolean(true);
    private volatile List<String> warnings = List.of();
    private volatile List<String> unselected = List.of();
    private volatile Deadline nextCleanup = Deadline.after(Duration.ZERO);
    private volatile boolean isClean;

    Seeding(Clusters clusters, Replicator.Settings settings, Executor threads, Consumer<String> events) {
        this.clusters = clusters;
        this.threads = threads;
        this.events = events;
        seedAbove = settings.pace().seedAbove();
        cleanup = new SeedCleanup(clusters, settings.selection(), events);
        cleaning = new Job(threads, clusters.target().counters(), _ -> Duration.ZERO);
    }

    /**
     * Continues the stored seeds, whichever process has begun them. Only the polling thread calls this method.
     *
     * @param isCreating whether an index lacks its copy, so that another process may be seeding it
     */
    void poll(IndexRules rules, boolean isCreating) throws ClusterException {
        advice.keySet().retainAll(rules.registry().links().keySet());
        givenUp.values().removeIf(failed -> failed.until().hasPassed());
        if (mayHaveSeeds.getAndSet(false) || isCreating || !unselected.isEmpty()) {
            try {
                resume(clusters.store().readSeeds(), rules);
            } catch (ClusterException failed) {
                mayHaveSeeds.set(true);
                throw failed;
            }
        }
        runs.forEach(this::start);
    }

    private void resume(Seeds seeds, IndexRules rules) throws ClusterException {
        unselected = cleanup.describeUnselected(seeds, rules);
        for (String name : seeds.running().keySet()) {
            if (cleanup.owns(name, rules.registry())) {
                if (runs.putIfAbsent(name, newRun(name)) == null) {
                    events.accept(name + ": continuing its seed from a snapshot");
                }
            }
        }
        isClean = seeds.leftovers().stream().noneMatch(each -> each.cluster().equals(rules.source().clusterUuid()));
        if (isClean) {
            warnings = List.of();
            return;
        }
        mayHaveSeeds.set(true);
        if (nextCleanup.hasPassed()) {
            cleaning.start(() -> {
                warnings = cleanup.deleteSnapshots(seeds);
                nextCleanup = Deadline.after(warnings.isEmpty() ? Duration.ZERO : RETRY_CLEANUP_AFTER);
            });
        }
    }

    private Run newRun(String name) {
        return new Run(new Seeder(clusters, name, events),
                new Job(threads, clusters.target().counters(), _ -> Duration.ZERO), new AtomicReference<>());
    }

    private synchronized void start(String name, Run run) {
        run.job().start(() -> clusters.limits().run(ConcurrencyLimits.Lane.SEED, () -> {
            var begin = run.begin().get();
            if (begin != null) {
                begin.run();
                run.begin().set(null);
            }
            run.seeder().run(run.job()::forgetFailures);
            String failure = run.seeder().failure();
            if (failure != null) {
                givenUp.put(name, new GivenUp(failure, Deadline.after(RETRY_SEED_AFTER)));
            }
            mayHaveSeeds.set(true);
            runs.remove(name, run);
        }));
    }

    /** See {@link CopyCreator.SeedOffer}. */
    boolean offer(IndexMetadata source, Definition definition, FollowedIndex link) throws ClusterException {
        String name = source.name();
        var failed = givenUp.get(name);
        advice.remove(name);
        return switch (SyncMethod.choose(clusters, source, definition, seedAbove,
                failed == null ? null : failed.reason())) {
            case SyncMethod.Snapshot(String repository) -> {
                var run = newRun(name);
                run.begin().set(() -> run.seeder().begin(link, repository));
                if (runs.putIfAbsent(name, run) == null) {
                    start(name, run);
                }
                yield true;
            }
            case SyncMethod.Documents(String text) -> {
                advice.compute(name, (_, _) -> text);
                yield false;
            }
        };
    }

    /** Returns whether a seed of this index is running, or waits for a slot. Nothing else may then change its copy. */
    boolean isActive(String name) {
        return runs.containsKey(name);
    }

    Optional<Failure> findFailure(String name) {
        var run = runs.get(name);
        return run == null ? Optional.empty() : run.job().findFailure();
    }

    @Nullable
    SeedProgress findProgress(String name) {
        var run = runs.get(name);
        return run == null ? null : run.seeder().progress();
    }

    /** Returns what would make the initial sync of this index faster, or null if nothing is known to. */
    @Nullable
    String findAdvice(String name) {
        var run = runs.get(name);
        return run == null ? advice.get(name) : run.seeder().advice();
    }

    /** Returns whether all seeds have ended and all snapshots are deleted, except for those that fail. */
    boolean isSettled() {
        // A run sets the flag before it is removed, so the flag is read second.
        return runs.values().stream().allMatch(run -> run.job().findFailure().isPresent())
                && ((isClean && !mayHaveSeeds.get()) || !warnings.isEmpty());
    }

    List<String> warnings() {
        return Stream.concat(warnings.stream(), unselected.stream()).toList();
    }
}
