package io.evenkeel.writer.verify;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.elasticsearch.index.Digester;
import io.evenkeel.writer.QueuedIndex;
import io.evenkeel.writer.bulk.RecordFormat;
import io.evenkeel.writer.checkpoint.RecordPosition;
import io.evenkeel.writer.checkpoint.TopicState;
import io.evenkeel.writer.checkpoint.WriterClients;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Finds the records of specific documents in the Kafka topic of a queued index. Kafka has no index by key, so each
 * lookup scans a range of the topic.
 */
public record TopicLookup(WriterClients clients, QueuedIndex index, Digester digester, Progress progress) {

    private static final int REPORT_EVERY = 5_000;
    private static final int RECENT_RECORDS = 20_000;
    private static final int RECENT_BYTES = 32 << 20;

    /**
     * The result of a lookup.
     *
     * @param ends the offsets at which the lookup stopped
     */
    public record Found(Map<String, LastRecord> records, List<Long> ends) {}

    @FunctionalInterface
    public interface Visitor {
        void visit(String id, ConsumerRecord<byte[], byte[]> record) throws ClusterException, InterruptedException;
    }

    /**
     * Finds the last retained record of each document. Records in different partitions are ordered by append time. A
     * record in the wrong partition counts only if retention cannot have deleted a later record from the correct
     * partition.
     */
    public Found findLast(Set<String> ids) throws ClusterException, InterruptedException {
        return findLast(ids::contains, readTopic().starts());
    }

    /** Like {@code findLast}, but scans only the newest records, so that its cost does not grow with the topic. */
    Found findRecent(Predicate<String> ids) throws ClusterException, InterruptedException {
        var topic = readTopic();
        var sizes = new LongSummaryStatistics();
        readFrom(before(topic, 1), (_, record) -> sizes.accept(Math.max(0, record.serializedValueSize())));
        double records = Math.min(RECENT_RECORDS, RECENT_BYTES / (sizes.getAverage() + 1));
        return findLast(ids, before(topic, (long) Math.ceil(records / topic.partitions())));
    }

    private static List<Long> before(TopicState topic, long records) {
        return TopicState.combine(topic.starts(), topic.ends(), (start, end) -> Math.max(start, end - records));
    }

    private Found findLast(Predicate<String> ids, List<Long> starts) throws ClusterException, InterruptedException {
        var format = new RecordFormat(index);
        var last = new HashMap<String, LastRecord>();
        var oldest = new HashMap<Integer, Long>();
        var ends = readFrom(starts, (id, record) -> {
            oldest.putIfAbsent(record.partition(), record.timestamp());
            if (ids.test(id) && format.whyMalformed(record).isEmpty() && follows(id, record, last.get(id))) {
                var content = record.value() == null ? null : digester.digest(record.value());
                last.put(id, new LastRecord(RecordPosition.of(record), content));
            }
        });
        last.entrySet().removeIf(entry -> {
            var position = entry.getValue().position();
            int right = format.partitionOf(entry.getKey());
            return format.isMisplaced(entry.getKey(), position.partition()) && starts.get(right) > 0
                    && oldest.getOrDefault(right, Long.MAX_VALUE) > position.timestamp();
        });
        return new Found(last, ends);
    }

    private boolean follows(String id, ConsumerRecord<byte[], byte[]> record, @Nullable LastRecord known) {
        if (known == null || known.position().partition() == record.partition()) {
            return true;
        }
        long later = record.timestamp() - known.position().timestamp();
        return later > 0 || (later == 0 && !new RecordFormat(index).isMisplaced(id, record.partition()));
    }

    /** Reads the topic of the index from these offsets to its current end, and returns the end offsets. */
    public List<Long> readFrom(List<Long> offsets, Visitor visitor) throws ClusterException, InterruptedException {
        var format = new RecordFormat(index);
        var topic = readTopic();
        var from = topic.padded(offsets);
        long total = topic.lag(from);
        var read = new AtomicLong();
        return clients.scan(index.topic()).<ClusterException>read(from, topic.ends(), record -> {
            visitor.visit(format.id(record), record);
            if (read.incrementAndGet() % REPORT_EVERY == 0 || (read.get() == total && total > REPORT_EVERY)) {
                progress.report(index.name() + ": reading the topic", read.get(), total);
            }
            return true;
        });
    }

    public TopicState readTopic() throws InterruptedException {
        return clients.readTopic(index.copies().getFirst());
    }
}
