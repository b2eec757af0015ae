package io.evenkeel.topology.position;

import java.time.Instant;
import java.util.Map;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * What a task needs to know about its inputs, and Kafka Streams does not provide. Only stream threads call it. Each
 * method may throw a {@link KafkaException}.
 */
public interface InputLogs {

    /** The setting of Kafka Streams that passes the instance to the tasks. */
    String SETTING = "evenkeel.input-logs";

    /** For a topology that runs without a broker, where a topic has only its name. */
    InputLogs WITHOUT_BROKER = new InputLogs() {
        @Override
        public String topicId(String topic) {
            return topic;
        }

        @Override
        public Map<TopicPartition, Log> describe(Map<TopicPartition, Instant> newest) {
            return Map.of();
        }

        @Override
        public void seek(TopicPartition partition, long offset) {}

        @Override
        public void skipTo(TopicPartition partition, long offset) {}
    };

    /**
     * A partition as it is now.
     *
     * @param firstNewer the first offset that was appended after the given time; {@code end} if there is none
     */
    record Log(String topicId, long end, long firstNewer) {}

    String topicId(String topic);

    Map<TopicPartition, Log> describe(Map<TopicPartition, Instant> newest);

    /** Moves the consumer of this thread. */
    void seek(TopicPartition partition, long offset);

    /** Moves it only forward, so that it does not fetch again what the task has buffered. */
    void skipTo(TopicPartition partition, long offset);
}
