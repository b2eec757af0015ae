package io.evenkeel.writer.apply;

import io.evenkeel.writer.IndexCopy;
import io.evenkeel.writer.Obstacle;
import io.evenkeel.writer.ObstacleException;
import io.evenkeel.writer.checkpoint.CheckpointRules;
import io.evenkeel.writer.checkpoint.Inspection;
import io.evenkeel.writer.checkpoint.TopicState;
import io.evenkeel.writer.checkpoint.WriterClients;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Sends the batches of one copy, and adapts their size to what the cluster accepts. For one thread. */
final class BatchSender {

    private static final int TOO_LARGE = 413;

    private final WriterClients clients;
    private final RejectedWrites rejected;
    private final CopyStatus status;
    private final IndexCopy copy;
    private int limit = GroupMember.MAX_RECORDS;

    BatchSender(WriterClients clients, RejectedWrites rejected, CopyStatus status) {
        this.clients = clients;
        this.rejected = rejected;
        this.status = status;
        copy = status.copy();
    }

    /**
     * Sends the first pending records. The finished ones may be committed: they are in the index, or are dead letters.
     *
     * @param fence runs right before the request, and throws if the records belong to another process
     */
    Batch.Result send(List<ConsumerRecord<byte[], byte[]>> pending, Inspection inspection, Runnable fence)
            throws ObstacleException, InterruptedException {
        var batch = new Batch(copy.index(), pending, limit);
        var result = batch.hasActions() ? request(batch, inspection.index().name(), fence) : batch.rejectAll();
        if (!result.rejections().isEmpty() || !result.conflicts().isEmpty()) {
            // After a change of the topic, good records would look misplaced or outdated.
            var topic = clients.readTopic(copy);
            CheckpointRules.requireOrdered(copy.index(), inspection.checkpoint(), topic);
            requireOwnVersions(result.conflicts(), topic);
            rejected.store(clients.sender(), copy, result.rejections());
        }
        status.count(result);
        return result;
    }

    private Batch.Result request(Batch batch, String index, Runnable fence) throws ObstacleException {
        var target = clients.index(copy);
        // A bulk request would create a missing index. The inspection after this failure finds out what has happened.
        if (!target.resolvesTo(index)) {
            throw new ObstacleException(
                    Obstacle.Kind.UNAVAILABLE.because(target.name() + " no longer stands for index " + index));
        }
        fence.run();
        int afterSuccess = Math.min(GroupMember.MAX_RECORDS, limit + limit / 4 + 1);
        // Any failure halves the batch. Even an idle node answers a large one, or its items, with 429.
        limit = Math.max(1, batch.size() / 2);
        var answer = target.bulk(batch.body());
        if (answer.status() == TOO_LARGE) {
            return batch.size() == 1 ? batch.rejectAll() : new Batch.Result(0, List.of(), List.of(), null);
        }
        var result = batch.evaluate(answer.orThrow(), index);
        if (result.obstacle() == null) {
            limit = afterSuccess;
        }
        return result;
    }

    /** A version that no record of the topic has would silently win against every later write. */
    private void requireOwnVersions(List<Batch.Conflict> conflicts, TopicState topic) throws ObstacleException {
        for (var conflict : conflicts) {
            var record = conflict.record();
            if (conflict.storedVersion() >= copy.index().version(topic.ends().get(record.partition()))) {
                throw new ObstacleException(
                        Obstacle.Kind.UNSAFE.because("the document of partition " + record.partition() + ", offset "
                                + record.offset() + " has version " + conflict.storedVersion()
                                + ", which is not from the topic. Stop other programs that write to the index"));
            }
        }
    }
}
