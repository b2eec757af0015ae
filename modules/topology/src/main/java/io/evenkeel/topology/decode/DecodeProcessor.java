package io.evenkeel.topology.decode;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.events.AppendTime;
import io.evenkeel.events.Keys;
import io.evenkeel.events.Partitioning;
import io.evenkeel.events.Tick;
import io.evenkeel.events.TopicContents;
import io.evenkeel.events.Topics;
import io.evenkeel.events.UndecodableEventException;
import io.evenkeel.events.registry.RegistryUnavailableException;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.topology.copy.Origin;
import io.evenkeel.topology.metrics.HealthMeters;
import io.evenkeel.topology.metrics.TopologyMeters;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.processor.api.RecordMetadata;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decodes records into events or {@link Tombstone}s. It throws {@link UndecodableEventException} if a record cannot be
 * decoded or does not belong on its topic. While the schema registry is down, the partition is blocked, so an outage
 * loses no records.
 */
public final class DecodeProcessor extends ContextualProcessor<byte[], byte[], Object, Object> {

    private static final Logger LOG = LoggerFactory.getLogger(DecodeProcessor.class);
    private static final Duration RETRY_EVERY = Duration.ofMillis(500);
    /**
     * How long a record waits for the schema registry before the stream thread fails. It is less than
     * max.poll.interval.ms (5 min by default), so that the consumer stays in its group.
     */
    private static final Duration WAIT_AT_MOST = Duration.ofMinutes(4);
    /** While waiting for the schema registry, only every nth attempt is logged, which is one line every 10 s. */
    private static final int TRIES_PER_LOG_LINE = 20;
    private static final String REROUTED = "evenkeel.rerouted";

    private final Wiring wiring;
    private final TopicContents contents;
    private final String copies;
    private final Deserializer<Object> events;
    private HealthMeters.@Nullable InputClock inputClock;

    private DecodeProcessor(Wiring wiring) {
        this.wiring = wiring;
        this.contents = new TopicContents(wiring.topics());
        this.copies = wiring.topics().decisionInputs().name();
        this.events = wiring.serdes().deserializer();
    }

    /**
     * The configuration of the processor.
     *
     * @param next the processor that receives the events
     * @param results present only in the topology that consumes probe results
     */
    public record Wiring(Topics topics, EventSerdes serdes, String next, Optional<Results> results) {

        public ProcessorSupplier<byte[], byte[], Object, Object> supplier() {
            return () -> new DecodeProcessor(this);
        }
    }

    /**
     * The configuration for checking probe results, which any producer may write.
     *
     * @param reroute the sink for results in the wrong partition. A publisher with another partitioner must not spread
     *     a cluster over several partitions
     * @param meters the meters that count the results
     */
    public record Results(String reroute, TopologyMeters meters, Partitioning partitioning) {}

    /**
     * Starts measuring the HEALTH application's lag for this task. It first ends any earlier measurement, because Kafka
     * Streams also calls this when it revives a task.
     */
    @Override
    public void init(ProcessorContext<Object, Object> context) {
        super.init(context);
        close();
        inputClock = wiring.results().map(results -> results.meters().health().open()).orElse(null);
    }

    @Override
    public void close() {
        if (inputClock != null) {
            inputClock.close();
            inputClock = null;
        }
    }

    @Override
    public void process(Record<byte[], byte[]> bytes) {
        var metadata = context().recordMetadata()
                .orElseThrow(() -> new IllegalStateException("a source record without metadata"));
        TopicContents.checkSize(bytes.key(), bytes.value(), bytes.headers());
        // Any publisher can set the origin header, so trust it only on decision-inputs.
        String topic = metadata.topic().equals(copies) ? Origin.topic(bytes.headers(), copies) : metadata.topic();
        String key = bytes.key() == null ? "" : new String(bytes.key(), UTF_8);
        if (bytes.value() == null) {
            contents.check(topic, null);
            forward(bytes, key, new Tombstone(topic, key));
            return;
        }
        var event =
                AppendTime.applied(waiting(metadata, () -> events.deserialize(topic, bytes.headers(), bytes.value())),
                        Origin.writtenAt(bytes.headers(), bytes.timestamp()));
        contents.check(topic, event);
        if (wiring.results().isEmpty()) {
            forward(bytes, key, event);
        } else {
            forward(bytes, key, event, metadata.partition(), wiring.results().get());
        }
    }

    private void forward(Record<byte[], byte[]> bytes, String key, Object event, int partition, Results results) {
        if (event instanceof ProbeResult result) {
            if (results.partitioning().forCluster(result.cluster()) != partition) {
                reroute(bytes, result, results);
                return;
            }
            results.meters().health().result();
        }
        forward(bytes, key, event);
        if (event instanceof Tick && inputClock != null) {
            inputClock.tick(bytes.timestamp());
        }
    }

    private void forward(Record<byte[], byte[]> bytes, String key, Object event) {
        context().forward(new Record<>(key, event, bytes.timestamp(), bytes.headers()), wiring.next());
    }

    private void reroute(Record<byte[], byte[]> bytes, ProbeResult result, Results results) {
        if (bytes.headers().lastHeader(REROUTED) != null) {
            throw new UndecodableEventException(UndecodableEventException.Reason.REJECTED,
                    "in the partition of another cluster again after it was rerouted");
        }
        LOG.atDebug()
                .addKeyValue("cluster", result.cluster())
                .addKeyValue("agent", result.source().agent())
                .log("probe result was in the wrong partition, rerouted");
        results.meters().rerouted(result.source().agent());
        bytes.headers().add(REROUTED, new byte[0]);
        context().forward(new Record<Object, Object>(Keys.partitionKey(result).getBytes(UTF_8), bytes.value(),
                bytes.timestamp(), bytes.headers()), results.reroute());
    }

    static <T> T waiting(RecordMetadata record, Supplier<T> call) {
        long deadline = System.nanoTime() + WAIT_AT_MOST.toNanos();
        for (int tries = 0;; tries++) {
            try {
                return call.get();
            } catch (RegistryUnavailableException unavailable) {
                if (System.nanoTime() - deadline > 0) {
                    throw unavailable;
                }
                if (tries % TRIES_PER_LOG_LINE == 0) {
                    LOG.atWarn()
                            .addKeyValue("topic", record.topic())
                            .addKeyValue("partition", record.partition())
                            .addKeyValue("offset", record.offset())
                            .addKeyValue("error", unavailable.getMessage())
                            .log("schema registry is unavailable, the partition waits");
                }
                pause();
            }
        }
    }

    private static void pause() {
        try {
            Thread.sleep(RETRY_EVERY);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new org.apache.kafka.common.errors.InterruptException(interrupted);
        }
    }
}
