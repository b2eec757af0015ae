package io.evenkeel.topology.run;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.processor.StateRestoreListener;

/** How far Kafka Streams has read the changelog partitions that it restores now. Thread-safe. */
final class Restoration implements StateRestoreListener {

    private final Map<String, Long> offsets = new ConcurrentHashMap<>();

    Map<String, Long> offsets() {
        return Map.copyOf(offsets);
    }

    @Override
    public void onRestoreStart(TopicPartition changelog, String store, long start, long end) {
        offsets.put(changelog.toString(), start);
    }

    @Override
    public void onBatchRestored(TopicPartition changelog, String store, long offset, long records) {
        offsets.put(changelog.toString(), offset);
    }

    @Override
    public void onRestoreEnd(TopicPartition changelog, String store, long records) {
        offsets.remove(changelog.toString());
    }

    @Override
    public void onRestoreSuspended(TopicPartition changelog, String store, long records) {
        offsets.remove(changelog.toString());
    }
}
