package io.evenkeel.replication.cluster;

import static java.util.Objects.requireNonNull;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.replication.rules.Registry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Combines changes of the {@link Registry} into one write. Each write sends the whole registry, so one write per new
 * index would cost the square of their number. Thread-safe.
 */
final class GroupCommit {

    /** After a quiet time, this many writes need no rest, so that a single new index does not wait. */
    private static final int BURST = 2;

    private record Change(UnaryOperator<Registry> function, CompletableFuture<Result> result) {}

    private record Result(@Nullable Registry stored, @Nullable ClusterException failure) {}

    private final Queue<Change> waiting = new ConcurrentLinkedQueue<>();
    private final ReentrantLock turn = new ReentrantLock(true);
    private Deadline nextWrite = Deadline.after(Duration.ofDays(-1));

    /** Returns the registry once it contains the change. */
    Registry update(StateStore store, UnaryOperator<Registry> function) throws ClusterException, InterruptedException {
        var own = new Change(function, new CompletableFuture<>());
        waiting.add(own);
        turn.lockInterruptibly();
        try {
            if (!own.result().isDone()) {
                Thread.sleep(nextWrite.left());
                writeAll(store);
            }
        } finally {
            turn.unlock();
        }
        var result = own.result().join();
        if (result.failure() != null) {
            throw result.failure();
        }
        return requireNonNull(result.stored());
    }

    private void writeAll(StateStore store) {
        var group = new ArrayList<Change>();
        for (var change = waiting.poll(); change != null; change = waiting.poll()) {
            group.add(change);
        }
        try {
            var stored = store.update(registry -> applyAll(group, registry));
            var rest = stored.restAfterWrite();
            var earliest = Deadline.after(rest.multipliedBy(-BURST));
            nextWrite = (nextWrite.nanos() - earliest.nanos() > 0 ? nextWrite : earliest).plus(rest);
            group.forEach(change -> change.result().complete(new Result(stored, null)));
        } catch (ClusterException failed) {
            group.forEach(change -> change.result().complete(new Result(null, failed)));
        } catch (RuntimeException bug) {
            group.forEach(change -> change.result().completeExceptionally(bug));
        }
    }

    private static Registry applyAll(List<Change> group, Registry registry) {
        var next = registry;
        for (var change : group) {
            next = change.function().apply(next);
        }
        return next;
    }
}
