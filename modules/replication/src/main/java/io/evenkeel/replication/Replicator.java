package io.evenkeel.replication;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.decision.policy.IndexPattern;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Concurrently;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.definition.PerClusterSettings;
import io.evenkeel.elasticsearch.index.BackingIndex;
import io.evenkeel.elasticsearch.index.IndexClient;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.replication.cluster.ApiCheck;
import io.evenkeel.replication.cluster.CatalogReader;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.Counters;
import io.evenkeel.replication.cluster.Pace;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.definition.CopyReopener;
import io.evenkeel.replication.definition.DefinitionCopy;
import io.evenkeel.replication.definition.PendingAliases;
import io.evenkeel.replication.definition.Permit;
import io.evenkeel.replication.definition.RetiredCopies;
import io.evenkeel.replication.rules.AliasRules;
import io.evenkeel.replication.rules.Caveat;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode.Effect;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.IndexRules;
import io.evenkeel.replication.rules.OldAliases;
import io.evenkeel.replication.rules.PendingAlias;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.rules.RetiredCopy;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.replication.rules.Step;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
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
import org.jspecify.annotations.Nullable;

/**
 * Keeps the selected indices of a target cluster in sync with a source cluster. This is the entry point for both
 * {@code evenkeel replicate} and the pipeline. The protocol is described in docs/understand/replication.md.
 *
 * <p>
 * One thread polls the cluster state and the shard statistics of both clusters. At each poll, {@link IndexRules}
 * chooses a step for each index, and an {@link IndexWorker} executes that step in the background on virtual threads.
 * {@link MetadataSync} then handles aliases, definitions and expired copies on the polling thread.
 *
 * <p>
 * All durable state is in the target, and every change to it is a conditional write. So a replicator can be killed at
 * any time, and two replicators for the same indices are safe: the one that finds its state changed backs off. Any
 * thread may read the {@link #status}.
 */
public final class Replicator implements AutoCloseable {

    private static final Duration RETRY_FIRST_POLL_AFTER = Duration.ofMillis(400);
    /**
     * The poll interval is at least this many times the duration of the last poll, so that slow polls, as with many
     * indices, take only a quarter of the time. The interval grows by at most {@code LONGEST_EXTENSION}.
     */
    private static final int POLL_SHARE = 4;
    private static final Duration LONGEST_EXTENSION = Duration.ofSeconds(1);
    /**
     * Polls that fail for less than this time are not reported. A new index, for example, briefly has no active shard.
     */
    private static final Duration BRIEF_FAILURE = Duration.ofSeconds(5);
    private static final Duration STOP_WITHIN = Duration.ofSeconds(4);

    /**
     * What to replicate, and how.
     *
     * @param resync patterns of the indices to resync if they are stopped or their definition differs
     * @param retention see {@link RetiredCopies}
     * @param keepVersions by pattern, whether the copies get the versions of their sources. Replication decides for the
     *     other patterns
     */
    public record Settings(Selection selection, List<String> resync, Pace pace, Map<String, Duration> retention,
            Map<String, Boolean> keepVersions, Permit permit) {

        @Nullable
        Boolean findKeepVersions(IndexMetadata source) {
            // A data stream accepts no external versions.
            return source.isBacking()
                    ? Boolean.FALSE
                    : selection.findPattern(source).map(keepVersions::get).orElse(null);
        }

        /**
         * Returns whether replication was started with {@code evenkeel replicate} instead of by the pipeline. It must
         * then not touch the indices that the pipeline replicates.
         */
        boolean isByHand() {
            return permit instanceof Permit.ByHand;
        }
    }

    /**
     * The data that one poll has read.
     *
     * @param inSource the active primary shards of the indices that are being copied, by index UUID and shard number
     * @param failedBySource the shards for which the source fails replication's reads, by index name
     * @param pendingAliases the aliases that wait for a copy to catch up
     */
    public record Poll(Instant at, IndexRules rules, Map<String, Map<Integer, ShardStats>> inSource,
            Map<String, Set<Integer>> failedBySource, List<IndexStatus> indices, List<PendingAlias> pendingAliases) {}

    private final Clusters clusters;
    private final Settings settings;
    private final Consumer<String> events;
    private final CatalogReader catalogs;
    private final MetadataSync metadataSync;
    private final OwnerCheck owners;
    private final Seeding seeding;
    private final GenerationsAhead ahead;
    private final OldAliases oldAliases = new OldAliases();
    private final PendingAliases pendingAliases;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Map<String, IndexWorker> workers = new TreeMap<>();
    private final Map<String, ResyncRequest> resyncs = new HashMap<>();
    private volatile ReplicationStatus status =
            new ReplicationStatus(null, List.of(), List.of(), List.of(), List.of(), null, false);
    private volatile List<IndexStatus> copies = List.of();
    private volatile @Nullable Poll lastPoll;
    private volatile @Nullable List<String> caveats;
    private boolean isFirstPoll = true;
    private boolean hasCheckedApis;
    private boolean hasSettled;

    /**
     * @param events receives a message for each change to the target other than a document write. It may be called from
     *     any thread
     */
    public Replicator(ReplicatedCluster source, ReplicatedCluster target, Settings settings, InstantSource clock,
            Consumer<String> events) {
        this.settings = settings;
        this.events = events;
        clusters = new Clusters(source, target, settings.pace().parallel(), clock);
        catalogs = new CatalogReader(clusters, settings.selection(), Set.of());
        owners = new OwnerCheck(clusters);
        ahead = new GenerationsAhead(target);
        seeding = new Seeding(clusters, settings, threads, events);
        pendingAliases = new PendingAliases(clusters.source());
        metadataSync = new MetadataSync(clusters, settings, events);
    }

    /** Computes a dry run. Do not call this on a replicator that has been {@linkplain #start started}. */
    public Plan plan() throws ClusterException {
        return plan(List.of());
    }

    /** @param adopted the definitions that a dry run of {@link #adopt} has listed */
    public Plan plan(List<String> adopted) throws ClusterException {
        var rules = readRules();
        return Plan.read(clusters, rules, settings.pace(), settings.retention(), name -> mayResync(name, rules),
                adopted);
    }

    /**
     * {@linkplain DefinitionCopy#adopt Hands definitions of the target over} to replication. Call this before
     * {@link #start}.
     */
    public DefinitionCopy.Result adopt(List<String> patterns, boolean isDryRun) throws ClusterException {
        var copied = plan().indices()
                .stream()
                .filter(entry -> entry.action() == Plan.Action.CREATE || entry.action() == Plan.Action.CONTINUE)
                .map(Plan.Entry::index);
        return new DefinitionCopy(clusters, settings.selection(), copied.toList(), isDryRun).adopt(patterns);
    }

    /**
     * Runs the first poll on the calling thread, and then keeps polling in the background.
     *
     * @throws ClusterException if the first poll fails. Later failures are retried automatically
     */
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

    /**
     * Starts reopening copies that were left closed. This must precede the first poll, which fails if the source is
     * down. The pipeline runs its own {@link CopyReopener}.
     */
    private void startReopening() {
        var reopening = new CopyReopener(clusters.target(), settings.selection(), events);
        reopening.tryToFinishAbandoned(false);
        threads.execute(() -> {
            while (waitFor(Deadline.after(CopyReopener.INTERVAL))) {
                reopening.tryToFinishAbandoned(false);
            }
        });
    }

    /**
     * Returns the result of the last check of whether retired copies are filling up the target, or empty before the
     * first check. Any thread may call this.
     */
    public Optional<RetiredCopies.Capacity> capacity() {
        return metadataSync.capacity();
    }

    /**
     * Describes the {@linkplain Caveat caveats} of all copies. Returns empty while none is known and some copy has not
     * been checked yet. Any thread may call this.
     */
    public Optional<List<String>> caveats() {
        return Optional.ofNullable(caveats);
    }

    public Counters counters() {
        return clusters.target().counters();
    }

    public ReplicationStatus status() {
        return status;
    }

    /** Like {@link #status}, but it lists each generation of a data stream under its own name. */
    public ReplicationStatus statusOfCopies() {
        return status.withIndices(copies);
    }

    /** Returns the last successful poll, or empty before the first one. */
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

    /** Waits until the deadline. Returns false immediately if the replicator is closed. */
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
        if (!hasCheckedApis) {
            checkApis();
        }
        if (settings.isByHand()) {
            owners.require(rules);
        }
        return rules;
    }

    /**
     * In the pipeline, a busy source only postpones this check. It still serves the polls, and those show that it takes
     * no writes.
     */
    private void checkApis() throws ClusterException {
        try {
            new ApiCheck(clusters.source().client()).requireSource();
            new ApiCheck(clusters.target().client()).requireTarget();
            hasCheckedApis = true;
        } catch (ClusterException failed) {
            if (settings.isByHand() || !failed.isUnavailable(clusters.source().client().name())) {
                throw failed;
            }
        }
    }

    private void poll() throws ClusterException {
        var now = clusters.clock().instant();
        workers.values().forEach(IndexWorker::beforePoll);
        var rules = readRules();
        if (isFirstPoll && !rules.adopt(rules.registry()).equals(rules.registry())) {
            clusters.store().update(rules::adopt);
            rules = readRules();
        }
        poll(rules, now);
    }

    private void poll(IndexRules rules, Instant now) throws ClusterException {
        var names = rules.names();
        workers.keySet().retainAll(names);
        for (String name : names) {
            workers.computeIfAbsent(name, _ -> new IndexWorker(name, clusters, settings, seeding, threads, events,
                    findResync(name, rules), now));
        }

        var early = each((name, _) -> rules.next(name, _ -> false));
        metadataSync.beforeCreation(rules, early);
        seeding.poll(rules, early.values().stream().anyMatch(Step.Create.class::isInstance));
        var followed = new ArrayList<Step.Follow>();
        for (var step : early.values()) {
            if (step instanceof Step.Follow follow) {
                followed.add(follow);
            }
        }
        var inSource = clusters.source().readStats(followed.stream().map(Step.Follow::source).toList());
        var inTarget = clusters.target().readStats(followed.stream().map(Step.Follow::target).toList());
        workers.forEach((name, worker) -> worker.observe(requireNonNull(early.get(name)), inSource, inTarget, now));
        var ready = each((name, worker) -> worker.isReady(worker.status(requireNonNull(early.get(name)))));
        boolean isSourceWhole = followed.stream()
                .map(Step.Follow::source)
                .allMatch(index -> inSource.getOrDefault(index.uuid(), Map.of()).size() == index.shards());
        var stats = new HashMap<>(inTarget);
        stats.putAll(inSource);
        var kept = oldAliases.update(rules, stats, settings.permit()::aliasGrace, settings.permit().isSwitching(), now);
        var decisions = act(rules, name -> ready.getOrDefault(name, false), isSourceWhole, kept, now);
        lastPoll = new Poll(now, rules, inSource, each((_, worker) -> worker.findFailedBySource()), copies,
                settings.isByHand() ? List.of() : pendingAliases.update(rules, decisions, inSource));
        if (isFirstPoll && !settings.resync().isEmpty() && names.stream().noneMatch(name -> mayResync(name, rules))) {
            events.accept("Nothing to resync: no selected index matches " + String.join(", ", settings.resync()));
        }
        isFirstPoll = false;
    }

    /** Returns what it has decided about the aliases. */
    private List<AliasRules.Decision> act(IndexRules rules, Predicate<String> isReady, boolean isSourceWhole,
            OldAliases.Kept kept, Instant now) throws ClusterException {
        var written = ahead.findWritten(rules);
        var streamCaveats = rules.findStreamCaveats();
        var differing = new HashSet<>(streamCaveats.keySet());
        written.forEach(index -> differing.add(rules.label(index.index())));
        var steps = new TreeMap<String, Step>();
        var statuses = new TreeMap<String, IndexStatus>();
        boolean isSettled = seeding.isSettled();
        for (var each : workers.entrySet()) {
            var worker = each.getValue();
            var step = kept.postpone(each.getKey(), rules.next(each.getKey(), isReady));
            worker.setKept(kept.copies().contains(each.getKey()));
            var own = worker.status(step);
            boolean streamDiffers = differing.contains(rules.label(each.getKey()));
            // The generations of a data stream are created in order, so a later one shares the fate of the next one.
            if (!(step instanceof Step.Create) || isNext(each.getKey(), rules)) {
                isSettled &= worker.isSettled(step, own, streamDiffers)
                        && worker.isReady(own) == isReady.test(each.getKey());
                worker.work(step, own, rules, streamDiffers);
            }
            statuses.put(each.getKey(), own);
            steps.put(each.getKey(), switch (own.state()) {
                case STOPPED -> new Step.Stop(requireNonNull(own.failure()));
                case REFUSED -> new Step.Refuse(requireNonNull(own.failure()));
                case SYNCING, FOLLOWING, INCOMPLETE, CLOSED, DELETED, WAITING -> step;
            });
        }
        var aliases = new AliasRules(rules.source(), rules.target(), steps, isReady, kept.aliases());
        var decisions = aliases.decide();
        isSettled &= metadataSync.run(rules, aliases, decisions, statuses, isSourceWhole, isSettled && !hasSettled);
        hasSettled |= isSettled;
        var all = new ArrayList<>(written);
        workers.forEach((name, worker) -> all.add(requireNonNull(statuses.get(name))
                .withDifferences(metadataSync.describeOutdated(worker.pipelines(requireNonNull(steps.get(name)))))));
        copies = List.copyOf(all);
        caveats = describeCaveats(steps, streamCaveats);
        status = new ReplicationStatus(now, StreamStatus.merge(all, rules::label), findRetired(rules),
                metadataSync.problems(), findWarnings(rules), null, isSettled);
        return decisions;
    }

    private static boolean isNext(String name, IndexRules rules) {
        if (!BackingIndex.isName(name)) {
            return true;
        }
        var next = rules.streams().findNext(rules.label(name));
        return next.isEmpty() || next.get().name().equals(name);
    }

    private @Nullable List<String> describeCaveats(Map<String, Step> steps, Map<String, Caveat> ofStreams) {
        var described = new ArrayList<>(metadataSync.caveats());
        ofStreams.forEach((stream, caveat) -> described.add(caveat.describe(stream)));
        boolean isKnown = true;
        for (var each : workers.entrySet()) {
            var own = each.getValue().findCaveats(requireNonNull(steps.get(each.getKey())));
            isKnown &= own.isPresent();
            own.orElse(List.of()).forEach(caveat -> described.add(caveat.describe(each.getKey())));
        }
        return isKnown || !described.isEmpty() ? List.copyOf(described) : null;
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
        var warnings = new ArrayList<>(caveats().orElse(List.of()));
        // Only "evenkeel replicate" warns about per-cluster settings that match no selected index. In the pipeline,
        // such settings may belong to other services.
        if (settings.isByHand()) {
            warnings.addAll(describeUnusedSettings(rules));
        }
        warnings.addAll(metadataSync.warnings());
        warnings.addAll(seeding.warnings());
        for (String name : rules.findIgnored()) {
            warnings.add("the stored state lists " + name + ", which is outside the selection, so replication ignores"
                    + " it. If it is an old copy, delete it in the target, or select it by name."
                    + " Otherwise check who can write " + Registry.INDEX);
        }
        return List.copyOf(warnings);
    }

    private List<String> describeUnusedSettings(IndexRules rules) {
        return clusters.target()
                .ownSettings()
                .entries()
                .stream()
                .map(PerClusterSettings.Entry::pattern)
                .distinct()
                .filter(pattern -> rules.names()
                        .stream()
                        .noneMatch(name -> IndexPattern.matches(pattern, rules.label(name))))
                .map(pattern -> "the per-cluster settings for " + pattern + " apply to no selected index")
                .toList();
    }

    private <T> Map<String, T> each(BiFunction<String, IndexWorker, T> value) {
        return workers.entrySet()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> value.apply(each.getKey(), each.getValue())));
    }

    private @Nullable ResyncRequest findResync(String name, IndexRules rules) {
        return isFirstPoll && mayResync(name, rules)
                ? resyncs.computeIfAbsent(rules.label(name), _ -> new ResyncRequest())
                : null;
    }

    private boolean mayResync(String name, IndexRules rules) {
        var source = rules.source().indices().get(name);
        var aliases = source == null ? Set.<String>of() : source.aliases();
        return settings.resync()
                .stream()
                .map(IndexPattern::parse)
                .anyMatch(pattern -> pattern.selects(rules.label(name), aliases));
    }

    /** Refreshes the copies, so that all copied documents become searchable. */
    public void refreshCopies() throws ClusterException {
        var _ = Concurrently.map(status.indices().stream().filter(IndexStatus::follows).toList(), Concurrently.READS,
                index -> {
                    // The name may be that of a data stream with closed generations.
                    new IndexClient(clusters.target().client(), index.index(), true).refresh();
                    return index;
                });
    }

    /**
     * Stops replication, and waits a few seconds for batches in flight. No progress is lost if they do not finish,
     * because the positions are stored with each batch.
     */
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
