package io.evenkeel.writer.checkpoint;

import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * The position of a record in its topic.
 *
 * @param timestamp the append time in milliseconds since the epoch. It is needed because a recreated topic reuses
 *     offsets
 */
public record RecordPosition(int partition, long offset, long timestamp) {

    public static RecordPosition of(ConsumerRecord<?, ?> record) {
        return new RecordPosition(record.partition(), record.offset(), record.timestamp());
    }

    public boolean precedes(List<Long> offsets) {
        return partition < offsets.size() && offset < offsets.get(partition);
    }

    @Override
    public String toString() {
        return "partition " + partition + ", offset " + offset;
    }
}
