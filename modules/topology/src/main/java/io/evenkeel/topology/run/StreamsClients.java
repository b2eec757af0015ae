package io.evenkeel.topology.run;

import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.topology.commit.EarlyCommits;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.streams.KafkaClientSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supplies Kafka clients with safeguards that keep Kafka Streams from losing its threads:
 * <ul>
 * <li>A producer closes within 5 s. After an authentication failure, closing could otherwise block forever.
 * <li>For the same reason, a flush is aborted if authentication or the TLS handshake fails. The thread then fails, and
 * its replacement reads the secrets again.
 * <li>If a client cannot be created, for example while a certificate file is missing, it is retried every second. A
 * thread that failed at this point would not be replaced.
 * </ul>
 * The clients also drive {@link EarlyCommits}, so an application with other clients commits only periodically.
 */
public final class StreamsClients implements KafkaClientSupplier {

    private static final Logger LOG = LoggerFactory.getLogger(StreamsClients.class);
    private static final Duration CLOSE_WITHIN = Duration.ofSeconds(5);

    private final BooleanSupplier pause;
    private final KafkaInputLogs logs;

    /** Creates the client supplier of an application without a {@link StreamsRunner}. It does not retry. */
    public StreamsClients() {
        this(() -> false, new KafkaInputLogs());
    }

    /**
     * Creates the client supplier of one Kafka Streams application.
     *
     * @param pause called after a client could not be created. It waits for 1 s, and returns whether to try again
     */
    StreamsClients(BooleanSupplier pause, KafkaInputLogs logs) {
        this.logs = logs;
        this.pause = pause;
    }

    private static final class ClosingProducer extends KafkaProducer<byte[], byte[]> {

        ClosingProducer(Map<String, Object> settings) {
            super(settings, new ByteArraySerializer(), new ByteArraySerializer());
        }

        @Override
        public void commitTransaction() {
            EarlyCommits.ofThisThread().endTransaction(super::commitTransaction);
        }

        @Override
        public void abortTransaction() {
            EarlyCommits.ofThisThread().endTransaction(super::abortTransaction);
        }

        @Override
        public void flush() {
            long every = CLOSE_WITHIN.toSeconds();
            var watch = ForkJoinPool.commonPool()
                    .scheduleWithFixedDelay(this::closeIfRefused, every, every, TimeUnit.SECONDS);
            try {
                super.flush();
            } finally {
                watch.cancel(false);
            }
        }

        private void closeIfRefused() {
            boolean isRefused = metrics().values()
                    .stream()
                    .anyMatch(metric -> metric.metricName().name().equals("failed-authentication-rate")
                            && metric.metricValue() instanceof Double rate && rate > 0);
            if (isRefused) {
                close(Duration.ZERO);
            }
        }

        @Override
        public void close() {
            close(CLOSE_WITHIN);
        }
    }

    @Override
    public Producer<byte[], byte[]> getProducer(Map<String, Object> settings) {
        return made(() -> new ClosingProducer(settings));
    }

    @Override
    public Admin getAdmin(Map<String, Object> settings) {
        return made(() -> logs.newAdmin(settings));
    }

    @Override
    public Consumer<byte[], byte[]> getConsumer(Map<String, Object> settings) {
        return made(() -> logs.newConsumer(settings));
    }

    @Override
    public Consumer<byte[], byte[]> getRestoreConsumer(Map<String, Object> settings) {
        return made(() -> new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer()));
    }

    @Override
    public Consumer<byte[], byte[]> getGlobalConsumer(Map<String, Object> settings) {
        return getRestoreConsumer(settings);
    }

    private <T> T made(Supplier<T> client) {
        while (true) {
            try {
                return client.get();
            } catch (KafkaException failed) {
                if (!ThreadFailures.mayReplace(failed)) {
                    throw failed;
                }
                LOG.atWarn()
                        .addKeyValue("error", KafkaFailures.text(failed))
                        .log("failed to create a Kafka client, retrying in 1 s");
                if (!pause.getAsBoolean()) {
                    throw failed;
                }
            }
        }
    }
}
