package io.evenkeel.replication;

import static java.util.Objects.requireNonNull;

import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.replication.IndexStatus.State;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.Limits;
import io.evenkeel.replication.definition.Creation;
import io.evenkeel.replication.definition.Retirement;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode.Effect;
import io.evenkeel.replication.rules.IndexRules;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.replication.rules.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Carries out the steps for one name in the background. For the thread of the {@link Replicator}. */
final class IndexWorker {

    private static final Duration SHORTEST_REST = Duration.ofSeconds(1);
    private static final Duration LONGEST_REST = Duration.ofSeconds(30);

    /** How long {@code --once} waits for an index that fails and makes no progress. */
    static final Duration PATIENCE = Duration.ofMinutes(1);

    private final String name;
    private final Clusters clusters;
    private final Consumer<String> events;
    private final Job main;
    private final Job deletes;
    private volatile boolean mayRefill;
    private @Nullable IndexCopy copy;
    private boolean wasRunning;
    private Set<String> aliases = Set.of();
    private Instant aliasesSince;
    private long copiedWrites;
    private Deadline givesUp = Deadline.after(PATIENCE);

    /** @param mayRefill once, if the index is found stopped before it has caught up */
    IndexWorker(String name, Clusters clusters, Executor threads, Consumer<String> events, boolean mayRefill,
            Instant now) {
        this.name = name;
        this.clusters = clusters;
        this.events = events;
        this.mayRefill = mayRefill;
        aliasesSince = now;
        main = new Job(threads, _ -> Duration.ZERO);
        // At most half of the time, because each search counts whole shards.
        deletes = new Job(threads,
                took -> Collections.max(List.of(SHORTEST_REST, Collections.min(List.of(took, LONGEST_REST)))));
    }

    /** Call it before the catalogs are read. If a step is running then, they may show half of its effect. */
    void beforePoll() {
        wasRunning = main.isRunning();
    }

    /** @param stats of the source, by the UUID of the index */
    void observe(Step step, Map<String, List<ShardStats>> stats, Instant at) {
        if (step instanceof Step.Follow(var source, var target)) {
            var current = copy;
            if (current == null || !current.uuid().equals(target.uuid())) {
                current = new IndexCopy(clusters, target);
                copy = current;
                main.forgetFailures();
                deletes.forgetFailures();
            }
            if (!source.aliases().equals(aliases)) {
                aliases = source.aliases();
                aliasesSince = at;
            }
            var shards = stats.get(source.uuid());
            if (shards != null) {
                current.observe(shards, at);
            }
        } else if (step instanceof Step.Create) {
            copy = null;
        }
    }

    IndexStatus status(Step step) {
        var progress = copy == null ? IndexStatus.Progress.NONE : copy.progress();
        var failure = findFailure(step);
        if (failure.isEmpty() || progress.copiedWrites() != copiedWrites) {
            givesUp = Deadline.after(PATIENCE);
        }
        copiedWrites = progress.copiedWrites();
        var state = failure.map(found -> switch (found.effect()) {
            case RETRY, YIELD, WAIT -> State.WAITING;
            case REFUSE -> State.REFUSED;
            case STOP -> State.STOPPED;
        }).orElse(switch (step) {
            case Step.AwaitSuccessor _,
                    Step.Retire _,
                    Step.FinishRetiring _ -> State.DELETED;
            case Step.Follow _ -> progress.completeAsOf() == null ? State.FILLING : State.FOLLOWING;
            case Step.Create _,
                    Step.Refuse _,
                    Step.Stop _,
                    Step.Wait _ -> State.FILLING;
        });
        return new IndexStatus(Selection.label(name), state, progress, failure.orElse(null));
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
            case Step.Follow _ -> findStop().or(main::findFailure).or(deletes::findFailure);
            case Step.AwaitSuccessor _ -> findStop();
            case Step.Create _,
                    Step.Retire _,
                    Step.FinishRetiring _ -> main.findFailure();
        };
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
            case DELETED -> step instanceof Step.AwaitSuccessor;
            case WAITING ->
                givesUp.hasPassed() || findFailure(step).filter(found -> found.effect() == Effect.WAIT).isPresent();
            case REFUSED -> true;
            case STOPPED -> !wasRunning && !mayRefill;
        };
    }

    /** @param inSource the statistics by the UUID of the index; likewise {@code inTarget} */
    void work(Step step, IndexStatus status, IndexRules rules, Map<String, List<ShardStats>> inSource,
            Map<String, List<ShardStats>> inTarget) {
        mayRefill &= status.state() != State.FOLLOWING;
        if (mayRefill && findCause(step).filter(found -> found.effect() == Effect.STOP).isPresent()) {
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
            case Step.Follow follow ->
                follow(follow, inSource.get(follow.source().uuid()), inTarget.get(follow.target().uuid()));
        }
    }

    private void change(Limits.Work work) {
        if (!wasRunning) {
            main.start(() -> clusters.limits().runBatch(work));
        }
    }

    private void follow(Step.Follow step, @Nullable List<ShardStats> source, @Nullable List<ShardStats> target) {
        var current = requireNonNull(copy);
        // A stopped index has work too: it reads its positions, until a rewind has replaced them.
        if (source == null || target == null || current.hasWork(step, source, target)) {
            main.start(() -> current.copy(step));
        } else if (!main.isRunning()) {
            main.forgetFailures();
        }
        if (!current.findPendingDeletes().isEmpty()) {
            deletes.start(() -> current.searchForDeletes(step));
        } else if (!deletes.isRunning()) {
            deletes.forgetFailures();
        }
    }
}
