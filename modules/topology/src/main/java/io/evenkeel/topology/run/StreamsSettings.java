package io.evenkeel.topology.run;

import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.topology.commit.EarlyCommits;
import io.evenkeel.topology.metrics.TopologyMeters;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.streams.StreamsConfig;

/**
 * The settings of a Kafka Streams application.
 *
 * @param applicationId also the name of the consumer group and the prefix of internal topics
 * @param stateDirectory a directory that only this process uses. It holds locks and checkpoints; the state itself is in
 *     memory
 * @param replicationFactor the replication factor of internal topics
 * @param common the settings for all Kafka clients, such as {@code bootstrap.servers}. They override the defaults
 *     below, and may have the prefix {@code consumer.} or {@code producer.}
 * @param deadLetters the topic for records that cannot be processed; see {@link DeadLetterHandler}
 * @param meters the meters that count dead letters
 */
public record StreamsSettings(String applicationId, String stateDirectory, int replicationFactor,
        Map<String, String> common, TopicSpec<byte[]> deadLetters, TopologyMeters meters) {

    /**
     * The transaction timeout, which is how long the open transaction of a killed process blocks consumers of the
     * partitions it wrote to. The broker adds up to
     * {@code transaction.abort.timed.out.transaction.cleanup.interval.ms}. A longer transaction is aborted, and its
     * tasks must restore their state. So this is also the slowest commit that the pipeline survives: with a shorter
     * timeout, slow brokers abort healthy transactions, and each restore slows them further.
     */
    private static final String TRANSACTION_TIMEOUT_MS = "10000";
    /**
     * The consumer heartbeat interval. It is short, because another process takes over from a dead one after the
     * session timeout, plus or minus one heartbeat interval. The newer group protocols of Kafka are not used, because
     * there the broker sets these times for all groups.
     */
    private static final String HEARTBEAT_INTERVAL_MS = "300";

    /**
     * The fastest level of gzip. Other teams read what this producer publishes, and gzip is the only codec that all
     * common clients include.
     */
    private static final Map<String, String> COMPRESSION =
            Map.of(StreamsConfig.producerPrefix(ProducerConfig.COMPRESSION_TYPE_CONFIG), "gzip",
                    StreamsConfig.producerPrefix(ProducerConfig.COMPRESSION_GZIP_LEVEL_CONFIG), "1");

    /**
     * With {@link #withFewRequests}, how long a thread works on a backlog before it commits. On a starved host, a
     * commit takes up to 2 s, so a shorter interval would leave too little time to catch up.
     */
    private static final String BACKLOG_COMMIT_INTERVAL_MS = "10000";

    public StreamsSettings {
        common = Map.copyOf(common);
    }

    /**
     * Returns settings that save disk writes in a broker that fsyncs each request, as the one of {@code standalone}
     * does. A transaction then sends all its records in one request. With the cache of the stores, each of the 12 tasks
     * would send its own at the commit. Lingering delays no consumer, because records are invisible until the commit.
     * These settings do not suit a large fleet, where each probe result would write its position to the changelog.
     *
     * @param commitInterval how often a thread commits while it keeps up with its input; see {@link EarlyCommits}
     */
    public StreamsSettings withFewRequests(Duration commitInterval) {
        var all = new HashMap<>(common);
        all.put(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, "0");
        all.put(EarlyCommits.INTERVAL_SETTING, Long.toString(commitInterval.toMillis()));
        all.put(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG, BACKLOG_COMMIT_INTERVAL_MS);
        all.put(StreamsConfig.producerPrefix(ProducerConfig.LINGER_MS_CONFIG), BACKLOG_COMMIT_INTERVAL_MS);
        return new StreamsSettings(applicationId, stateDirectory, replicationFactor, all, deadLetters, meters);
    }

    public Properties properties() {
        var settings = new HashMap<String, Object>(KafkaSettings.timeouts());
        settings.putAll(defaults());
        settings.putAll(COMPRESSION);
        settings.put(StreamsConfig.producerPrefix(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION),
                KafkaSettings.TRANSACTIONAL_MAX_IN_FLIGHT);
        settings.putAll(KafkaSettings.present(common));
        settings.putAll(fixed());
        settings.putAll(DeadLetterHandler.settings(deadLetters, meters));
        var properties = new Properties();
        properties.putAll(settings);
        return properties;
    }

    /** Defaults that an operator may override. */
    private static Map<String, Object> defaults() {
        return Map.of(StreamsConfig.producerPrefix(ProducerConfig.LINGER_MS_CONFIG), "0",
                // Outputs that other processes wait for are committed earlier; see EarlyCommits. A shorter interval
                // would only use more CPU while nothing fails.
                StreamsConfig.COMMIT_INTERVAL_MS_CONFIG, "500",
                // Keep polls short, because the periodic commit waits for the poll to end. New records end a poll
                // immediately.
                StreamsConfig.POLL_MS_CONFIG, "200",
                // Shorten the API timeout, because a call of the partition assignor that waits for a lost broker delays
                // the whole rebalance.
                ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, "10000",

                // Allow large records: state is JSON, about 1 KB per node, and DECISION stores all nodes of a cluster
                // in one row.
                StreamsConfig.producerPrefix(ProducerConfig.MAX_REQUEST_SIZE_CONFIG), "16777216",
                StreamsConfig.producerPrefix(ProducerConfig.BATCH_SIZE_CONFIG), "131072",
                StreamsConfig.producerPrefix(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG), TRANSACTION_TIMEOUT_MS,
                StreamsConfig.consumerPrefix(ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG),
                KafkaSettings.SESSION_TIMEOUT_MS,
                StreamsConfig.consumerPrefix(ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG), HEARTBEAT_INTERVAL_MS);
    }

    /** Settings that an operator cannot override, because correctness depends on them. */
    private Map<String, Object> fixed() {
        return Map.of(StreamsConfig.APPLICATION_ID_CONFIG, applicationId, StreamsConfig.STATE_DIR_CONFIG,
                stateDirectory, StreamsConfig.REPLICATION_FACTOR_CONFIG, replicationFactor,
                StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2,
                StreamsConfig.ENSURE_EXPLICIT_INTERNAL_RESOURCE_NAMING_CONFIG, "true",
                StreamsConfig.mainConsumerPrefix(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG), "earliest");
    }
}
