package io.evenkeel.writer.checkpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.UndecodableEventException;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.TopicReader;
import io.evenkeel.writer.IndexCopy;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The topic of checkpoints. They are JSON, so that writes do not depend on the schema registry. Thread-safe. */
public final class CheckpointLog implements AutoCloseable {

    private static final Duration READ_WITHIN = Duration.ofSeconds(30);
    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);

    /** The oldest known checkpoint of a generation, and when Kafka appended it. */
    public record Start(Checkpoint checkpoint, Instant at) {}

    private final KafkaSettings kafka;
    private final TopicSpec<Checkpoint> topic;
    private final RecordSender sender;
    private final Map<String, Checkpoint> latest = new ConcurrentHashMap<>();
    private final Map<String, Start> starts = new ConcurrentHashMap<>();
    private @Nullable TopicReader reader;

    CheckpointLog(KafkaSettings kafka, TopicSpec<byte[]> topic, RecordSender sender) {
        this.kafka = kafka;
        this.topic = topic.carrying(Checkpoint.class);
        this.sender = sender;
    }

    /** Starts at the first use: without queued indices, the topic does not exist. */
    private synchronized TopicReader reader() {
        if (reader == null) {
            reader = follow(this::remember);
        }
        return reader;
    }

    private TopicReader follow(TopicReader.Listener<Checkpoint> listener) {
        return TopicReader.fromBeginning(kafka, "evenkeel-checkpoints", (_, json) -> parse(json))
                .follow(topic, listener)
                .start();
    }

    /** @throws UndecodableEventException if the value of a record is no checkpoint */
    public static Checkpoint parse(byte[] json) {
        try {
            var checkpoint = JSON.readValue(json, Checkpoint.class);
            if (checkpoint == null) {
                throw new IOException("it is null");
            }
            return checkpoint;
        } catch (IOException unreadable) {
            throw new UndecodableEventException(UndecodableEventException.Reason.BAD_BODY,
                    "no checkpoint: " + unreadable.getMessage(), unreadable);
        }
    }

    private void remember(TopicReader.Entry<Checkpoint> entry) {
        var checkpoint = entry.value();
        if (checkpoint != null) {
            // A writer that was paused during a restore may still publish the old generation.
            latest.merge(entry.key(), checkpoint,
                    (known, next) -> next.generation() < known.generation() ? known : next);
            starts.merge(entry.key(), new Start(checkpoint, entry.appendedAt()),
                    (known, next) -> next.checkpoint().generation() > known.checkpoint().generation() ? next : known);
        }
    }

    /** Reads the topic to its end, and returns the last checkpoint of a copy. */
    public Optional<Checkpoint> last(IndexCopy copy) throws InterruptedException {
        awaitEnd(reader());
        return Optional.ofNullable(latest.get(copy.id()));
    }

    /** Where the newest generation that has been read began. Does not wait for Kafka. */
    public Optional<Start> start(IndexCopy copy) {
        return Optional.ofNullable(starts.get(copy.id()));
    }

    /** The names that a snapshot of either cluster may list for the index. They differ from an alias. */
    public List<String> namesInSnapshots(IndexCopy copy) throws InterruptedException {
        var names = new ArrayList<String>();
        for (var each : List.of(copy.peer(), copy)) {
            last(each).ifPresent(checkpoint -> names.add(checkpoint.index()));
        }
        names.add(copy.index().name());
        return names;
    }

    /** All checkpoints of a copy that Kafka still has, by the time when it appended them. */
    public NavigableMap<Instant, Checkpoint> history(IndexCopy copy) throws InterruptedException {
        var history = new ConcurrentSkipListMap<Instant, Checkpoint>();
        try (var all = follow(entry -> {
            if (entry.key().equals(copy.id()) && entry.value() != null) {
                history.put(entry.appendedAt(), entry.value());
            }
        })) {
            awaitEnd(all);
        }
        return history;
    }

    /** Whether a later generation has been read. Does not wait for Kafka. */
    public boolean isSuperseded(IndexCopy copy, Checkpoint checkpoint) {
        return latest.getOrDefault(copy.id(), checkpoint).generation() > checkpoint.generation();
    }

    private void awaitEnd(TopicReader following) throws InterruptedException {
        if (!following.awaitCaughtUp(READ_WITHIN)) {
            throw new TimeoutException("topic " + topic + " was not read to its end");
        }
    }

    /** Returns when Kafka has it. */
    public void publish(IndexCopy copy, Checkpoint checkpoint) throws InterruptedException {
        byte[] json = JSON.valueToTree(checkpoint).toString().getBytes(UTF_8);
        sender.send(List.of(new ProducerRecord<>(topic.name(), copy.id().getBytes(UTF_8), json)));
    }

    @Override
    public synchronized void close() {
        if (reader != null) {
            reader.close();
        }
    }
}
