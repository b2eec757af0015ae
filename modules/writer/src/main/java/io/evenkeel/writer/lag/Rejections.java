package io.evenkeel.writer.lag;

import io.evenkeel.events.kafka.DeadLetters;
import io.evenkeel.writer.IndexCopy;
import io.evenkeel.writer.WriterSettings;
import io.evenkeel.writer.apply.RejectedWrites;
import io.evenkeel.writer.checkpoint.CheckpointLog;
import io.evenkeel.writer.checkpoint.WriterClients;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.BinaryOperator;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** Follows the dead letters of our writer, to find the writes that only one cluster has rejected. Thread-safe. */
final class Rejections {

    /** For each copy. This bounds the heap, and a count of this size blocks a switch like any larger one. */
    private static final int REMEMBERED = 20_000;
    /** That of the topic. A process that has run for longer must not know more than a new one. */
    private static final Duration RETENTION = Duration.ofDays(30);

    private record Write(int partition, long offset) {

        boolean precedes(List<Long> offsets) {
            return partition < offsets.size() && offset < offsets.get(partition);
        }
    }

    private final WriterSettings settings;
    private final WriterClients clients;
    /** When each write was last rejected. */
    private final Map<IndexCopy, SequencedMap<Write, Instant>> letters = new HashMap<>();
    private List<Long> offsets;

    Rejections(WriterSettings settings, WriterClients clients) {
        this.settings = settings;
        this.clients = clients;
        offsets = Collections.nCopies(settings.topics().deadLetters().partitions(), 0L);
    }

    /** How many writes this copy has rejected since its last replay began, and the other copy has applied. */
    long countOneSided(IndexCopy copy) throws InterruptedException {
        readToEnd();
        if (lettersOf(copy).isEmpty()) {
            return 0;
        }
        var peer = copy.peer();
        var reached = clients.readTopic(peer).reached(clients.checkpoints().last(peer).orElse(null));
        // Again after the offsets, because a dead letter is stored before its commit.
        readToEnd();
        var ofPeer = lettersOf(peer);
        var since = clients.checkpoints().start(copy).map(CheckpointLog.Start::at).orElse(null);
        return lettersOf(copy).entrySet()
                .stream()
                .filter(letter -> (since == null || !letter.getValue().isBefore(since))
                        && letter.getKey().precedes(reached))
                .filter(letter -> !stillLacks(peer, letter.getKey(), ofPeer.get(letter.getKey())))
                .count();
    }

    /** A replay gives a rejected write another chance, but only if it starts before that write. */
    private boolean stillLacks(IndexCopy copy, Write write, @Nullable Instant rejectedAt) {
        return rejectedAt != null && clients.checkpoints()
                .start(copy)
                .map(start -> !rejectedAt.isBefore(start.at()) || write.precedes(start.checkpoint().offsets()))
                .orElse(true);
    }

    private synchronized Map<Write, Instant> lettersOf(IndexCopy copy) {
        var known = letters.computeIfAbsent(copy, _ -> new LinkedHashMap<>());
        known.values().removeIf(Instant.now().minus(RETENTION)::isAfter);
        return new HashMap<>(known);
    }

    private synchronized void readToEnd() throws InterruptedException {
        var topic = settings.topics().deadLetters();
        var copies = settings.copies();
        offsets = new TopicScan(settings.kafka(), topic.name()).read(offsets, clients.readEnds(topic), letter -> {
            copies.stream()
                    .filter(copy -> RejectedWrites.isAbout(letter, copy))
                    .forEach(copy -> remember(copy, letter));
            return true;
        });
    }

    private void remember(IndexCopy copy, ConsumerRecord<byte[], byte[]> letter) {
        var known = letters.computeIfAbsent(copy, _ -> new LinkedHashMap<>());
        var write = new Write(Integer.parseInt(RejectedWrites.header(letter, DeadLetters.PARTITION)),
                Long.parseLong(RejectedWrites.header(letter, DeadLetters.OFFSET)));
        known.merge(write, Instant.ofEpochMilli(letter.timestamp()), BinaryOperator.maxBy(Comparator.naturalOrder()));
        if (known.size() > REMEMBERED) {
            known.pollFirstEntry();
        }
    }
}
