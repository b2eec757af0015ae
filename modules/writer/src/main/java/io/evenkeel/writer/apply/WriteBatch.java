package io.evenkeel.writer.apply;

import io.evenkeel.elasticsearch.bulk.WriteOutcome;
import io.evenkeel.writer.WriteFailure;
import io.evenkeel.writer.bulk.RecordFormat;
import io.evenkeel.writer.checkpoint.RecordPosition;
import io.evenkeel.writer.rejected.Rejection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** The records of one bulk request. It determines from the response which of them are finished, and does no I/O. */
final class WriteBatch {

    /**
     * The outcome of a batch.
     *
     * @param finished the number of records before the first record that needs a retry. All later records are sent
     *     again, even if they succeeded, because a retried write could otherwise revive a document that a later record
     *     has deleted
     * @param obstacle why the next record must wait, or null if it can be sent immediately
     */
    record Result(int finished, List<Rejection> rejections, @Nullable WriteFailure obstacle) {}

    private final RecordFormat format;
    private final List<ConsumerRecord<byte[], byte[]>> records;
    private final Map<RecordPosition, String> rejected = new HashMap<>();

    WriteBatch(RecordFormat format, List<ConsumerRecord<byte[], byte[]>> records) {
        this.format = format;
        this.records = records;
        records.forEach(record -> format.findDefect(record).ifPresent(defect -> reject(record, defect)));
    }

    void reject(ConsumerRecord<byte[], byte[]> record, String reason) {
        rejected.put(RecordPosition.of(record), reason);
    }

    List<ConsumerRecord<byte[], byte[]>> toSend() {
        return records.stream().filter(record -> !rejected.containsKey(RecordPosition.of(record))).toList();
    }

    /**
     * Determines how many records are finished.
     *
     * @param outcomes one outcome for each record of {@link #toSend}, in the same order
     */
    Result evaluate(List<WriteOutcome> outcomes) {
        var rejections = new ArrayList<Rejection>();
        var remaining = outcomes.iterator();
        for (int finished = 0; finished < records.size(); finished++) {
            var record = records.get(finished);
            String defect = rejected.get(RecordPosition.of(record));
            if (defect != null) {
                rejections.add(new Rejection(record, defect));
                continue;
            }
            var outcome = remaining.next();
            if (outcome instanceof WriteOutcome.Deferred(var kind, var reason)) {
                return new Result(finished, rejections, WriteFailure.Kind.of(kind).because(waits(record) + reason));
            }
            if (outcome instanceof WriteOutcome.Refused(var reason)) {
                return new Result(finished, rejections,
                        finished > 0
                                ? null
                                : WriteFailure.Kind.STALLED.because(waits(record) + reason
                                        + ". It becomes a dead letter when the index takes another write"));
            }
        }
        return new Result(records.size(), rejections, null);
    }

    private String waits(ConsumerRecord<byte[], byte[]> record) {
        return "document " + format.id(record) + " (" + RecordPosition.of(record) + ") waits: ";
    }
}
