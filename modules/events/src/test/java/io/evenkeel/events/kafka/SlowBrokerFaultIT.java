package io.evenkeel.events.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.testkit.kafka.KafkaBroker;
import io.evenkeel.testkit.process.LabProcesses;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A transaction begins while the broker still completes the previous one. */
@Tag("long")
@Tag("components")
final class SlowBrokerFaultIT {

    private static final String TOPIC = "test";
    /** This broker does not wait for the previous transaction. A starved broker waits in vain, with the same result. */
    private static final Map<String, String> IMPATIENT = Map.of("add.partitions.to.txn.retry.backoff.max.ms", "0");
    /** Larger than a batch, so that each record needs a request of its own. */
    private static final byte[] VALUE = new byte[20_000];
    private static final int REJECTIONS = 20;

    @Test
    void aRejectedFirstBatchDoesNotPutLaterBatchesOutOfOrder() throws Exception {
        try (var processes = LabProcesses.over(Files.createTempDirectory("evenkeel-slow-broker-"))) {
            var broker = new KafkaBroker(processes, IMPATIENT);
            broker.start();
            var kafka = new KafkaSettings(Map.of("bootstrap.servers", broker.bootstrapServers()));
            try (var admin = Admin.create(kafka.admin("test"))) {
                admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1))).all().get();
            }

            try (var producer = new KafkaProducer<>(kafka.transactionalProducer("test", "test"),
                    new ByteArraySerializer(), new ByteArraySerializer())) {
                producer.initTransactions();
                for (int i = 0; i < 2_000 && countRetries(producer) < REJECTIONS; i++) {
                    commitFiveBatches(producer);
                }
                assertThat(countRetries(producer)).as("rejected batches").isGreaterThanOrEqualTo(REJECTIONS);
            }

            assertThat(Files.readAllLines(broker.log()))
                    .noneMatch(line -> line.contains("OutOfOrderSequenceException"));
        }
    }

    private static void commitFiveBatches(KafkaProducer<byte[], byte[]> producer) {
        producer.beginTransaction();
        for (int batch = 0; batch < 5; batch++) {
            var _ = producer.send(new ProducerRecord<>(TOPIC, VALUE));
        }
        producer.commitTransaction();
    }

    private static double countRetries(KafkaProducer<?, ?> producer) {
        return producer.metrics()
                .values()
                .stream()
                .filter(metric -> metric.metricName().group().equals("producer-metrics")
                        && metric.metricName().name().equals("record-retry-total"))
                .mapToDouble(metric -> (double) metric.metricValue())
                .sum();
    }
}
