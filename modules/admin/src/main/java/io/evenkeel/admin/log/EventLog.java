package io.evenkeel.admin.log;

import io.evenkeel.events.TopicSpec;
import java.time.Instant;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the committed records of topics.
 *
 * <p>
 * A read stops before the first open transaction, so that an operator never waits for a process that has died.
 * Thread-safe: concurrent reads are serialized. Each method may throw {@link ReadFailedException}.
 */
public interface EventLog {
    /**
     * Reads all partitions to their end.
     *
     * @param positions the next offset to read per partition, 0 if absent. This method advances them
     * @param limit the maximum number of offsets to read per partition. Older records are skipped
     */
    <V> void readNew(TopicSpec<V> topic, Map<Integer, Long> positions, long limit, Consumer<LogRecord<V>> listener);

    /**
     * Reads the records of one partition that were appended within a period. It seeks by timestamp, so older records
     * cost nothing.
     *
     * @param from inclusive; null for the beginning
     * @param to inclusive; null for the end
     * @return the number of records read
     */
    <V> long readPeriod(TopicSpec<V> topic, int partition, @Nullable Instant from, @Nullable Instant to,
            Consumer<LogRecord<V>> listener);

    /**
     * Returns the append time of the latest record that a consumer group has processed. The topic must have one
     * partition.
     */
    Instant processedUpTo(String group, TopicSpec<?> topic);
}
