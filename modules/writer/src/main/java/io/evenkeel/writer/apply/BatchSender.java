package io.evenkeel.writer.apply;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.bulk.WriteOutcome;
import io.evenkeel.writer.QueuedCopy;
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
 * Sends the batches of one copy, and adapts the batch size to what the cluster accepts. Not thread-safe.
 *
 * <p>
 * A rejected record becomes a dead letter only if the record itself is at fault, not the index. A test with a known
 * good <em>control</em> record decides this: the index must accept the control, reject the record again when it is sent
 * without the accepted records, and then accept the control again. The test never commits the control, so it is applied
 * again later in its proper order.
 */
final class BatchSender {

    /** How many records to try as the control record, both at the current offset and at the end of each partition. */
    private static final int CONTROLS = 8;

    private final WriterClients clients;
    private final CopyStatus status;
    private final QueuedCopy copy;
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
     * Sends the first pending records as one batch. The finished records may be committed, because each of them is
     * either in the index or a dead letter.
     */
    WriteBatch.Result send(List<ConsumerRecord<byte[], byte[]>> pending, Inspection inspection, GroupMember member)
            throws ClusterException, InterruptedException {
        var channel = new Channel(new BulkTarget(clients.index(copy), inspection.index().name(), false), member);
        int size = Math.min(limit, pending.size());
        var batch = new WriteBatch(format, pending.subList(0, size));
        int afterSuccess = Math.min(BulkTarget.MAX_WRITES, limit + limit / 4 + 1);
        // Halve the batch size in advance, and raise it again below if the request succeeds. Even an idle node responds
        // to a large batch, or to its items, with 429.
        limit = Math.max(1, size / 2);
        var outcomes = request(batch.toSend(), channel);
        if (outcomes.stream().noneMatch(WriteOutcome.Deferred.class::isInstance)) {
            limit = afterSuccess;
            outcomes = testRefused(batch, outcomes, channel);
        }
        var result = batch.evaluate(outcomes);
        requireDefaultRouting(inspection);
        if (!result.rejections().isEmpty()) {
            // Before storing dead letters, check that the topic and the epoch have not changed, because valid records
            // would then look misplaced or outdated.
            CheckpointRules.requireOrdered(copy.index(), clients.checkpoints().last(copy).orElse(null),
                    clients.readTopic(copy));
            new RejectedWrites(clients).store(copy, result.rejections());
        }
        status.count(result);
        return result;
    }

    /**
     * Stops before the commit if an ingest pipeline sets a routing, because deletes would then miss their documents.
     */
    private void requireDefaultRouting(Inspection inspection) throws ClusterException {
        if (!copy.index().appends() && !inspection.index().pipelines().isEmpty()
                && !inspection.equals(checkedForRouting)) {
            new TargetIndex(clients.index(copy)).requireDefaultRouting();
            checkedForRouting = inspection;
        }
    }

    /**
     * Finds out which rejected records are themselves at fault, by checking that the index accepts a known good control
     * record. It marks those as rejected in the batch, and returns the outcomes of the other records.
     */
    private List<WriteOutcome> testRefused(WriteBatch batch, List<WriteOutcome> outcomes, Channel channel)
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
        // The test has written records out of order, so send the batch again.
        return request(batch.toSend(), channel);
    }

    /**
     * Returns whether a record can prove that the index accepts writes. A delete cannot, because it bypasses both the
     * ingest pipeline and the mapping.
     */
    private boolean canBeControl(ConsumerRecord<byte[], byte[]> record) {
        return record.value() != null && format.findDefect(record).isEmpty();
    }

    /**
     * Searches the topic of queued writes for a record that the index accepts, to use as the control. It starts with
     * the newest records. Once a faulty producer has been fixed, those are valid no matter how many invalid records
     * precede them.
     */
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
