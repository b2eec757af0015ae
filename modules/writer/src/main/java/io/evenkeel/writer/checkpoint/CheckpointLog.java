package io.evenkeel.writer.checkpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.UndecodableEventException;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.TopicReader;
import io.evenkeel.writer.QueuedCopy;
import io.evenkeel.writer.QueuedIndex;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the topic that stores checkpoints and comparison results, and keeps the latest values in memory. The
 * records are JSON, so that applying writes does not depend on the schema registry. Thread-safe.
 */
public final class CheckpointLog implements AutoCloseable {

    private static final Duration READ_WITHIN = Duration.ofSeconds(30);
    private static final ObjectMapper JSON = new ObjectMapper().registerModule(new JavaTimeModule())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);

    private static final String PREPARED = "/prepared";
    private static final String VERIFIED = "/verified";

    private final KafkaSettings kafka;
    private final TopicSpec<CheckpointRecord> topic;
    private final RecordSender sender;
    private final Map<String, Checkpoint> latest = new ConcurrentHashMap<>();
    private final Map<String, Instant> starts = new ConcurrentHashMap<>();
    private final Map<String, Verification> verifications = new ConcurrentHashMap<>();
    private final Map<String, Instant> equalAt = new ConcurrentHashMap<>();
    private @Nullable TopicReader reader;

    CheckpointLog(KafkaSettings kafka, TopicSpec<byte[]> topic, RecordSender sender) {
        this.kafka = kafka;
        this.topic = topic.carrying(CheckpointRecord.class);
        this.sender = sender;
    }

    /**
     * Returns the reader of the checkpoint topic. It starts on first use, because that topic does not exist unless
     * there are queued indices.
     */
    private synchronized TopicReader reader() {
        if (reader == null) {
            reader = follow(this::remember);
        }
        return reader;
    }

    private TopicReader follow(TopicReader.Listener<CheckpointRecord> listener) {
        return TopicReader.fromBeginning(kafka, "evenkeel-checkpoints", (_, json) -> parse(json))
                .follow(topic, listener)
                .start();
    }

    /**
     * Parses the value of a record.
     *
     * @throws UndecodableEventException if the value is neither a checkpoint nor a verification
     */
    public static CheckpointRecord parse(byte[] json) {
        try {
            var tree = JSON.readTree(json);
            if (!tree.isObject()) {
                throw new IOException("the value is not a JSON object");
            }
            return tree.has("result")
                    ? JSON.readerFor(Verification.class)
                            .without(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                            .<Verification>readValue(json)
                    : JSON.readValue(json, Checkpoint.class);
        } catch (IOException unreadable) {
            throw new UndecodableEventException(UndecodableEventException.Reason.BAD_BODY,
                    "not a checkpoint: " + unreadable.getMessage(), unreadable);
        }
    }

    private void remember(TopicReader.Entry<CheckpointRecord> entry) {
        if (entry.value() instanceof Checkpoint checkpoint) {
            var known = latest.get(entry.key());
            if (known == null || checkpoint.generation() > known.generation()) {
                starts.put(entry.key(), entry.appendedAt());
            }
            // Ignore a superseded checkpoint, because a writer that was paused during a restore may still publish the
            // old generation.
            if (known == null || !known.supersedes(checkpoint)) {
                latest.put(entry.key(), checkpoint);
            }
        } else if (entry.value() instanceof Verification verification) {
            var current = verifications.merge(entry.key(), verification, Verification::merge);
            if (current.result().foundEqual() && current.result().isConclusive()) {
                equalAt.put(entry.key(), current.startedAt());
            }
        }
    }

    /** Reads the checkpoint topic to its end, and returns the last checkpoint of a copy. */
    public Optional<Checkpoint> last(QueuedCopy copy) throws InterruptedException {
        awaitEnd(reader());
        return Optional.ofNullable(latest.get(copy.id()));
    }

    /**
     * Returns when the newest checkpoint generation of a copy began, such as at its last restore. Like the next four
     * methods, it uses the records that have been read so far, and does not wait for Kafka.
     */
    public Optional<Instant> startedAt(QueuedCopy copy) {
        return Optional.ofNullable(starts.get(copy.id()));
    }

    /** Returns the checkpoint of a new index that has caught up and is ready for an alias swap. */
    Optional<Checkpoint> prepared(QueuedCopy copy) {
        return Optional.ofNullable(latest.get(copy.id() + PREPARED));
    }

    public Optional<Verification> verification(QueuedIndex index) {
        return Optional.ofNullable(verifications.get(key(index)));
    }

    /**
     * Returns the latest comparison result of an index, or empty if either copy has started a new checkpoint generation
     * since, as after a restore.
     */
    public Optional<Verification> currentVerification(QueuedIndex index) {
        return verification(index).filter(found -> index.copies()
                .stream()
                .allMatch(copy -> Optional.ofNullable(latest.get(copy.id()))
                        .map(checkpoint -> found.about(copy, checkpoint).isPresent())
                        .orElse(true)));
    }

    /** Returns the start time of the last comparison that found no difference. */
    public Optional<Instant> equalAt(QueuedIndex index) {
        return Optional.ofNullable(equalAt.get(key(index)));
    }

    private static String key(QueuedIndex index) {
        return index.service() + "/" + index.name() + VERIFIED;
    }

    /** Returns all checkpoints of a copy that Kafka still retains, by append time. */
    public NavigableMap<Instant, Checkpoint> history(QueuedCopy copy) throws InterruptedException {
        var history = new ConcurrentSkipListMap<Instant, Checkpoint>();
        try (var all = follow(entry -> {
            if (entry.key().equals(copy.id()) && entry.value() instanceof Checkpoint checkpoint) {
                history.put(entry.appendedAt(), checkpoint);
            }
        })) {
            awaitEnd(all);
        }
        return history;
    }

    /**
     * Returns whether a checkpoint with a later generation or epoch has been read for this copy. Does not wait for
     * Kafka.
     */
    public boolean isSuperseded(QueuedCopy copy, Checkpoint checkpoint) {
        return latest.getOrDefault(copy.id(), checkpoint).supersedes(checkpoint);
    }

    private void awaitEnd(TopicReader following) throws InterruptedException {
        if (!following.awaitCaughtUp(READ_WITHIN)) {
            throw new TimeoutException("topic " + topic + " was not read to its end");
        }
    }

    /** Publishes a checkpoint, and waits until Kafka has acknowledged it. */
    public void publish(QueuedCopy copy, Checkpoint checkpoint) throws InterruptedException {
        send(copy.id(), checkpoint);
    }

    public void publish(QueuedIndex index, Verification verification) throws InterruptedException {
        send(key(index), verification);
    }

    /** Publishes a checkpoint that the writer adopts as soon as the alias points to the checkpoint's index. */
    public void prepare(QueuedCopy copy, Checkpoint checkpoint) throws InterruptedException {
        send(copy.id() + PREPARED, checkpoint);
    }

    private void send(String key, CheckpointRecord value) throws InterruptedException {
        byte[] json = JSON.valueToTree(value).toString().getBytes(UTF_8);
        sender.send(List.of(new ProducerRecord<>(topic.name(), key.getBytes(UTF_8), json)));
    }

    @Override
    public synchronized void close() {
        if (reader != null) {
            reader.close();
        }
    }
}
