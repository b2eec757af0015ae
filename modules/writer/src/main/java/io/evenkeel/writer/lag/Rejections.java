package io.evenkeel.writer.lag;

import io.evenkeel.writer.IndexCopy;
import io.evenkeel.writer.checkpoint.Position;
import io.evenkeel.writer.checkpoint.WriterClients;
import io.evenkeel.writer.rejected.RejectedWrites;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.BinaryOperator;

/**
 * Follows the dead letters of our writer. One that only one cluster has is a difference, long before a comparison
 * reaches it. Thread-safe.
 */
final class Rejections {

    /** For each copy. This bounds the heap. */
    private static final int REMEMBERED = 20_000;

    private final WriterClients clients;
    private final RejectedWrites topic;
    /** When each write was last rejected. */
    private final Map<IndexCopy, SequencedMap<Position, Instant>> letters = new HashMap<>();
    private List<Long> offsets;

    Rejections(WriterClients clients) {
        this.clients = clients;
        topic = new RejectedWrites(clients);
        offsets = topic.origin();
    }

    /**
     * How many writes this copy has rejected since its last replay began, and the other copy has applied.
     *
     * @param compared the last comparison has judged the records below these offsets
     */
    synchronized long countOneSided(IndexCopy copy, List<Long> compared) throws InterruptedException {
        offsets = topic.read(offsets, this::remember);
        if (lettersOf(copy).isEmpty()) {
            return 0;
        }
        var ofPeer = clients.readApplied(copy.peer());
        // Again after the offsets, because a dead letter is stored before its commit.
        offsets = topic.read(offsets, this::remember);
        var since = clients.checkpoints().startedAt(copy);
        var peerLetters = lettersOf(copy.peer());
        return lettersOf(copy).entrySet()
                .stream()
                .filter(letter -> since.filter(letter.getValue()::isBefore).isEmpty())
                .map(Map.Entry::getKey)
                .filter(write -> !write.precedes(compared) && write.precedes(ofPeer) && !peerLetters.containsKey(write))
                .count();
    }

    private SequencedMap<Position, Instant> lettersOf(IndexCopy copy) {
        return letters.computeIfAbsent(copy, _ -> new LinkedHashMap<>());
    }

    private void remember(RejectedWrites.Letter letter) {
        var known = lettersOf(letter.copy());
        known.merge(letter.position(), letter.storedAt(), BinaryOperator.maxBy(Comparator.naturalOrder()));
        if (known.size() > REMEMBERED) {
            known.pollFirstEntry();
        }
    }
}
