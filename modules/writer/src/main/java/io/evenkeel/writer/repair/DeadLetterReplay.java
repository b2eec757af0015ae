package io.evenkeel.writer.repair;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.compare.FullPass;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.elasticsearch.index.StoredDocument;
import io.evenkeel.writer.checkpoint.RecordPosition;
import io.evenkeel.writer.rejected.RejectedWrites;
import io.evenkeel.writer.rejected.RejectedWrites.Letter;
import io.evenkeel.writer.verify.InspectedCopy;
import io.evenkeel.writer.verify.LastRecord;
import io.evenkeel.writer.verify.Verifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Lists the dead letters of one index, and optionally applies their records again. The records are read from the topic
 * of queued writes, not from the dead letters. Not reusable: create an instance for each run.
 */
public final class DeadLetterReplay {

    private static final int LISTED = 100;

    public enum State {
        /** The record is the latest for its document, and the cluster has not applied it. */
        PENDING,
        /** The record is not a valid write. Its producer must publish the document again. */
        MALFORMED,
        /** The topic no longer reaches back far enough to show whether the document has a later record. */
        EXPIRED,
        /** The document has a later record. */
        SUPERSEDED,
        APPLIED
    }

    public record Entry(String cluster, String id, int partition, long offset, State state, String reason) {}

    /**
     * The result of a run. The states are those from before any record was applied again.
     *
     * @param letters at most 100 dead letters, sorted by state
     */
    public record Result(Map<State, Long> counts, List<Entry> letters, RepairCounts applied) {}

    private record Key(ClusterId cluster, RecordPosition position) {}

    private final Verifier verifier;
    private final boolean applies;
    private final Map<Key, Letter> chunk = new HashMap<>();
    private final Map<State, Long> counts = new EnumMap<>(State.class);
    private List<Entry> listed = List.of();
    private RepairCounts tally = RepairCounts.NONE;

    public DeadLetterReplay(Verifier verifier, boolean applies) {
        this.verifier = verifier;
        this.applies = applies;
    }

    public Result run() throws ClusterException, InterruptedException {
        var index = verifier.topic().index();
        if (applies) {
            Rewriter.requireWritable(verifier.topic().clients(), index);
        }
        var letters = new RejectedWrites(verifier.topic().clients());
        letters.<ClusterException>read(letters.origin(), letter -> {
            if (letter.copy().index().equals(index)) {
                chunk.put(new Key(letter.copy().cluster(), letter.position()), letter);
            }
            if (chunk.size() == FullPass.CHUNK) {
                finishChunk();
            }
        });
        if (!chunk.isEmpty()) {
            finishChunk();
        }
        return new Result(counts, listed, tally);
    }

    private void finishChunk() throws ClusterException, InterruptedException {
        var found = verifier.topic().findLast(chunk.values().stream().map(Letter::id).collect(Collectors.toSet()));
        var entries = new ArrayList<>(listed);
        var targets = new HashMap<String, List<InspectedCopy>>();
        var records = new HashSet<RecordPosition>();
        for (var copy : verifier.copies()) {
            copy.index().refresh();
            var stored = verifier.reader(copy).get(found.records().keySet().stream().map(DocumentId::of).toList());
            for (var letter : chunk.values().stream().filter(each -> each.copy().equals(copy.copy())).toList()) {
                var state =
                        judge(letter, copy, found.records().get(letter.id()), stored.get(DocumentId.of(letter.id())));
                counts.merge(state, 1L, Long::sum);
                entries.add(new Entry(copy.cluster().value(), letter.id(), letter.position().partition(),
                        letter.position().offset(), state, letter.reason()));
                if (state == State.PENDING) {
                    targets.computeIfAbsent(letter.id(), _ -> new ArrayList<>()).add(copy);
                    records.add(letter.position());
                }
            }
        }
        listed = entries.stream()
                .sorted(Comparator.comparing(Entry::state).thenComparing(Entry::id))
                .limit(LISTED)
                .toList();
        chunk.clear();
        if (verifier.changesDocuments() && !verifier.topic().index().appends()) {
            // If the index transforms documents, as an ingest pipeline does, write to both copies. Such documents can
            // only be recognized as equal by their versions.
            targets.replaceAll((_, _) -> verifier.copies());
        }
        if (applies) {
            tally = tally.plus(new Rewriter(verifier, targets, found.ends()).fromTopic(records));
        }
    }

    private static State judge(Letter letter, InspectedCopy copy, @Nullable LastRecord last,
            @Nullable StoredDocument stored) {
        if (last != null && last.position().equals(letter.position())) {
            return copy.hasApplied(last, stored) ? State.APPLIED : State.PENDING;
        }
        if (last != null && last.position().timestamp() >= letter.position().timestamp()) {
            return State.SUPERSEDED;
        }
        return letter.isMalformed() ? State.MALFORMED : State.EXPIRED;
    }
}
