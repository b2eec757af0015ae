package io.evenkeel.topology.position;

import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.events.Keys;
import io.evenkeel.topology.commit.EarlyCommits;
import io.evenkeel.topology.state.StateJson;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resumes each input at its stored {@link InputPosition}, and drops records that were already processed. If the log has
 * lost records, it reports a problem, which fires RecordsLost.
 *
 * <pre>
 * the log                                 the task resumes              alert
 * is unchanged, or has grown              at the position               no
 * has another topic id                    at the beginning              yes
 * ends before the position                at the first newer record     yes
 * has a newer record before the position  at that record                yes
 * </pre>
 */
final class PositionProcessor extends ContextualProcessor<byte[], byte[], Object, Object> {

    private static final Logger LOG = LoggerFactory.getLogger(PositionProcessor.class);

    /**
     * The prefix of the store keys for input positions. It has no slash, so it cannot collide with the keys of a table
     * or a cluster in the same store.
     */
    private static final String KEY = "position:";

    private final List<String> topics;
    private final String storeName;
    private final String next;
    private final String problems;

    /**
     * The corrected positions, by topic, for partitions that were recreated or truncated. They are stored when the next
     * record is processed, because only a record leads to a commit.
     */
    private final Map<String, InputPosition> replacements = new HashMap<>();

    private final Map<String, Long> lastOffsets = new HashMap<>();
    private KeyValueStore<String, byte[]> store;
    private InputLogs logs;
    private @Nullable Duration commitInterval;

    PositionProcessor(List<String> topics, String storeName, String next, String problems) {
        this.topics = topics;
        this.storeName = storeName;
        this.next = next;
        this.problems = problems;
    }

    /**
     * Seeks each input partition to its stored position. Kafka Streams calls this after it has restored the store, and
     * before it fetches for the task.
     */
    @Override
    public void init(ProcessorContext<Object, Object> context) {
        super.init(context);
        store = context.getStateStore(storeName);
        logs = (InputLogs) context.appConfigs().getOrDefault(InputLogs.SETTING, InputLogs.WITHOUT_BROKER);
        commitInterval = EarlyCommits.findInterval(context);
        replacements.clear();
        lastOffsets.clear();
        compareWithLogs(topics).forEach(logs::seek);
    }

    @Override
    public void process(Record<byte[], byte[]> record) {
        // Every input of every application passes through this processor.
        if (commitInterval != null) {
            EarlyCommits.ofThisThread().afterInput(context(), commitInterval);
        }
        var source = context().recordMetadata()
                .orElseThrow(() -> new IllegalStateException("a source record without metadata"));
        var appendedAt = Instant.ofEpochMilli(record.timestamp());
        var last = lastOffsets.put(source.topic(), source.offset());
        if (last == null || source.offset() <= last) {
            skipAhead(source.topic(), source.offset());
        }
        replacements.forEach((topic, position) -> {
            save(topic, position);
            reportLoss(topic, record);
        });
        replacements.clear();
        var position = stored(source.topic());
        if (position == null) {
            position = new InputPosition(logs.topicId(source.topic()), 0, appendedAt);
        } else if (position.covers(source.offset(), appendedAt)) {
            return;
        } else if (source.offset() < position.next()) {
            reportLoss(source.topic(), record);
        }
        save(source.topic(), position.after(source.offset(), appendedAt));
        context().forward(record, next);
    }

    /**
     * Seeks forward past records that were already processed, if the consumer has moved backward. A running consumer
     * restarts at the beginning when its offset is out of range.
     */
    private void skipAhead(String topic, long offset) {
        var position = stored(topic);
        if (position != null && offset < position.next() && !replacements.containsKey(topic)) {
            LOG.atWarn()
                    .addKeyValue("partition", partition(topic))
                    .addKeyValue("offset", offset)
                    .addKeyValue("position", position.next())
                    .log("consumer moved backward, skipping processed records");
            compareWithLogs(List.of(topic)).forEach(logs::skipTo);
        }
    }

    /**
     * Compares the stored positions with the partitions in Kafka, and notes those that are invalid because records were
     * lost. Returns the offset at which to resume each partition that has a stored position.
     */
    private Map<TopicPartition, Long> compareWithLogs(List<String> compared) {
        var positions = new HashMap<TopicPartition, InputPosition>();
        var newest = new HashMap<TopicPartition, Instant>();
        for (String topic : compared) {
            var position = stored(topic);
            if (position != null) {
                positions.put(partition(topic), position);
                newest.put(partition(topic), position.newest());
            }
        }
        var offsets = new HashMap<TopicPartition, Long>();
        logs.describe(newest).forEach((partition, log) -> {
            var position = Objects.requireNonNull(positions.get(partition));
            offsets.put(partition, position.resumeAt(log));
            if (position.isVoidIn(log)) {
                replacements.put(partition.topic(),
                        new InputPosition(log.topicId(), position.resumeAt(log), position.newest()));
            }
        });
        return offsets;
    }

    private void reportLoss(String topic, Record<?, ?> cause) {
        LOG.atWarn()
                .addKeyValue("partition", partition(topic))
                .log("log has lost records, the stored position is invalid");
        var problem = RunProblems.recordsLost(topic);
        context().forward(new Record<Object, Object>(Keys.of(problem), problem, cause.timestamp()), problems);
    }

    private TopicPartition partition(String topic) {
        return new TopicPartition(topic, context().taskId().partition());
    }

    private @Nullable InputPosition stored(String topic) {
        byte[] bytes = store.get(KEY + topic);
        return bytes == null ? null : StateJson.read(InputPosition.class, bytes);
    }

    private void save(String topic, InputPosition position) {
        store.put(KEY + topic, StateJson.write(position));
    }
}
