package io.evenkeel.writer.checkpoint;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.writer.QueuedCopy;
import io.evenkeel.writer.WriteFailure;
import io.evenkeel.writer.index.IndexState;
import io.evenkeel.writer.index.TargetIndex;
import java.util.Collections;
import java.util.function.LongConsumer;

/**
 * Reads the state of a copy's topic and index, and evaluates it with {@link CheckpointRules}. It publishes nothing.
 *
 * @param lagListener receives the lag in records, even if the cluster is down
 */
public record Inspector(WriterClients clients, QueuedCopy copy, LongConsumer lagListener) {

    public Inspector(WriterClients clients, QueuedCopy copy) {
        this(clients, copy, _ -> {});
    }

    /**
     * Inspects the copy before writing to it.
     *
     * @throws ClusterException if the copy must not receive writes now
     */
    public Inspection inspect() throws ClusterException, InterruptedException {
        var inspection = inspect(true);
        if (inspection.startsOver() && !copy.index().appends()) {
            requireReplaceableDocuments(inspection.index());
        }
        return inspection;
    }

    /**
     * Inspects the copy before reading from it. This skips the checks of the record order, because a changed topic
     * stops writes to both copies but removes no data from either.
     *
     * @throws ClusterException if the copy may lack writes below its offsets
     */
    public Inspection inspectData() throws ClusterException, InterruptedException {
        return inspect(false);
    }

    private Inspection inspect(boolean forWrites) throws ClusterException, InterruptedException {
        var last = clients.checkpoints().last(copy).orElse(null);
        var topic = clients.readTopic(copy);
        lagListener.accept(topic.lag(topic.reached(last)));
        if (forWrites) {
            CheckpointRules.requireOrdered(copy.index(), last, topic);
        }
        // Read the index after the committed offsets. If the history UUIDs of its shards are still unchanged, those
        // shards have received all writes below the offsets.
        var index = new TargetIndex(clients.index(copy)).read()
                .orElseThrow(() -> WriteFailure.Kind.NEEDS_RESTORE
                        .exception("the index does not exist, and the writer never creates one"));
        var next = CheckpointRules.next(copy.index(), last == null ? null : followSwap(last, index), topic, index);
        return new Inspection(next, last == null || next.supersedes(last), topic, index);
    }

    private Checkpoint followSwap(Checkpoint last, IndexState index) throws InterruptedException {
        if (index.name().equals(last.index())) {
            return last;
        }
        // Catch up with the checkpoint topic, because an alias swap may have published its checkpoint in the meantime.
        var _ = clients.checkpoints().last(copy);
        return clients.checkpoints()
                .prepared(copy)
                .filter(prepared -> prepared.index().equals(index.name()) && prepared.supersedes(last))
                .orElse(last);
    }

    private void requireReplaceableDocuments(IndexState state) throws ClusterException, InterruptedException {
        var index = new TargetIndex(clients.index(copy));
        index.requireNoRoutingIn(state.pipelines());
        index.requireDefaultRouting();
        long highest = index.findHighestVersion();
        if (highest > copy.index().version(Collections.max(clients.readTopic(copy).ends()))) {
            throw WriteFailure.Kind.UNSAFE.exception("a document has " + CheckpointRules.describeForeign(highest));
        }
    }
}
