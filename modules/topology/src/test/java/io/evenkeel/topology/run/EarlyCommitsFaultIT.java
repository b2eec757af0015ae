package io.evenkeel.topology.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.testing.RealParts;
import io.evenkeel.testkit.kafka.SharedKafka;
import io.evenkeel.topology.copy.CopyTopology;
import io.evenkeel.topology.metrics.TopologyMeters;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Early commits on a real broker, in a stream thread that is short of CPU. */
@Tag("slow")
final class EarlyCommitsFaultIT {

    private static final Topics TOPICS = new Topics(SharedKafka.topicPrefix());
    private static final int BACKLOG = 8;
    private static final Duration LIMIT = Duration.ofSeconds(60);
    /** Longer than {@link #LIMIT}, so that only an early commit can make an output visible. */
    private static final String COMMIT_INTERVAL_MS = "120000";

    @TempDir
    Path directory;

    /** Takes longer for each record than the pause between two early commits. */
    private static final class StarvedProcessor extends ContextualProcessor<byte[], byte[], byte[], byte[]> {
        @Override
        public void process(Record<byte[], byte[]> record) {
            LockSupport.parkNanos(Duration.ofMillis(250).toNanos());
            context().forward(record);
        }
    }

    @Test
    void aBacklogSharesAnEarlyCommit() throws Exception {
        try (var parts = RealParts.start(directory.resolve("parts"))) {
            parts.createTopics(TOPICS.all());
            writeBacklog(parts, TOPICS.operatorCommands());
            try (var copy = copy(parts)) {
                copy.start();
                var copies = await().atMost(LIMIT)
                        .until(() -> parts.read(TOPICS.decisionInputs()), read -> read.size() == BACKLOG);

                // Each commit takes one offset for its marker. The first periodic commit may fall into the backlog.
                long commitsInBetween = copies.getLast().offset() - (BACKLOG - 1);
                assertThat(commitsInBetween).isLessThanOrEqualTo(1);
            }
        }
    }

    private static void writeBacklog(RealParts parts, TopicSpec<?> topic) {
        try (var producer = new KafkaProducer<>(parts.kafka().producer("backlog"), new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (int record = 0; record < BACKLOG; record++) {
                var _ = producer.send(new ProducerRecord<>(topic.name(), 0, new byte[0], new byte[]{1}));
            }
        }
    }

    private StreamsRunner copy(RealParts parts) {
        var topology = new Topology();
        CopyTopology.addTo(topology, TOPICS, parts.serdes(), StarvedProcessor::new);
        var settings = new StreamsSettings(TOPICS.decisionGroup(), directory.resolve("state").toString(), 1,
                Map.of("bootstrap.servers", parts.kafka().bootstrapServers(), "commit.interval.ms", COMMIT_INTERVAL_MS,
                        "producer.transaction.timeout.ms", COMMIT_INTERVAL_MS),
                TOPICS.deadLetters(), TopologyMeters.unread());
        return new StreamsRunner(topology, settings, error -> {
            throw new AssertionError(error);
        });
    }
}
