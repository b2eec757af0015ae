package io.evenkeel.writer.apply;

import io.evenkeel.elasticsearch.bulk.WriteOutcome;
import io.evenkeel.writer.Obstacle;
import io.evenkeel.writer.bulk.RecordFormat;
import io.evenkeel.writer.checkpoint.Position;
import io.evenkeel.writer.rejected.Rejection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** The records of one bulk request, and which of them are finished afterwards. No I/O. */
final class Batch {

    /**
     * What became of the first records of the batch.
     *
     * @param finished how many records precede the first one that needs a retry. All later ones are sent again, even
     *     those that succeeded: otherwise a retried write could revive a document that a later record has deleted
     * @param obstacle why the next record must wait; null if it need not
     */
    record Result(int finished, List<Rejection> rejections, @Nullable Obstacle obstacle) {}

    private final RecordFormat format;
    private final List<ConsumerRecord<byte[], byte[]>> records;
    private final Map<Position, String> rejected = new HashMap<>();

    Batch(RecordFormat format, List<ConsumerRecord<byte[], byte[]>> records) {
        this.format = format;
        this.records = records;
        records.forEach(record -> format.findDefect(record).ifPresent(defect -> reject(record, defect)));
    }

    void reject(ConsumerRecord<byte[], byte[]> record, String reason) {
        rejected.put(Position.of(record), reason);
    }

    List<ConsumerRecord<byte[], byte[]>> toSend() {
        return records.stream().filter(record -> !rejected.containsKey(Position.of(record))).toList();
    }

    /** @param outcomes of {@link #toSend} */
    Result evaluate(List<WriteOutcome> outcomes) {
        var rejections = new ArrayList<Rejection>();
        var remaining = outcomes.iterator();
        for (int finished = 0; finished < records.size(); finished++) {
            var record = records.get(finished);
            String defect = rejected.get(Position.of(record));
            if (defect != null) {
                rejections.add(new Rejection(record, defect));
                continue;
            }
            var outcome = remaining.next();
            if (outcome instanceof WriteOutcome.Deferred(var kind, var reason)) {
                return new Result(finished, rejections, Obstacle.Kind.of(kind).because(waits(record) + reason));
            }
            if (outcome instanceof WriteOutcome.Refused(var reason)) {
                return new Result(finished, rejections,
                        finished > 0
                                ? null
                                : Obstacle.Kind.STALLED.because(waits(record) + reason
                                        + ". It becomes a dead letter when the index takes another write"));
            }
        }
        return new Result(records.size(), rejections, null);
    }

    private String waits(ConsumerRecord<byte[], byte[]> record) {
        return "document " + format.id(record) + " (" + Position.of(record) + ") waits: ";
    }
}
