package io.evenkeel.writer.restore;

import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.writer.QueuedCopy;
import io.evenkeel.writer.WriteFailure;
import io.evenkeel.writer.WriteFailureException;
import io.evenkeel.writer.WriterSettings;
import io.evenkeel.writer.checkpoint.Checkpoint;
import io.evenkeel.writer.checkpoint.Inspector;
import io.evenkeel.writer.checkpoint.WriterClients;
import io.evenkeel.writer.index.TargetIndex;
import io.evenkeel.writer.verify.Verifier;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Restores an index from a snapshot, and publishes a checkpoint with a new generation. The running writers then replay
 * the topic from that checkpoint's offsets. After a crash at any point, planning and running the restore again resumes
 * the work.
 */
public final class Restore implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(500);

    private static final Duration STALLED_AFTER = Duration.ofMinutes(1);

    /**
     * The outcome for one index.
     *
     * @param succeeded false if the restore was blocked, or if the index differs from its copy in the other cluster
     */
    public record Outcome(boolean succeeded, String text) {}

    private final WriterSettings settings;
    private final RestoreRequest request;
    private final WriterClients clients;

    public Restore(WriterSettings settings, RestoreRequest request) {
        this.settings = settings;
        this.request = request;
        clients = new WriterClients(settings);
    }

    public List<IndexPlan> plan() throws ClusterException, InterruptedException {
        return new RestorePlanner(settings, clients, request, Instant.now()).plan();
    }

    /** Carries out a plan. Blocks until the restore and the replay have finished. */
    public Outcome run(IndexPlan plan, Progress progress) throws ClusterException, InterruptedException {
        return switch (plan) {
            case IndexPlan.Blocked blocked -> new Outcome(false, blocked.description());
            case IndexPlan.Keep _ -> new Outcome(true, "kept");
            case IndexPlan.CatchUp intact -> catchUp(intact.copy(), progress);
            case IndexPlan.SnapshotOnly(_, _, var source) -> {
                repository(source).restore(source.snapshot(), source.index(), false, progress);
                repository(source).markFinished(source.index());
                yield new Outcome(true, "restored as of " + source.snapshot().startedAt());
            }
            case IndexPlan.Rebuild rebuild -> rebuild(rebuild, progress);
        };
    }

    private Outcome rebuild(IndexPlan.Rebuild plan, Progress progress) throws ClusterException, InterruptedException {
        var source = plan.source();
        if (source == null) {
            startReplay(plan);
        } else {
            repository(source).restore(source.snapshot(), source.index(), true, progress);
            startReplay(plan);
            repository(source).markFinished(source.index());
        }
        return catchUp(plan.copy(), progress);
    }

    private SnapshotRestore repository(IndexPlan.Source source) {
        return new SnapshotRestore(clients.cluster(request.cluster()), source.repository());
    }

    private void startReplay(IndexPlan.Rebuild plan) throws ClusterException, InterruptedException {
        var copy = plan.copy();
        var index = new TargetIndex(clients.index(copy)).read()
                .orElseThrow(() -> new WriteFailureException(WriteFailure.Kind.NEEDS_RESTORE
                        .because(copy.id() + " does not exist. If it is an alias, add it to the restored index")));
        var last = clients.checkpoints().last(copy);
        // Never use the first generation, because a writer may be starting that generation right now.
        long generation = last.map(Checkpoint::generation).orElse(Checkpoint.FIRST_GENERATION) + 1;
        clients.checkpoints()
                .publish(copy, new Checkpoint(generation, copy.index().epoch(), plan.topicId(), plan.offsets(),
                        index.name(), index.histories()));
    }

    /**
     * Waits until the replay reaches the end offsets that the topic has now. Waiting for a lag of 0 would never end
     * under load.
     */
    private void awaitReplay(QueuedCopy copy, Progress progress) throws ClusterException, InterruptedException {
        var inspector = new Inspector(clients, copy);
        var first = inspector.inspect();
        var stalled = Deadline.after(STALLED_AFTER);
        for (long left = first.lag(); left > 0;) {
            Thread.sleep(POLL);
            var now = inspector.inspect();
            long remaining = first.topic().lag(now.checkpoint().offsets());
            if (remaining < left) {
                stalled = Deadline.after(STALLED_AFTER);
            } else if (now.index().hasWriteBlock()) {
                throw WriteFailure.Kind.REFUSED
                        .exception(copy.id() + " has a write block. Remove its settings index.blocks.*");
            } else if (stalled.hasPassed()) {
                throw WriteFailure.Kind.STALLED.exception(clients.hasConsumer(copy)
                        ? "the replay into " + copy.id() + " is stalled. The alert WritesStopped says why"
                        : "no writer is running");
            }
            left = remaining;
            progress.report(copy.index().name() + ": waiting for the writer to replay", first.lag() - left,
                    first.lag());
        }
    }

    private Outcome catchUp(QueuedCopy copy, Progress progress) throws ClusterException, InterruptedException {
        awaitReplay(copy, progress);
        try {
            var found = new Verifier(clients, copy.index(), progress).sample();
            return new Outcome(found.foundEqual(), found.describe() + (found.foundEqual()
                    ? ""
                    : ". Next: " + CommandLine.of(new Remedy.Repair(copy.index().service(), copy.index().name()))));
        } catch (ClusterException unknown) {
            return new Outcome(true, "replayed, but not compared: " + unknown.getMessage());
        }
    }

    @Override
    public void close() {
        clients.close();
    }
}
