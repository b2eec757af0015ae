package io.evenkeel.events.kafka;

import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.operator.OperatorCommand;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.operator.OverrideRelease;
import io.evenkeel.events.Topics;
import java.time.Instant;
import java.util.HashMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.Serializer;

/**
 * The Kafka implementation of {@link OperatorLog}. It writes to the topics {@code overrides}, {@code operator-commands}
 * and {@code drills}. Each method returns or throws within 11 s.
 */
public final class KafkaOperatorLog implements OperatorLog, AutoCloseable {

    private static final int ACKNOWLEDGED_WITHIN_SECONDS = 10;

    private final Topics topics;
    private final EventPublisher publisher;

    /**
     * Creates a log with its own producer.
     *
     * @param serializer a serializer from {@link io.evenkeel.events.serde.EventSerdes}
     */
    public KafkaOperatorLog(KafkaSettings settings, Topics topics, String clientId, Serializer<Object> serializer) {
        this(topics, new EventPublisher(impatient(settings), clientId, serializer));
    }

    KafkaOperatorLog(Topics topics, EventPublisher publisher) {
        this.topics = topics;
        this.publisher = publisher;
    }

    /** Shortens the timeouts, because the producer must not keep retrying after a failure has been reported. */
    private static KafkaSettings impatient(KafkaSettings settings) {
        var properties = new HashMap<>(settings.common());
        String limit = Integer.toString(ACKNOWLEDGED_WITHIN_SECONDS * 1_000);
        properties.put("producer." + ProducerConfig.MAX_BLOCK_MS_CONFIG, limit);
        properties.put("producer." + ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, limit);
        properties.put("producer." + ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, "5000");
        properties.put("producer." + ProducerConfig.LINGER_MS_CONFIG, "0");
        return new KafkaSettings(properties);
    }

    @Override
    public OperatorOverride set(OperatorOverride override) throws InterruptedException {
        var written = await(publisher.send(topics.overrides(), override));
        return written.hasTimestamp() ? override.appendedAt(Instant.ofEpochMilli(written.timestamp())) : override;
    }

    @Override
    public void release(OverrideRelease release) throws InterruptedException {
        await(publisher.send(topics.overrides(), release));
    }

    @Override
    public void give(OperatorCommand command) throws InterruptedException {
        await(publisher.send(topics.operatorCommands(), command));
    }

    @Override
    public Instant store(DrillRun run) throws InterruptedException {
        return Instant.ofEpochMilli(await(publisher.send(topics.drills(), run)).timestamp());
    }

    /** Waits 1 s longer than the producer's own timeout, so that the producer's error message is not lost. */
    private static <T> T await(CompletionStage<T> acknowledged) throws InterruptedException {
        try {
            return acknowledged.toCompletableFuture().get(ACKNOWLEDGED_WITHIN_SECONDS + 1, TimeUnit.SECONDS);
        } catch (ExecutionException failed) {
            throw refused(failed.getCause() == null ? failed : failed.getCause());
        } catch (TimeoutException silent) {
            throw refused(silent);
        }
    }

    private static NotAcknowledgedException refused(Throwable why) {
        return new NotAcknowledgedException("Kafka did not acknowledge this: "
                + (why instanceof TimeoutException
                        ? "no response within " + ACKNOWLEDGED_WITHIN_SECONDS + " s"
                        : KafkaFailures.text(why))
                + ". Do not rely on it: check with 'evenkeel status' what is in force, and try again"
                + ". To stop a host without Kafka, create a file HOLD in its actions.home directory"
                + " (packages: /var/lib/evenkeel/HOLD)", why);
    }

    @Override
    public void close() {
        publisher.close();
    }
}
