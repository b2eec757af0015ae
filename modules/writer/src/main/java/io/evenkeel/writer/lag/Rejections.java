package io.evenkeel.writer.lag;

import io.evenkeel.writer.QueuedCopy;
import io.evenkeel.writer.checkpoint.RecordPosition;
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
 * Follows the writer's dead letters. A write that only one cluster has rejected is a difference between the copies, and
 * this class detects it long before a comparison would. Thread-safe.
 */
final class Rejections {

    /** Maximum number of dead letters that are remembered per copy, to bound memory use. */
    private static final int REMEMBERED = 20_000;

    private final WriterClients clients;
    private final RejectedWrites topic;
    /** For each copy, when each of its dead letters was last stored, by the position of the original record. */
    private final Map<QueuedCopy, SequencedMap<RecordPosition, Instant>> letters = new HashMap<>();
    private List<Long> offsets;

    Rejections(WriterClients clients) {
        this.clients = clients;
        topic = new RejectedWrites(clients);
        offsets = topic.origin();
    }

    /**
     * Counts the writes that this copy has rejected but the copy in the opposite cluster has applied. Rejections from
     * before the current checkpoint generation, such as before a restore, do not count.
     *
     * @param compared the offsets below which the last comparison already covers the records
     */
    synchronized long countOneSided(QueuedCopy copy, List<Long> compared) throws InterruptedException {
        offsets = topic.read(offsets, this::remember);
        if (lettersOf(copy).isEmpty()) {
            return 0;
        }
        var ofPeer = clients.readApplied(copy.peer());
        // Read the dead letters again after the offsets, because a dead letter is stored before its offset is
        // committed.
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

    private SequencedMap<RecordPosition, Instant> lettersOf(QueuedCopy copy) {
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
