package io.evenkeel.replication;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.time.Durations;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.replication.IndexStatus.State;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.Limits;
import io.evenkeel.replication.definition.Closing;
import io.evenkeel.replication.definition.Creation;
import io.evenkeel.replication.definition.Retirement;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.FailureCode.Effect;
import io.evenkeel.replication.rules.IndexRules;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.replication.rules.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Carries out the steps for one name in the background. For the thread of the {@link Replicator}. */
final class IndexWorker {

    /** A source that is closed only to change a setting keeps its open copy, to which searches can fall back. */
    private static final Duration CLOSE_AFTER = Duration.ofMinutes(1);

    /** How long {@code --once} waits for an index that fails and makes no progress. */
    static final Duration PATIENCE = Duration.ofMinutes(1);

    private final String name;
    private final Clusters clusters;
    private final Replicator.Settings settings;
    private final Executor threads;
    private final Consumer<String> events;
    private final Closing closing;
    private final Job main;

    private volatile boolean mayRefill;
    private @Nullable IndexCopy copy;
    private boolean wasRunning;
    private boolean wasCopying;
    /** The UUID of the source index when its copy was last seen complete or stopped. */
    private @Nullable String knownSource;
    private @Nullable String currentSource;
    private Set<String> aliases = Set.of();
    private Instant aliasesSince;
    /** Null while the source is open. */
    private @Nullable Instant closedSince;

    /** The step at which both indices were found closed, and the copy complete. */
    private volatile Step.@Nullable Close closed;
    private long syncedWrites;
    private Deadline givesUp = Deadline.after(PATIENCE);

    /** @param mayRefill once, if the index is found stopped or with another definition before it has caught up */
    IndexWorker(String name, Clusters clusters, Replicator.Settings settings, Executor threads, Consumer<String> events,
            boolean mayRefill, Instant now) {
        this.name = name;
        this.clusters = clusters;
        this.settings = settings;
        this.threads = threads;
        this.events = events;
        this.mayRefill = mayRefill;
        aliasesSince = now;
        closing = new Closing(clusters, settings.permit(), events);
        main = new Job(threads, clusters.target().counters(), _ -> Duration.ZERO);

    }

    /** Call it before the catalogs are read. If a step is running then, they may show half of its effect. */
    void beforePoll() {
        wasRunning = main.isRunning();
        wasCopying = copy != null && copy.isCopying();
    }

    /** @param inSource the active primaries, by the UUID of the index and the shard; likewise {@code inTarget} */
    void observe(Step step, Map<String, Map<Integer, ShardStats>> inSource,
            Map<String, Map<Integer, ShardStats>> inTarget, Instant at) {
        if (step instanceof Step.Close != (closedSince != null)) {
            closedSince = closedSince == null ? at : null;
            main.forgetFailures();
        }
        if (step instanceof Step.Follow(var source, var target)) {
            var current = copy;
            if (current == null || !current.uuid().equals(target.uuid())) {
                current = new IndexCopy(clusters, target, closing, settings.pace().pollInterval(), threads);
                copy = current;
                main.forgetFailures();
            }
            if (!source.aliases().equals(aliases)) {
                aliases = source.aliases();
                aliasesSince = at;
            }
            currentSource = source.uuid();
            current.observe(inSource.getOrDefault(source.uuid(), Map.of()),
                    inTarget.getOrDefault(target.uuid(), Map.of()), at);
        } else if (step instanceof Step.Create(var source, _)) {
            currentSource = source.uuid();
            copy = null;
        } else if (step instanceof Step.FinishRetiring(var retired) && retired.deleted() == null) {
            copy = null;
        }
    }

    IndexStatus status(Step step) {
        var progress = copy == null ? IndexStatus.Progress.NONE : copy.progress();
        var failure = findFailure(step);
        long synced = copy == null ? 0 : copy.countSyncedWrites();
        if (failure.isEmpty() || synced != syncedWrites) {
            givesUp = Deadline.after(PATIENCE);
        }
        syncedWrites = synced;
        var state = failure.map(found -> switch (found.effect()) {
            case RETRY, YIELD, WAIT -> State.WAITING;
            case REFUSE -> State.REFUSED;
            case STOP -> State.STOPPED;
        }).orElse(switch (step) {
            case Step.AwaitSuccessor _,
                    Step.Retire _,
                    Step.FinishRetiring _ -> State.DELETED;
            case Step.Follow _ -> progress.completeAsOf() == null ? State.FILLING : State.FOLLOWING;
            case Step.Close _ -> State.CLOSED;
            case Step.Create _,
                    Step.Open _,
                    Step.Refuse _,
                    Step.Stop _,
                    Step.Wait _ -> State.FILLING;
        });
        if (progress.completeAsOf() != null || state == State.STOPPED) {
            knownSource = currentSource;
        }
        boolean isResync = progress.completeAsOf() == null && knownSource != null && knownSource.equals(currentSource);
        return new IndexStatus(Selection.label(name), state, progress, failure.orElse(null),
                findCopy(step).map(found -> found.definition().differences()).orElse(List.of()), isResync);
    }

    private Optional<IndexCopy> findCopy(Step step) {
        return Optional.ofNullable(copy).filter(_ -> step instanceof Step.Follow);
    }

    /** The paths of the pipelines that the copy names in its settings. */
    List<String> pipelines(Step step) {
        return findCopy(step).map(found -> found.definition().pipelines()).orElse(List.of());
    }

    Optional<String> findWarning() {
        return Optional.ofNullable(copy)
                .filter(IndexCopy::hasExternalVersions)
                .map(_ -> name
                        + " has documents with external versions, which replication cannot copy. After a failover,"
                        + " a late write can overwrite a newer document, and after a failback, writes can fail with 409");
    }

    private Optional<Failure> findFailure(Step step) {
        // A refill that cannot go on has the more useful reason.
        var refill = main.findFailure().filter(found -> mayRefill && found.effect() != Effect.STOP);
        return refill.or(() -> findCause(step));
    }

    private Optional<Failure> findCause(Step step) {
        return switch (step) {
            case Step.Refuse(var failure) -> Optional.of(failure);
            case Step.Stop(var failure) -> Optional.of(failure);
            case Step.Wait(var failure) -> Optional.of(failure);
            case Step.Follow _ ->
                findStop().or(main::findFailure).or(() -> findCopy(step).flatMap(IndexCopy::findShardFailure));
            case Step.Close close -> close.equals(closed)
                    ? Optional.empty()
                    : findCloseBlocker(close).or(main::findFailure)
                            .or(() -> Optional
                                    .of(FailureCode.TRANSIENT.because("it has just been closed in the source")));
            case Step.Open _ -> main.findFailure()
                    .or(() -> Optional.of(FailureCode.TRANSIENT.because("it has just been opened in the source")));
            case Step.AwaitSuccessor _ -> findStop();
            case Step.Create _,
                    Step.Retire _,
                    Step.FinishRetiring _ -> main.findFailure();
        };
    }

    /** Why the copy of a closed index stays open for now. It sends no request. */
    private Optional<Failure> findCloseBlocker(Step.Close step) {
        boolean isRecent = !settings.isByHand()
                && clusters.clock().instant().isBefore(requireNonNull(closedSince).plus(CLOSE_AFTER));
        return settings.permit()
                .findCloseBlocker()
                .map(blocker -> "it is closed in the source. Its copy is open, because " + blocker.message())
                .or(() -> Optional
                        .of("it is closed in the source. Its copy follows after " + Durations.text(CLOSE_AFTER))
                        .filter(_ -> isRecent))
                .filter(_ -> step.target().isOpen())
                .map(FailureCode.INDEX_CLOSED::because);
    }

    private Optional<Failure> findStop() {
        return Optional.ofNullable(copy).flatMap(IndexCopy::findStop);
    }

    /** Whether its copy has everything that the source had when the index got its aliases. */
    boolean isReady(IndexStatus status) {
        return status.hasCaughtUpWith(aliasesSince) && status.hasFewRejected();
    }

    /** Whether it has caught up with the start of this process, or will not without a person. */
    boolean isSettled(Step step, IndexStatus status) {
        return switch (status.state()) {
            case FILLING, FOLLOWING -> status.hasCaughtUpWith(aliasesSince);
            case INCOMPLETE -> status.hasCaughtUpWith(aliasesSince) && !wasRunning && !mayRefill;
            case DELETED -> step instanceof Step.AwaitSuccessor;
            case WAITING ->
                givesUp.hasPassed() || findFailure(step).filter(found -> found.effect() == Effect.WAIT).isPresent();
            case CLOSED, REFUSED -> true;
            case STOPPED -> !wasRunning && !mayRefill;
        };
    }

    void work(Step step, IndexStatus status, IndexRules rules) {
        boolean differs = !status.differences().isEmpty();
        mayRefill &= !status.follows() || differs;
        if (mayRefill && (differs || findCause(step).filter(found -> found.effect() == Effect.STOP).isPresent())) {
            change(() -> {
                new Creation(clusters, events).refill(name, rules);
                mayRefill = false;
            });
            return;
        }
        switch (step) {
            case Step.Refuse _,
                    Step.Stop _,
                    Step.Wait _,
                    Step.AwaitSuccessor _ -> {
            }
            case Step.Create create -> change(() -> new Creation(clusters, events).create(create, rules));
            case Step.Retire retire -> change(() -> new Retirement(clusters, events).afterDeletion(name, retire));
            case Step.FinishRetiring(var retired) -> change(() -> new Retirement(clusters, events).finish(retired));
            case Step.Close close -> close(close);
            case Step.Open open -> change(() -> closing.open(open));
            case Step.Follow follow -> follow(follow);
        }
    }

    private void change(Limits.Work work) {
        if (!wasRunning && !wasCopying) {
            main.start(() -> clusters.limits().run(Limits.Lane.FOLLOW, work));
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
        // A stopped index has work too: it reads its positions, until a rewind has replaced them.
        if (current.needsCheck(step)) {
            main.start(current.check(step));
        } else if (!main.isRunning()) {
            main.forgetFailures();
        }
        current.startSearches(step);
    }
}
