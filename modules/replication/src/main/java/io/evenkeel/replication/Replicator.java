package io.evenkeel.replication;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.decision.policy.IndexPattern;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.definition.OwnSettings;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.replication.cluster.ApiCheck;
import io.evenkeel.replication.cluster.CatalogReader;
import io.evenkeel.replication.cluster.Cluster;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.Counters;
import io.evenkeel.replication.cluster.Pace;
import io.evenkeel.replication.definition.Permit;
import io.evenkeel.replication.definition.Reopening;
import io.evenkeel.replication.definition.RetiredCopies;
import io.evenkeel.replication.rules.AliasRules;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode.Effect;
import io.evenkeel.replication.rules.IndexRules;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.rules.RetiredCopy;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.replication.rules.Step;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps copies of some indices current. One thread polls the state and the statistics of both clusters, and starts work
 * in the background for the indices that have changed. Decision 0097 has the design.
 */
public final class Replicator implements AutoCloseable {

    private static final Duration RETRY_FIRST_POLL_AFTER = Duration.ofMillis(400);
    /**
     * Slow polls, as with many indices, take only a quarter of the time. But they add at most so much to the interval.
     */
    private static final int POLL_SHARE = 4;
    private static final Duration LONGEST_EXTENSION = Duration.ofSeconds(1);
    /** Polls that fail for a shorter time are not reported. A new index, for example, has no shard for a moment. */
    private static final Duration BRIEF_FAILURE = Duration.ofSeconds(5);
    private static final Duration STOP_WITHIN = Duration.ofSeconds(4);

    /**
     * @param refill patterns of the indices to resync if they are stopped, or if their definition differs
     * @param retention see {@link RetiredCopies}
     */
    public record Settings(Selection selection, List<String> refill, Pace pace, Map<String, Duration> retention,
            Permit permit) {

        /** Whether it runs outside the pipeline, and so must leave out what the pipeline replicates. */
        boolean isByHand() {
            return permit instanceof Permit.ByHand;
        }
    }

    /**
     * What one poll has read.
     *
     * @param inSource the active primaries of the indices that are being copied, by their UUID and the shard
     */
    public record Poll(Instant at, IndexRules rules, Map<String, Map<Integer, ShardStats>> inSource,
            List<IndexStatus> indices) {}

    private final Clusters clusters;
    private final Settings settings;
    private final Consumer<String> events;
    private final CatalogReader catalogs;
    private final Upkeep upkeep;
    private final OwnerCheck owners;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Map<String, IndexWorker> workers = new TreeMap<>();
    private volatile ReplicationStatus status =
            new ReplicationStatus(null, List.of(), List.of(), List.of(), List.of(), null, false);
    private volatile @Nullable Poll lastPoll;
    private boolean isFirstPoll = true;
    private boolean hasSettled;

    /** @param events gets a sentence for each change of the target other than a document, from any thread */
    public Replicator(Cluster source, Cluster target, Settings settings, InstantSource clock, Consumer<String> events) {
        this.settings = settings;
        this.events = events;
        clusters = new Clusters(source, target, settings.pace().parallel(), clock);
        catalogs = new CatalogReader(clusters, settings.selection(), Set.of());
        owners = new OwnerCheck(clusters);
        upkeep = new Upkeep(clusters, settings, events);
    }

    /** Only without {@link #start}. */
    public Plan plan() throws ClusterException {
        var rules = readRules();
        return Plan.read(clusters, rules, name -> mayRefill(name, rules));
    }

    /** @throws ClusterException if the first poll fails. After it, the replication retries by itself */
    public void start() throws ClusterException {
        if (settings.isByHand()) {
            startReopening();
        }
        startPolling(Deadline.after(BRIEF_FAILURE));
    }

    /** Makes one more attempt after {@link #start} has failed. */
    public void retryStart() throws ClusterException {
        startPolling(Deadline.after(Duration.ZERO));
    }

    private void startPolling(Deadline patience) throws ClusterException {
        while (isFirstPoll) {
            try {
                poll();
            } catch (ClusterException failed) {
                if (Failure.of(failed).effect() != Effect.RETRY || patience.hasPassed()
                        || !waitFor(Deadline.after(RETRY_FIRST_POLL_AFTER))) {
                    throw failed;
                }
            }
        }
        threads.execute(this::pollUntilClosed);
    }

    /** It comes before the first poll, which fails if the source is dead. The pipeline has its own. */
    private void startReopening() {
        var reopening = new Reopening(clusters.target(), settings.selection(), events);
        reopening.tryToFinishAbandoned(false);
        threads.execute(() -> {
            while (waitFor(Deadline.after(Reopening.INTERVAL))) {
                reopening.tryToFinishAbandoned(false);
            }
        });
    }

    /** Empty until the first check of the retired copies. Any thread may call it. */
    public Optional<RetiredCopies.Capacity> capacity() {
        return upkeep.capacity();
    }

    public Counters counters() {
        return clusters.target().counters();
    }

    public ReplicationStatus status() {
        return status;
    }

    /** Empty before the first one has succeeded. */
    public Optional<Poll> lastPoll() {
        return Optional.ofNullable(lastPoll);
    }

    private void pollUntilClosed() {
        var lastSuccess = Deadline.after(Duration.ZERO);
        var interval = settings.pace().pollInterval();
        var next = Deadline.after(interval);
        while (waitFor(next)) {
            long began = System.nanoTime();
            try {
                poll();
                lastSuccess = Deadline.after(Duration.ZERO);
            } catch (ClusterException failed) {
                report(Failure.of(failed), lastSuccess);
            } catch (RuntimeException bug) {
                report(Job.logBug(bug), lastSuccess);
            }
            next = new Deadline(began + Math.clamp(POLL_SHARE * (System.nanoTime() - began), interval.toNanos(),
                    interval.plus(LONGEST_EXTENSION).toNanos()));
        }
    }

    private void report(Failure failure, Deadline lastSuccess) {
        clusters.target().counters().countError(failure);
        if (lastSuccess.plus(BRIEF_FAILURE).hasPassed()) {
            status = status.failing(failure, lastSuccess.plus(IndexWorker.PATIENCE).hasPassed());
        }
    }

    /** Returns false at once if the replicator is closed. */
    private boolean waitFor(Deadline next) {
        try {
            return !closed.await(next.left().toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private IndexRules readRules() throws ClusterException {
        var rules = catalogs.read();
        if (isFirstPoll) {
            new ApiCheck(clusters.source().client()).requireSource();
            new ApiCheck(clusters.target().client()).requireTarget();
        }
        if (settings.isByHand()) {
            owners.require(rules);
        }
        return rules;
    }

    private void poll() throws ClusterException {
        var now = clusters.clock().instant();
        workers.values().forEach(IndexWorker::beforePoll);
        var rules = readRules();
        var names = rules.names();
        workers.keySet().retainAll(names);
        names.forEach(name -> workers.computeIfAbsent(name, _ -> new IndexWorker(name, clusters, settings, threads,
                events, isFirstPoll && mayRefill(name, rules), now)));

        var early = each((name, _) -> rules.next(name, _ -> false));
        var followed = early.values()
                .stream()
                .flatMap(step -> step instanceof Step.Follow follow ? Stream.of(follow) : Stream.empty())
                .toList();
        var inSource = clusters.source().readStats(followed.stream().map(Step.Follow::source).toList());
        var inTarget = clusters.target().readStats(followed.stream().map(Step.Follow::target).toList());
        workers.forEach((name, worker) -> worker.observe(requireNonNull(early.get(name)), inSource, inTarget, now));
        var ready = each((name, worker) -> worker.isReady(worker.status(requireNonNull(early.get(name)))));
        boolean isSourceWhole = followed.stream()
                .map(Step.Follow::source)
                .allMatch(index -> inSource.getOrDefault(index.uuid(), Map.of()).size() == index.shards());
        act(rules, name -> ready.getOrDefault(name, false), isSourceWhole, now);
        lastPoll = new Poll(now, rules, inSource, status.indices());
        if (isFirstPoll && !settings.refill().isEmpty() && names.stream().noneMatch(name -> mayRefill(name, rules))) {
            events.accept("Nothing to refill: no selected index matches " + String.join(", ", settings.refill()));
        }
        isFirstPoll = false;
    }

    private void act(IndexRules rules, Predicate<String> isReady, boolean isSourceWhole, Instant now)
            throws ClusterException {
        var steps = new TreeMap<String, Step>();
        var statuses = new TreeMap<String, IndexStatus>();
        boolean isSettled = true;
        for (var each : workers.entrySet()) {
            var worker = each.getValue();
            var step = rules.next(each.getKey(), isReady);
            var own = worker.status(step);
            isSettled &= worker.isSettled(step, own) && worker.isReady(own) == isReady.test(each.getKey());
            statuses.put(each.getKey(), own);
            steps.put(each.getKey(), switch (own.state()) {
                case STOPPED -> new Step.Stop(requireNonNull(own.failure()));
                case REFUSED -> new Step.Refuse(requireNonNull(own.failure()));
                case FILLING, FOLLOWING, INCOMPLETE, CLOSED, DELETED, WAITING -> step;
            });
            worker.work(step, own, rules);
        }
        var aliases = new AliasRules(rules.source(), rules.target(), steps, isReady);
        isSettled &= upkeep.run(rules, aliases, statuses, isSourceWhole, isSettled && !hasSettled);
        hasSettled |= isSettled;
        // The backing indices of a data stream share one label.
        var byLabel = new TreeMap<String, IndexStatus>();
        workers.forEach((name, worker) -> byLabel.put(Selection.label(name), requireNonNull(statuses.get(name))
                .withDifferences(upkeep.describeOutdated(worker.pipelines(requireNonNull(steps.get(name)))))));
        status = new ReplicationStatus(now, List.copyOf(byLabel.values()), findRetired(rules), upkeep.problems(),
                findWarnings(rules), null, isSettled);
    }

    private List<String> findRetired(IndexRules rules) {
        return rules.registry()
                .retired()
                .stream()
                .filter(settings.selection()::covers)
                .map(RetiredCopy::keptAs)
                .filter(rules.target().indices()::containsKey)
                .toList();
    }

    private List<String> findWarnings(IndexRules rules) {
        var ignored = rules.findIgnored()
                .stream()
                .map(name -> "the stored state lists " + name
                        + ", which is outside the selection, so replication ignores"
                        + " it. If it is an old copy, delete it in the target, or select it by name."
                        + " Otherwise check who can write " + Registry.INDEX);
        // A cluster of the configuration can also have settings for other services.
        var unused = clusters.target()
                .ownSettings()
                .entries()
                .stream()
                .map(OwnSettings.Entry::pattern)
                .distinct()
                .filter(pattern -> settings.isByHand()
                        && rules.names().stream().noneMatch(name -> IndexPattern.matches(pattern, name)))
                .map(pattern -> "the own settings for " + pattern + " apply to no selected index");
        return Stream
                .of(unused, upkeep.warnings().stream(),
                        workers.values().stream().flatMap(each -> each.findWarning().stream()), ignored)
                .flatMap(lines -> lines)
                .toList();
    }

    private <T> Map<String, T> each(BiFunction<String, IndexWorker, T> value) {
        return workers.entrySet()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> value.apply(each.getKey(), each.getValue())));
    }

    private boolean mayRefill(String name, IndexRules rules) {
        var source = rules.source().indices().get(name);
        var aliases = source == null ? Set.<String>of() : source.aliases();
        return settings.refill().stream().map(IndexPattern::parse).anyMatch(pattern -> pattern.selects(name, aliases));
    }

    /** Makes what has been copied searchable. */
    public void refreshCopies() throws ClusterException {
        for (var index : status.indices()) {
            if (index.follows()) {
                clusters.target().index(index.index()).refresh();
            }
        }
    }

    /** Lets running batches end, for a few seconds. The positions are stored in any case. */
    @Override
    public void close() {
        clusters.limits().stop();
        closed.countDown();
        threads.shutdown();
        try {
            var _ = threads.awaitTermination(STOP_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
