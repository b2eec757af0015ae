package io.evenkeel.replication;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.replication.cluster.Cluster;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.Primary;
import io.evenkeel.replication.definition.IndexDefinition;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.Freshness;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.Step;
import io.evenkeel.replication.shard.ShardCopy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Follows the shards of one index and its copy. One thread may copy while another one searches for deletes. */
final class IndexCopy {

    private static final Duration RETRY_REJECTED_AFTER = Duration.ofSeconds(30);

    /** A search for deletes keeps a number for each document that is not copied yet. */
    private static final int MAX_BACKLOG_FOR_DELETES = 100_000;

    private final Clusters clusters;
    private final String uuid;
    private final IndexDefinition definition;
    private final List<ShardCopy> shards;
    private final List<Freshness> freshness;
    private volatile List<ShardStats> inSource = List.of();
    private volatile Deadline nextRetry = Deadline.after(Duration.ZERO);
    /** The stored positions count only after this process, or another one at work, has checked them. */
    private volatile boolean isVerified;

    @FunctionalInterface
    private interface ShardWork {

        void run(ShardCopy shard, Primary source, Primary target) throws ClusterException, InterruptedException;
    }

    IndexCopy(Clusters clusters, IndexMetadata copy) {
        this.clusters = clusters;
        uuid = copy.uuid();
        definition = new IndexDefinition(clusters);
        shards = IntStream.range(0, copy.shards())
                .mapToObj(number -> new ShardCopy(clusters, definition, copy, number))
                .toList();
        freshness = Stream.generate(Freshness::new).limit(copy.shards()).toList();
    }

    String uuid() {
        return uuid;
    }

    /** @param at a time before the statistics were read */
    void observe(List<ShardStats> source, Instant at) {
        inSource = source;
        IntStream.range(0, shards.size())
                .forEach(number -> freshness.get(number).observe(source.get(number).maxSeqNo(), at));
    }

    /** From the statistics alone, so that an idle index costs no request of its own. */
    boolean hasWork(Step.Follow step, List<ShardStats> source, List<ShardStats> target) {
        return !isVerified || !definition.isCurrent(step.source(), step.target()) || IntStream.range(0, shards.size())
                .anyMatch(number -> hasWork(number, step.source(), source.get(number), target.get(number)));
    }

    private boolean hasWork(int number, IndexMetadata index, ShardStats source, ShardStats target) {
        return shards.get(number).mayBeOutdated() || shards.get(number)
                .position()
                .map(position -> !position.explains(source, index.primaryTerms().get(number), target)
                        || position.needsRead(source) || (!position.rejected().isEmpty() && nextRetry.hasPassed()))
                .orElse(true);
    }

    /** Copies what the source has now. No shard is written before all of them are checked. */
    void copy(Step.Follow step) throws ClusterException, InterruptedException {
        var original = clusters.source().reread(step.source());
        var copy = clusters.target().reread(step.target());
        var sources = primaries(clusters.source(), original);
        var targets = primaries(clusters.target(), copy);
        var busy = IntStream.range(0, shards.size())
                .filter(number -> hasWork(number, original, sources.get(number).stats(), targets.get(number).stats()))
                .boxed()
                .toList();
        try {
            inParallel(busy, sources, targets, (shard, source, target) -> clusters.limits().runBatch(() -> {
                shard.verify(source, target);
                shard.audit(source, target);
            }));
        } catch (ClusterException failed) {
            isVerified |= Failure.of(failed).code() == FailureCode.TAKEN_OVER;
            throw failed;
        }
        clusters.limits().runBatch(() -> {
            var _ = definition.follow(original, copy);
            if (busy.stream()
                    .anyMatch(number -> shards.get(number)
                            .position()
                            .orElseThrow()
                            .needsRead(sources.get(number).stats()))) {
                clusters.source().index(original.name()).refresh();
            }
        });
        inParallel(busy, sources, targets, ShardCopy::replaceOutdated);
        if (nextRetry.hasPassed() && positions().anyMatch(position -> !position.rejected().isEmpty())) {
            // First, so that a retry which fails holds up no other document.
            nextRetry = Deadline.after(RETRY_REJECTED_AFTER);
            inParallel(busy, sources, targets, ShardCopy::retryRejected);
        }
        isVerified = true;
        inParallel(busy, sources, targets, ShardCopy::copy);
        refreshIfItDoesNotItself(original, copy);
    }

    private static List<Primary> primaries(Cluster cluster, IndexMetadata index) throws ClusterException {
        var stats = cluster.readStats(index);
        return IntStream.range(0, stats.size())
                .mapToObj(number -> new Primary(cluster, index, number, stats.get(number)))
                .toList();
    }

    /** Of several failures, it throws the one that most needs a person. */
    private void inParallel(List<Integer> numbers, List<Primary> sources, List<Primary> targets, ShardWork work)
            throws ClusterException, InterruptedException {
        var tasks = numbers.stream().<Callable<Optional<ClusterException>>>map(number -> () -> {
            try {
                work.run(shards.get(number), sources.get(number), targets.get(number));
                return Optional.empty();
            } catch (ClusterException failed) {
                return Optional.of(failed);
            }
        }).toList();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var failures = new ArrayList<ClusterException>();
            for (var task : threads.invokeAll(tasks)) {
                task.get().ifPresent(failures::add);
            }
            if (!failures.isEmpty()) {
                throw Collections.max(failures, Comparator.comparing(failed -> Failure.of(failed).effect()));
            }
        } catch (ExecutionException bug) {
            throw new IllegalStateException("failed to copy a shard", bug);
        }
    }

    /** The application refreshes such an index when it needs to, but only in the source. */
    private void refreshIfItDoesNotItself(IndexMetadata original, IndexMetadata copy) throws ClusterException {
        if (!definition.follow(original, copy).refreshesItself()) {
            clusters.target().index(copy.name()).refresh();
        }
    }

    /** The positions of the shards in which a search for deletes is due, by their numbers. */
    Map<Integer, Position> findPendingDeletes() {
        var source = inSource;
        var due = new TreeMap<Integer, Position>();
        for (int number = 0; isVerified && findStop().isEmpty() && number < source.size(); number++) {
            var position = shards.get(number).position().orElse(null);
            if (position != null && position.mayLackDeletes() && position.outdated().isEmpty()
                    && source.get(number).maxSeqNo() - position.source().copiedUpTo() < MAX_BACKLOG_FOR_DELETES) {
                due.put(number, position);
            }
        }
        return due;
    }

    void searchForDeletes(Step.Follow step) throws ClusterException, InterruptedException {
        clusters.limits().runSearch(() -> {
            var due = findPendingDeletes();
            clusters.target().index(step.target().name()).refresh();
            for (var shard : due.entrySet()) {
                shards.get(shard.getKey()).searchForDeletes(step.source(), step.target(), shard.getValue());
            }
            refreshIfItDoesNotItself(step.source(), step.target());
        });
    }

    private Stream<Position> positions() {
        return shards.stream().flatMap(shard -> shard.position().stream());
    }

    Optional<Failure> findStop() {
        return positions().map(Position::stopped).filter(Objects::nonNull).findFirst();
    }

    IndexStatus.Progress progress() {
        var times = IntStream.range(0, shards.size())
                .mapToObj(number -> shards.get(number)
                        .position()
                        .filter(position -> position.outdated().isEmpty())
                        .flatMap(position -> freshness.get(number).completeAsOf(position.source().deletedUpTo())))
                .flatMap(Optional::stream)
                .toList();
        var examples = positions().flatMap(position -> position.rejected().entrySet().stream())
                .filter(rejected -> rejected.getValue().reason() != null)
                .map(rejected -> "document " + rejected.getKey() + ": " + rejected.getValue().reason());
        return new IndexStatus.Progress(positions().mapToLong(position -> position.target().documents()).sum(),
                positions().mapToLong(position -> position.source().copiedUpTo() + 1).sum(),
                inSource.stream().mapToLong(shard -> shard.maxSeqNo() + 1).sum(),
                isVerified && times.size() == shards.size() ? Collections.min(times) : null,
                positions().mapToLong(position -> position.rejected().size()).sum(),
                examples.limit(IndexStatus.EXAMPLES).toList());
    }
}
