package io.evenkeel.writer.apply;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.bulk.WriteOutcome;
import io.evenkeel.writer.IndexCopy;
import io.evenkeel.writer.bulk.BulkTarget;
import io.evenkeel.writer.bulk.RecordFormat;
import io.evenkeel.writer.checkpoint.CheckpointRules;
import io.evenkeel.writer.checkpoint.Inspection;
import io.evenkeel.writer.checkpoint.TopicScan;
import io.evenkeel.writer.checkpoint.TopicState;
import io.evenkeel.writer.checkpoint.WriterClients;
import io.evenkeel.writer.index.TargetIndex;
import io.evenkeel.writer.rejected.RejectedWrites;
import io.evenkeel.writer.rejected.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Sends the batches of one copy, and adapts their size to what the cluster accepts. For one thread.
 *
 * <p>
 * A test decides whether a refused record becomes a dead letter: the index takes a <em>control</em> record, refuses the
 * record without the others, and takes the control again. A control is never committed, so it is later applied again in
 * its order.
 */
final class BatchSender {

    /** How many of the next and of the newest records of a partition are tried as the control. */
    private static final int CONTROLS = 8;

    private final WriterClients clients;
    private final CopyStatus status;
    private final IndexCopy copy;
    private final RecordFormat format;
    private int limit = BulkTarget.MAX_WRITES;
    private @Nullable Inspection checkedForRouting;

    private record Channel(BulkTarget target, GroupMember member) {}

    BatchSender(WriterClients clients, CopyStatus status) {
        this.clients = clients;
        this.status = status;
        copy = status.copy();
        format = new RecordFormat(copy.index());
    }

    /**
     * Sends the first pending records. The finished ones may be committed: they are in the index, or are dead letters.
     */
    Batch.Result send(List<ConsumerRecord<byte[], byte[]>> pending, Inspection inspection, GroupMember member)
            throws ClusterException, InterruptedException {
        var channel = new Channel(new BulkTarget(clients.index(copy), inspection.index().name(), false), member);
        int size = Math.min(limit, pending.size());
        var batch = new Batch(format, pending.subList(0, size));
        int afterSuccess = Math.min(BulkTarget.MAX_WRITES, limit + limit / 4 + 1);
        // Any failure halves the batch. Even an idle node answers a large one, or its items, with 429.
        limit = Math.max(1, size / 2);
        var outcomes = request(batch.toSend(), channel);
        if (outcomes.stream().noneMatch(WriteOutcome.Deferred.class::isInstance)) {
            limit = afterSuccess;
            outcomes = testRefused(batch, outcomes, channel);
        }
        var result = batch.evaluate(outcomes);
        requireDefaultRouting(inspection);
        if (!result.rejections().isEmpty()) {
            // After a change of the topic or the epoch, good records would look misplaced or outdated.
            CheckpointRules.requireOrdered(copy.index(), clients.checkpoints().last(copy).orElse(null),
                    clients.readTopic(copy));
            new RejectedWrites(clients).store(copy, result.rejections());
        }
        status.count(result);
        return result;
    }

    /** A pipeline may set a routing, and a delete would then miss its document. This stops before the commit. */
    private void requireDefaultRouting(Inspection inspection) throws ClusterException {
        if (!copy.index().appends() && !inspection.index().pipelines().isEmpty()
                && !inspection.equals(checkedForRouting)) {
            new TargetIndex(clients.index(copy)).requireDefaultRouting();
            checkedForRouting = inspection;
        }
    }

    /** Rejects the records that fail the test, and returns the outcomes of the others. */
    private List<WriteOutcome> testRefused(Batch batch, List<WriteOutcome> outcomes, Channel channel)
            throws ClusterException, InterruptedException {
        if (outcomes.stream().allMatch(WriteOutcome::isTaken)) {
            return outcomes;
        }
        var sent = batch.toSend();
        var taken = IntStream.range(0, sent.size())
                .filter(i -> outcomes.get(i).isTaken())
                .mapToObj(sent::get)
                .filter(this::canBeControl)
                .findFirst();
        var control = taken.isPresent() ? taken : findLaterControl(channel);
        if (control.isEmpty()) {
            return outcomes;
        }
        var refused =
                IntStream.range(0, sent.size()).filter(i -> !outcomes.get(i).isTaken()).mapToObj(sent::get).toList();
        var again = request(refused, channel);
        var repeated = new ArrayList<Rejection>();
        for (int i = 0; i < refused.size(); i++) {
            if (again.get(i) instanceof WriteOutcome.Refused(var reason)) {
                repeated.add(new Rejection(refused.get(i), reason));
            }
        }
        if (requestAlone(control.get(), channel).isTaken()) {
            repeated.forEach(rejection -> batch.reject(rejection.record(), rejection.reason()));
        }
        // The test has written out of order.
        return request(batch.toSend(), channel);
    }

    /** A delete proves nothing, because it passes neither the pipeline nor the mapping. */
    private boolean canBeControl(ConsumerRecord<byte[], byte[]> record) {
        return record.value() != null && format.findDefect(record).isEmpty();
    }

    /** The newest records are good again once the producer is corrected, however many bad ones precede them. */
    private Optional<ConsumerRecord<byte[], byte[]>> findLaterControl(Channel channel)
            throws ClusterException, InterruptedException {
        var ends = clients.readTopic(copy).ends();
        var next = channel.member().unfinishedOr(ends);
        var afterNext = TopicState.combine(next, ends, (offset, end) -> Math.min(offset + CONTROLS, end));
        var newest = TopicState.combine(afterNext, ends, (offset, end) -> Math.max(offset, end - CONTROLS));
        var found = new ArrayList<ConsumerRecord<byte[], byte[]>>();
        TopicScan.Visitor<ClusterException> attempt = record -> {
            if (found.isEmpty() && canBeControl(record) && requestAlone(record, channel).isTaken()) {
                found.add(record);
            }
            return found.isEmpty();
        };
        clients.scan(copy.index().topic()).read(newest, ends, attempt);
        if (found.isEmpty()) {
            clients.scan(copy.index().topic()).read(next, afterNext, attempt);
        }
        return found.stream().findFirst();
    }

    private WriteOutcome requestAlone(ConsumerRecord<byte[], byte[]> record, Channel channel)
            throws ClusterException, InterruptedException {
        return request(List.of(record), channel).getFirst();
    }

    private List<WriteOutcome> request(List<ConsumerRecord<byte[], byte[]>> records, Channel channel)
            throws ClusterException, InterruptedException {
        var outcomes =
                channel.target().send(records.stream().map(format::write).toList(), channel.member()::confirmOwnership);
        if (outcomes.stream().noneMatch(WriteOutcome.Outdated.class::isInstance)) {
            return outcomes;
        }
        var topic = clients.readTopic(copy);
        CheckpointRules.requireOrdered(copy.index(), channel.member().start(), topic);
        return new ForeignVersions(clients, copy, topic).refuse(records, outcomes);
    }
}
