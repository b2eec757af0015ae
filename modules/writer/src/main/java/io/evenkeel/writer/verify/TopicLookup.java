package io.evenkeel.writer.verify;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.elasticsearch.index.Digester;
import io.evenkeel.writer.QueuedIndex;
import io.evenkeel.writer.bulk.RecordFormat;
import io.evenkeel.writer.checkpoint.Position;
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

/** Finds the records of a few documents. Kafka has no index of keys, so each lookup reads a range of the topic. */
public record TopicLookup(WriterClients clients, QueuedIndex index, Digester digester, Progress progress) {

    private static final int REPORT_EVERY = 5_000;
    private static final int RECENT_RECORDS = 20_000;
    private static final int RECENT_BYTES = 32 << 20;

    /** @param ends where the lookup has stopped */
    public record Found(Map<String, LastRecord> records, List<Long> ends) {}

    @FunctionalInterface
    public interface Visitor {
        void visit(String id, ConsumerRecord<byte[], byte[]> record) throws ClusterException, InterruptedException;
    }

    /**
     * The last record of each document that the topic still has. Append times order the records of different
     * partitions. A misplaced record counts only if retention cannot have deleted a later one from the right partition.
     */
    public Found findLast(Set<String> ids) throws ClusterException, InterruptedException {
        return findLast(ids::contains, readTopic().starts());
    }

    /** The same, but only among the newest records, so that the time does not grow with the topic. */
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
                last.put(id, new LastRecord(Position.of(record), content));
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

    /** Reads up to the present end, and returns it. */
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
