package io.evenkeel.replication.seed;

import static java.util.Objects.requireNonNull;

import io.evenkeel.elasticsearch.ClusterCall;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.client.ClusterResponse;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.elasticsearch.snapshot.SnapshotRepository;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.Parallel;
import io.evenkeel.replication.cluster.PrimaryShard;
import io.evenkeel.replication.rules.Catalog;
import io.evenkeel.replication.rules.FollowedIndex;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Seed;
import io.evenkeel.replication.rules.SeedRules;
import io.evenkeel.replication.rules.SeedRules.Occupant;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Takes the steps of the {@link Seed} of one index, which {@link SeedRules} chooses. Each step ends with a conditional
 * update of the stored seed, so it can be repeated after a crash, or by a second process. One thread takes the steps,
 * and any thread may read the progress.
 */
public final class Seeder {

    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);
    /** How long the requests to a repository may time out or be rejected as busy, while its cluster responds. */
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final Clusters clusters;
    private final String name;
    private final Consumer<String> events;
    private final SeedRestore restore;
    private final TransferWatch watch;
    private Duration pause = FIRST_PAUSE;
    /** The snapshot that this process has started or seen. If it is missing later, it has failed. */
    private @Nullable String started;
    private @Nullable Deadline patience;
    private volatile @Nullable String failure;

    /** @param events receives a message for each change to a cluster */
    public Seeder(Clusters clusters, String name, Consumer<String> events) {
        this.clusters = clusters;
        this.name = name;
        this.events = events;
        restore = new SeedRestore(clusters, name);
        watch = new TransferWatch(clusters, name);
    }

    /** Returns null until the snapshot has been started. */
    public @Nullable SeedProgress progress() {
        return watch.progress();
    }

    /** Returns which limit of an engine holds the seed back, or null if none is known to. */
    public @Nullable String advice() {
        return watch.advice();
    }

    /** Returns why this process has given the seed up, or null unless it has. */
    public @Nullable String failure() {
        return failure;
    }

    /** Stores a new seed, unless the index has one. */
    public void begin(FollowedIndex link, String repository) throws ClusterException {
        var seed = Seed.begin(link, repository, UUID.randomUUID());
        if (replace(null, seed)) {
            events.accept(name + ": seeding from a snapshot in repository " + repository);
        }
    }

    /**
     * Takes steps until the seed has ended.
     *
     * @param stepped runs after each step that has not failed
     */
    public void run(Runnable stepped) throws ClusterException, InterruptedException {
        while (step(true)) {
            stepped.run();
            clusters.limits().requireRunning();
        }
    }

    /**
     * Takes one step, or waits for a moment. Returns false if the index has no seed.
     *
     * @param usesSource false if the source may be gone. A restore that has begun is then finished, and any other seed
     *     ends
     */
    boolean step(boolean usesSource) throws ClusterException, InterruptedException {
        var seed = clusters.store().readSeeds().running().get(name);
        if (seed == null) {
            return false;
        }
        var link = usesSource ? clusters.store().readRegistry().links().get(name) : null;
        var occupant = restore.readOccupant();
        switch (SeedRules.next(seed, link, occupant)) {
            case NOTE -> withSource(seed, source -> note(seed, source));
            case UPLOAD -> withSource(seed, source -> upload(seed, source));
            case RESTORE -> withSource(seed, source -> startRestore(seed, source));
            case STORE_POSITIONS -> storePositions(seed, requireNonNull(occupant));
            case HAND_OVER -> {
                restore.handOver(seed, occupant);
                end(seed);
            }
            case DELETE_RESTORED -> restore.delete(requireNonNull(occupant));
            case GIVE_UP -> giveUp(seed,
                    SeedRules.MAX_ATTEMPTS + " attempts have failed, the last one because " + seed.discarded());
            case END -> end(seed);
        }
        return true;
    }

    /** Ends the seed instead of taking the step if the source has deleted, replaced or closed the index. */
    private void withSource(Seed seed, Parallel.Task<IndexMetadata> step)
            throws ClusterException, InterruptedException {
        Catalog catalog;
        try {
            catalog = clusters.source().state().readCatalog(name);
        } catch (ClusterException failed) {
            patience = null;
            throw failed;
        }
        var source = catalog.find(name, seed.sourceUuid());
        if (source == null || !source.isOpen() || !catalog.clusterUuid().equals(seed.sourceCluster())) {
            end(seed);
        } else {
            step.run(source);
        }
    }

    private void note(Seed seed, IndexMetadata source) throws ClusterException {
        var stats = clusters.source().readStats(source);
        var _ = replace(seed,
                seed.withNoted(IntStream.range(0, source.shards())
                        .mapToObj(shard -> new Seed.Shard(stats.get(shard).history(), source.primaryTerms().get(shard),
                                stats.get(shard).checkpoint()))
                        .toList()));
    }

    private void upload(Seed seed, IndexMetadata source) throws ClusterException, InterruptedException {
        var repository = new SnapshotRepository(clusters.source().client(), seed.repository());
        var response = ask(seed, () -> repository.describe(seed.snapshot()));
        if (SnapshotRepository.isMissing(response)) {
            startSnapshot(seed, repository);
        } else if (!response.isSuccess()) {
            reject(seed, response);
        } else {
            patience = null;
            started = seed.snapshot();
            var snapshot = response.body().at("/snapshots/0");
            switch (snapshot.path("state").asText()) {
                case "IN_PROGRESS" -> await(seed, false);
                case "SUCCESS" -> confirm(seed, source);
                default -> discard(seed, "the snapshot is " + snapshot.path("state").asText() + ": "
                        + snapshot.findPath("reason").asText("no reason is given").lines().findFirst().orElse(""));
            }
        }
    }

    private void startSnapshot(Seed seed, SnapshotRepository repository) throws ClusterException {
        if (seed.snapshot().equals(started)) {
            discard(seed, "the snapshot has failed, or was deleted");
            return;
        }
        var response = ask(seed, () -> repository.start(seed.snapshot(), name));
        if (response.isSuccess()) {
            started = seed.snapshot();
            // A process that has stalled may start the snapshot after another one has cleaned up.
            var current = clusters.store().readSeeds().running().get(name);
            if (current == null || !current.has(started)) {
                repository.delete(seed.snapshot());
            }
        } else if (!repository.describe(seed.snapshot()).isSuccess()) {
            // The snapshot does not exist, so a seed that ends here leaves nothing to delete.
            var unstarted = response.status() == 403 ? seed.withNoted(null) : seed;
            if (replace(seed, unstarted)) {
                reject(unstarted, response);
            }
        }
    }

    /** The snapshot is a page like any other: a replica promotion could still roll back what it contains. */
    private void confirm(Seed seed, IndexMetadata source) throws ClusterException, InterruptedException {
        var noted = requireNonNull(seed.noted());
        var stats = clusters.source().readStats(source);
        var shards = IntStream.range(0, source.shards())
                .mapToObj(number -> new PrimaryShard(clusters.source(), source, number, stats.get(number)))
                .toList();
        for (var shard : shards) {
            var before = noted.get(shard.number());
            if (shard.term() != before.term() || !shard.stats().history().equals(before.history())) {
                discard(seed, "shard " + shard.number() + " got a new primary during the snapshot");
                return;
            }
        }
        Parallel.forEach(shards, PrimaryShard::awaitDurable);
        var _ = replace(seed, seed.confirmed(stats.stream().map(ShardStats::maxSeqNo).toList()));
    }

    private void startRestore(Seed seed, IndexMetadata source) throws ClusterException {
        var repository = new SnapshotRepository(clusters.target().client(), seed.repository());
        var visible = ask(seed, () -> repository.describe(seed.snapshot()));
        if (SnapshotRepository.isMissing(visible)) {
            explainMissing(seed);
            return;
        }
        var original = clusters.source().state().readDefinition(source);
        // Check the name again right before the restore, which would overwrite a closed index.
        if (restore.readOccupant() != null) {
            return;
        }
        var response = visible.isSuccess() ? ask(seed, () -> restore.start(seed, original)) : visible;
        if (response.isSuccess()) {
            patience = null;
            pause = FIRST_PAUSE;
        } else if (restore.readOccupant() == null) {
            reject(seed, response);
        }
    }

    private void explainMissing(Seed seed) throws ClusterException {
        var source = clusters.source().client();
        if (SnapshotRepository.isMissing(new SnapshotRepository(source, seed.repository()).describe(seed.snapshot()))) {
            discard(seed, "the snapshot was deleted");
        } else {
            giveUp(seed, clusters.target().client().name() + " does not find the snapshot that " + source.name()
                    + " has taken. Register the repository with the same location in both clusters");
        }
    }

    private void storePositions(Seed seed, Occupant restored) throws ClusterException, InterruptedException {
        switch (restore.storePositions(seed, restored)) {
            case SeedRestore.Running _ -> await(seed, true);
            case SeedRestore.Failed(String reason) -> discard(seed, reason);
            case SeedRestore.Touched _ -> end(seed);
            case SeedRestore.Complete _ -> {
                if (replace(seed, seed.withCopy(restored.index()))) {
                    events.accept(name + ": restored in the target");
                }
            }
        }
    }

    private void await(Seed seed, boolean isRestoring) throws InterruptedException {
        watch.read(seed, isRestoring);
        Thread.sleep(pause);
        pause = Collections.min(List.of(pause.plus(FIRST_PAUSE), LONGEST_PAUSE));
    }

    /** Sends a request that reaches the storage of the repository, and so can time out while the cluster is healthy. */
    private ClusterResponse ask(Seed seed, ClusterCall<ClusterResponse> request) throws ClusterException {
        try {
            return request.send();
        } catch (ClusterException failed) {
            giveUpIfOverdue(seed, failed);
            throw failed;
        }
    }

    /** Reacts to an error of the repository. A refusal would recur, and a busy cluster gets some time. */
    private void reject(Seed seed, ClusterResponse response) throws ClusterException {
        var failed = response.failure();
        if (failed.kind() == ClusterException.Kind.REFUSED) {
            giveUp(seed, failed.getMessage());
        } else if (response.status() == 500) {
            discard(seed, failed.getMessage());
        } else {
            giveUpIfOverdue(seed, failed);
            throw failed;
        }
    }

    private void giveUpIfOverdue(Seed seed, ClusterException failed) throws ClusterException {
        if (patience == null) {
            patience = Deadline.after(PATIENCE);
        } else if (patience.hasPassed() && restore.readOccupant() == null) {
            giveUp(seed, failed.getMessage());
        }
    }

    private void discard(Seed seed, String reason) throws ClusterException {
        if (replace(seed, seed.retry(reason, UUID.randomUUID()))) {
            events.accept(name + ": discarded a snapshot, because " + reason);
        }
    }

    private void giveUp(Seed seed, String reason) throws ClusterException {
        if (seed.equals(clusters.store().readSeeds().running().get(name))) {
            failure = reason;
            end(seed);
        }
    }

    private void end(Seed seed) throws ClusterException {
        clusters.store().updateSeeds(seeds -> seeds.end(name, seed));
    }

    /** Returns false if another process has changed the seed in another way. */
    private boolean replace(@Nullable Seed expected, Seed next) throws ClusterException {
        return next
                .equals(clusters.store().updateSeeds(seeds -> seeds.replace(name, expected, next)).running().get(name));
    }
}
