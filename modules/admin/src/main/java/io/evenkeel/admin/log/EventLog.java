package io.evenkeel.admin.log;

import io.evenkeel.events.TopicSpec;
import java.time.Instant;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The committed records of the topics. A read ends before the first open transaction, because a person must not wait
 * for a process that has died. Thread-safe: reads run one after the other. Each may throw {@link ReadFailedException}.
 */
public interface EventLog {
    /**
     * Reads all partitions to their end.
     *
     * @param positions the next offset of each partition, 0 if missing; this method advances them
     * @param limit offsets that are further from the end of their partition are skipped
     */
    <V> void readNew(TopicSpec<V> topic, Map<Integer, Long> positions, long limit, Consumer<LogRecord<V>> listener);

    /**
     * Reads the records of one partition that were appended in a period. It seeks, so older records cost nothing.
     *
     * @param from inclusive; null for the beginning
     * @param to inclusive; null for the end
     * @param listener also gets the number of offsets that are left
     * @return the number of records
     */
    <V> long readPeriod(TopicSpec<V> topic, int partition, @Nullable Instant from, @Nullable Instant to,
            ObjLongConsumer<LogRecord<V>> listener);

    /** The append time of the newest record that a consumer group has processed, on a topic with one partition. */
    Instant processedUpTo(String group, TopicSpec<?> topic);
}
