package io.evenkeel.writer.checkpoint;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.writer.IndexCopy;
import io.evenkeel.writer.Obstacle;
import io.evenkeel.writer.index.IndexState;
import io.evenkeel.writer.index.TargetIndex;
import java.util.Collections;
import java.util.function.LongConsumer;

/**
 * Reads what {@link CheckpointRules} need to judge a copy. Publishes nothing.
 *
 * @param lagListener gets the lag in records, also if the cluster is down
 */
public record Inspector(WriterClients clients, IndexCopy copy, LongConsumer lagListener) {

    public Inspector(WriterClients clients, IndexCopy copy) {
        this(clients, copy, _ -> {});
    }

    /** @throws ClusterException if the copy must not get writes now */
    public Inspection inspect() throws ClusterException, InterruptedException {
        var inspection = inspect(true);
        if (inspection.startsOver() && copy.hasOwnGroup() && !copy.index().appends()) {
            requireReplaceableDocuments(inspection.index());
        }
        return inspection;
    }

    /**
     * For readers. A changed topic stops the writes of both copies, but takes nothing from either.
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
        // After the offsets: if the history is still the same now, these shards got all writes below them.
        var index = new TargetIndex(clients.index(copy)).read()
                .orElseThrow(() -> Obstacle.Kind.NEEDS_RESTORE
                        .exception("the index does not exist, and the writer never creates one"));
        var next = CheckpointRules.next(copy.index(), last == null ? null : followSwap(last, index), topic, index);
        return new Inspection(next, last == null || next.supersedes(last), topic, index);
    }

    private Checkpoint followSwap(Checkpoint last, IndexState index) throws InterruptedException {
        if (index.name().equals(last.index())) {
            return last;
        }
        // Read again, because the swap may have been prepared since.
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
            throw Obstacle.Kind.UNSAFE.exception("a document has " + CheckpointRules.describeForeign(highest));
        }
    }
}
