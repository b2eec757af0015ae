package io.evenkeel.writer.verify;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.compare.IndexPair;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.elasticsearch.index.Storage.Shard;
import io.evenkeel.writer.checkpoint.Verification;
import io.evenkeel.writer.rejected.RejectedWrites;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the documents that were written or rejected since the last comparison. For one use. */
final class Changes {

    /** Older indices of a rollover get no writes, and each would enlarge every result. */
    private static final int FOLLOWED_INDICES = 4;
    private static final int LEAST_PER_SHARD = 100;

    private final Verifier verifier;
    private final Map<ClusterId, Map<String, List<Long>>> seqNos = new HashMap<>();
    private final Set<DocumentId> ids = new HashSet<>();
    private boolean isComplete = true;

    /** Notes how far each shard has come. Refresh afterwards, so that a search sees all of that. */
    Changes(Verifier verifier) throws ClusterException {
        this.verifier = verifier;
        for (var copy : verifier.copies()) {
            var checkpoints = copy.index().readCheckpoints();
            var shards = copy.storage().shards();
            var followed = shards.stream().map(Shard::index).distinct().limit(FOLLOWED_INDICES).toList();
            seqNos.put(copy.cluster(), shards.stream()
                    .filter(shard -> followed.contains(shard.index()))
                    .collect(Collectors.groupingBy(Shard::index,
                            Collectors.mapping(shard -> checkpoints.getOrDefault(shard, -1L), Collectors.toList()))));
        }
    }

    /** By index and shard. */
    Map<String, List<Long>> seqNos(InspectedCopy copy) {
        return requireNonNull(seqNos.get(copy.cluster()));
    }

    Set<DocumentId> ids() {
        return ids;
    }

    /** False if so much has changed that the ids are a sample. */
    boolean isComplete() {
        return isComplete;
    }

    /** A shard without a write costs no search. */
    void readWrites(Verification last) throws ClusterException {
        for (var copy : verifier.copies()) {
            var before = requireNonNull(last.copies().get(copy.cluster().value())).seqNos();
            var changed = new HashMap<Shard, Long>();
            seqNos(copy).forEach((index, numbers) -> IntStream.range(0, numbers.size()).forEach(shard -> {
                long after = before.getOrDefault(index, List.of()).stream().skip(shard).findFirst().orElse(-1L);
                if (numbers.get(shard) > after) {
                    changed.put(new Shard(index, shard), after);
                }
            }));
            for (var shard : changed.entrySet()) {
                var drawn = verifier.reader(copy)
                        .drawChanged(shard.getKey(), shard.getValue(),
                                Math.max(LEAST_PER_SHARD, IndexPair.SAMPLE_SIZE / changed.size()));
                ids.addAll(drawn.ids());
                isComplete &= drawn.isComplete();
            }
        }
    }

    /**
     * A rejected write takes no sequence number, and its document may have been in flight when the other cluster took
     * it. Returns where to continue in the topic of dead letters.
     */
    List<Long> readRejections(List<Long> offsets) throws InterruptedException {
        var clients = verifier.topic().clients();
        int limit = ids.size() + IndexPair.SAMPLE_SIZE;
        return new RejectedWrites(clients).readWhile(offsets, letter -> {
            if (!letter.copy().index().equals(verifier.topic().index()) || letter.isMalformed()) {
                return true;
            }
            // The offsets of a topic that was created again may never reach an old letter.
            boolean isCurrent =
                    clients.checkpoints().startedAt(letter.copy()).filter(letter.storedAt()::isBefore).isEmpty();
            if (ids.size() >= limit || (isCurrent && !letter.position().precedes(verifier.recheck().offsets()))) {
                return false;
            }
            ids.add(DocumentId.of(letter.id()));
            return true;
        });
    }
}
