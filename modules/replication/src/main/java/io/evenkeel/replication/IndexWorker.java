package io.evenkeel.replication;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.time.Durations;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.replication.IndexStatus.State;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.ConcurrencyLimits;
import io.evenkeel.replication.definition.CopyCloser;
import io.evenkeel.replication.definition.CopyCreator;
import io.evenkeel.replication.definition.Retirement;
import io.evenkeel.replication.rules.Caveat;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.FailureCode.Effect;
import io.evenkeel.replication.rules.IndexRules;
import io.evenkeel.replication.rules.OldAliases;
import io.evenkeel.replication.rules.Step;
import io.evenkeel.replication.seed.SeedProgress;
import io.evenkeel.replication.shard.VersionChoice;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Executes the {@link Step}s for one index name in the background, and derives the status of the index. At most one
 * step runs at a time. Only the polling thread of the {@link Replicator} may call this class.
 */
final class IndexWorker {

    /**
     * How long the source must stay closed before its copy is closed too. If the source is closed only briefly to
     * change a setting, the copy stays open, so that searches can fall back to it.
     */
    private static final Duration CLOSE_AFTER = Duration.ofMinutes(1);

    /** How long {@code evenkeel replicate --once} waits for an index that keeps failing and makes no progress. */
    static final Duration PATIENCE = Duration.ofMinutes(1);

    private final String name;
    private final Clusters clusters;
    private final Replicator.Settings settings;
    private final Executor threads;
    private final Consumer<String> events;
    private final Seeding seeding;
    private final CopyCloser closing;
    private final Job main;

    private final @Nullable ResyncRequest resync;
    private volatile boolean mayResync;
    private @Nullable IndexCopy copy;
    private boolean wasRunning;
    private boolean wasCopying;
    /** Whether a resync was still to be done when this poll began. */
    private boolean wasResyncDue;
    /** Whether an alias of the target still needs this copy. See {@link OldAliases}. */
    private boolean isKept;
    private Set<String> aliases = Set.of();
    private Instant aliasesSince;
    /** When the source index was first seen closed; null while it is open. */
    private @Nullable Instant closedSince;

    /**
     * The last close step that found both indices closed and the copy complete. An equal step is not executed again.
     */
    private volatile Step.@Nullable Close closed;
    private IndexStatus.Progress restored = IndexStatus.Progress.NONE;
    private long syncedWrites;
    private Deadline givesUp = Deadline.after(PATIENCE);

    /**
     * @param resync null unless an operator has requested a resync of this index. It runs at most once, and only if the
     *     index is stopped or its definition differs. The request lapses once the index has caught up without a
     *     difference
     */
    IndexWorker(String name, Clusters clusters, Replicator.Settings settings, Seeding seeding, Executor threads,
            Consumer<String> events, @Nullable ResyncRequest resync, Instant now) {
        this.seeding = seeding;
        this.name = name;
        this.clusters = clusters;
        this.settings = settings;
        this.threads = threads;
        this.events = events;
        this.resync = resync;
        mayResync = resync != null;
        aliasesSince = now;
        closing = new CopyCloser(clusters, settings.permit(), events);
        main = new Job(threads, clusters.target().counters(), _ -> Duration.ZERO);

    }

    /**
     * Records whether background work on this index is in flight. Call this before a poll reads the index metadata of
     * the clusters, because that metadata may show only part of the effect of a running step.
     */
    void beforePoll() {
        wasResyncDue = mayResync;
        wasRunning = main.isRunning() || seeding.isActive(name);
        wasCopying = copy != null && copy.isCopying();
    }

    /**
     * Records what a poll has read about this index.
     *
     * @param inSource the active primary shards of the source, by index UUID and shard number
     * @param inTarget the same for the target
     */
    void observe(Step step, Map<String, Map<Integer, ShardStats>> inSource,
            Map<String, Map<Integer, ShardStats>> inTarget, Instant at) {
        if (step instanceof Step.Close != (closedSince != null)) {
            closedSince = closedSince == null ? at : null;
            main.forgetFailures();
        }
        if (step instanceof Step.Follow(var source, var target)) {
            var current = copy;
            if (current == null || !current.uuid().equals(target.uuid())) {
                current = new IndexCopy(clusters, target, closing, new VersionChoice(settings.findKeepVersions(source)),
                        settings.pace().pollInterval(), threads);
                copy = current;
                main.forgetFailures();
            }
            if (!source.aliases().equals(aliases)) {
                aliases = source.aliases();
                aliasesSince = at;
            }

            current.observe(inSource.getOrDefault(source.uuid(), Map.of()),
                    inTarget.getOrDefault(target.uuid(), Map.of()), at);
        } else if (step instanceof Step.Create) {

            copy = null;
        } else if (step instanceof Step.FinishRetiring(var retired) && retired.deleted() == null) {
            copy = null;
        }
    }

    void setKept(boolean next) {
        isKept = next;
    }

    IndexStatus status(Step step) {
        var seed = seeding.findProgress(name);
        var progress = findProgress(seed);
        var failure = findFailure(step);
        long synced = copy == null ? 0 : copy.countSyncedWrites();
        if (failure.isEmpty() || synced != syncedWrites) {
            givesUp = Deadline.after(PATIENCE);
        }
        syncedWrites = synced;
        var state = failure.isPresent() ? stateAfter(failure.get()) : stateDuring(step, progress);
        var followed = findCopy(step);
        return new IndexStatus(name, state, progress, failure.orElse(null),
                followed == null ? List.of() : followed.definition().differences(), seed,
                state == State.SYNCING ? seeding.findAdvice(name) : null);
    }

    /** Between the end of a restore and the first read of its positions, it keeps the progress of the restore. */
    private IndexStatus.Progress findProgress(@Nullable SeedProgress seed) {
        if (seed != null && copy == null) {
            restored = seed.isRestoring() ? IndexStatus.Progress.of(seed) : IndexStatus.Progress.NONE;
            return IndexStatus.Progress.of(seed);
        }
        if (copy == null) {
            return restored;
        }
        var progress = copy.progress();
        if (progress.copiedWrites() > 0 || progress.writesAsOf() != null) {
            restored = IndexStatus.Progress.NONE;
        }
        return restored.writes() > 0 ? restored : progress;
    }

    private static State stateAfter(Failure failure) {
        return switch (failure.effect()) {
            case RETRY, YIELD, WAIT -> State.WAITING;
            case REFUSE -> State.REFUSED;
            case STOP -> State.STOPPED;
        };
    }

    private static State stateDuring(Step step, IndexStatus.Progress progress) {
        return switch (step) {
            case Step.AwaitSuccessor _,
                    Step.Retire _,
                    Step.FinishRetiring _ -> State.DELETED;
            case Step.Follow _ -> progress.completeAsOf() == null ? State.SYNCING : State.FOLLOWING;
            case Step.Close _ -> State.CLOSED;
            case Step.Create _,
                    Step.Open _,
                    Step.Refuse _,
                    Step.Stop _,
                    Step.Wait _ -> State.SYNCING;
        };
    }

    private @Nullable IndexCopy findCopy(Step step) {
        return step instanceof Step.Follow ? copy : null;
    }

    /**
     * Returns the ingest and search pipelines that the settings of the copy refer to, such as {@code pipelines.enrich}.
     */
    List<String> pipelines(Step step) {
        var followed = findCopy(step);
        return followed == null ? List.of() : followed.definition().pipelines();
    }

    /** Returns the shards that are not copied because the source is busy, has server errors or does not respond. */
    Set<Integer> findFailedBySource() {
        return copy == null ? Set.of() : copy.findFailedBySource(main.isFailedBy(clusters.source()));
    }

    /** Returns the caveats of the copy, or empty if the index is being copied and they are not known yet. */
    Optional<List<Caveat>> findCaveats(Step step) {
        var followed = findCopy(step);
        return followed == null ? Optional.of(List.of()) : followed.findCaveats();
    }

    private boolean needsResync(Step step) {
        return findCaveats(step).orElse(List.of()).stream().anyMatch(Caveat::needsResync);
    }

    private Optional<Failure> findFailure(Step step) {
        // If a resync is failing, its error is more useful than the reason why the index was stopped.
        var failure = main.findFailure();
        if (mayResync && failure.isPresent() && failure.get().effect() != Effect.STOP) {
            return failure;
        }
        return findCause(step);
    }

    private Optional<Failure> findCause(Step step) {
        return switch (step) {
            case Step.Refuse(var failure) -> Optional.of(failure);
            case Step.Stop(var failure) -> Optional.of(failure);
            case Step.Wait(var failure) -> Optional.of(failure);
            case Step.Follow _ -> findFollowFailure();
            case Step.Close close -> findCloseFailure(close);
            case Step.Open _ -> Optional.of(failureOrTransient("it has just been opened in the source"));
            case Step.AwaitSuccessor _ -> findStop();
            case Step.Create _,
                    Step.Retire _,
                    Step.FinishRetiring _ ->
                seeding.isActive(name) ? seeding.findFailure(name) : main.findFailure();
        };
    }

    private Optional<Failure> findFollowFailure() {
        var stop = findStop();
        if (stop.isPresent()) {
            return stop;
        }
        var failure = main.findFailure();
        if (failure.isPresent()) {
            return failure;
        }
        return copy == null ? Optional.empty() : copy.findShardFailure();
    }

    private Optional<Failure> findCloseFailure(Step.Close step) {
        if (step.equals(closed)) {
            return Optional.empty();
        }
        var blocker = findCloseBlocker(step);
        if (blocker.isPresent()) {
            return blocker;
        }
        return Optional.of(failureOrTransient("it has just been closed in the source"));
    }

    private Failure failureOrTransient(String message) {
        return main.findFailure().orElse(FailureCode.TRANSIENT.because(message));
    }

    /** Returns why the copy of a closed index must stay open for now. Sends no request. */
    private Optional<Failure> findCloseBlocker(Step.Close step) {
        if (!step.target().isOpen()) {
            return Optional.empty();
        }
        if (isKept) {
            return Optional.of(FailureCode.INDEX_CLOSED
                    .because("it is closed in the source. Its copy is open, because an alias still leads to it"));
        }
        var blocker = settings.permit().findCloseBlocker();
        if (blocker.isPresent()) {
            return Optional.of(FailureCode.INDEX_CLOSED
                    .because("it is closed in the source. Its copy is open, because " + blocker.get().message()));
        }
        if (!settings.isByHand()
                && clusters.clock().instant().isBefore(requireNonNull(closedSince).plus(CLOSE_AFTER))) {
            return Optional.of(FailureCode.INDEX_CLOSED
                    .because("it is closed in the source. Its copy follows after " + Durations.text(CLOSE_AFTER)));
        }
        return Optional.empty();
    }

    private Optional<Failure> findStop() {
        return copy == null ? Optional.empty() : copy.findStop();
    }

    private static boolean hasEffect(Optional<Failure> failure, Effect effect) {
        return failure.isPresent() && failure.get().effect() == effect;
    }

    /** Returns whether the copy has everything that the source had when the index received its current aliases. */
    boolean isReady(IndexStatus status) {
        return status.hasCaughtUpWith(aliasesSince) && status.hasFewRejected();
    }

    /**
     * Returns whether there is no reason to keep waiting for this index: either it has all writes from before this
     * process started, or it cannot catch up without an operator.
     */
    boolean isSettled(Step step, IndexStatus status, boolean streamDiffers) {
        if (status.follows() && !isKept && copy != null && copy.awaitsVersions()) {
            return false;
        }
        return switch (status.state()) {
            case SYNCING, FOLLOWING ->
                status.hasCaughtUpWith(aliasesSince) && !(wasResyncDue && (streamDiffers || needsResync(step)));
            case INCOMPLETE -> status.hasCaughtUpWith(aliasesSince) && !wasRunning && !mayResync;
            case DELETED -> step instanceof Step.AwaitSuccessor;
            case WAITING -> givesUp.hasPassed() || hasEffect(findFailure(step), Effect.WAIT);
            case CLOSED, REFUSED -> true;
            case STOPPED -> !wasRunning && !mayResync;
        };
    }

    /** @param streamDiffers whether the index belongs to a data stream that only a resync can make equal */
    void work(Step step, IndexStatus status, IndexRules rules, boolean streamDiffers) {
        boolean differs = streamDiffers || !status.differences().isEmpty() || needsResync(step);
        mayResync &= !status.follows() || differs;
        if (mayResync && (differs || hasEffect(findCause(step), Effect.STOP))) {
            change(() -> {
                requireNonNull(resync).runOnce(() -> new CopyCreator(clusters, events).resync(name, rules));
                mayResync = false;
            });
            return;
        }
        switch (step) {
            case Step.Refuse _,
                    Step.Stop _,
                    Step.Wait _,
                    Step.AwaitSuccessor _ -> {
            }
            case Step.Create create ->
                start(() -> new CopyCreator(clusters, events).create(create, rules, seeding::offer));
            case Step.Retire retire -> change(() -> new Retirement(clusters, events).afterDeletion(name, retire));
            case Step.FinishRetiring(var retired) -> change(() -> new Retirement(clusters, events).finish(retired));
            case Step.Close close -> close(close);
            case Step.Open open -> change(() -> closing.open(open));
            case Step.Follow follow -> follow(follow);
        }
    }

    private void change(ConcurrencyLimits.Work work) {
        start(() -> clusters.limits().run(ConcurrencyLimits.Lane.FOLLOW, work));
    }

    private void start(ConcurrencyLimits.Work work) {
        if (!wasRunning && !wasCopying && !seeding.isActive(name)) {
            main.start(work);
        }
    }

    private void close(Step.Close step) {
        if (!step.equals(closed) && findCloseBlocker(step).isEmpty() && (copy == null || !copy.isSearching())) {
            change(() -> {
                closing.close(step);
                closed = step.target().isOpen() ? null : step;
            });
        }
    }

    private void follow(Step.Follow step) {
        var current = requireNonNull(copy);
        // A stopped index is checked too: it keeps reading its stored positions, to notice when a rewind has replaced
        // them.
        if (current.needsCheck(step)) {
            main.start(current.check(step));
        } else if (!main.isRunning()) {
            main.forgetFailures();
        }
        if (!isKept) {
            current.startSearches(step);
        }
    }
}
