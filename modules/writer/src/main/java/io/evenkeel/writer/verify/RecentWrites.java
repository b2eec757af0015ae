package io.evenkeel.writer.verify;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.text.Counts;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.compare.Difference;
import io.evenkeel.elasticsearch.compare.IndexPair;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.writer.QueuedIndex;
import io.evenkeel.writer.checkpoint.Verification;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks a sample of the newest records against both copies. This finds writes that both copies have lost, which
 * comparing the copies with each other cannot reveal.
 *
 * @param lost the IDs of the documents whose last write is in neither copy and was rejected by neither
 */
record RecentWrites(int checked, List<String> lost) {

    static final RecentWrites NONE = new RecentWrites(0, List.of());

    /**
     * Runs the check.
     *
     * @param last the previous result, or null if there is none
     */
    static RecentWrites check(Verifier verifier, @Nullable Verification last)
            throws ClusterException, InterruptedException {
        var index = verifier.topic().index();
        // Skip the check if the ingest pipeline of a log index may drop records on purpose.
        if (index.appends() && verifier.copies().stream().anyMatch(copy -> copy.storage().hasPipeline())) {
            return NONE;
        }
        var records = verifier.topic().findRecent(_ -> true).records();
        long keptSince = verifier.comparedSince().map(Instant::toEpochMilli).orElse(Long.MIN_VALUE);
        var sample = new Reservoir<DocumentId>(IndexPair.SAMPLE_SIZE);
        records.forEach((id, write) -> {
            if (!write.deletes() && write.position().precedes(verifier.recheck().offsets())
                    && write.position().timestamp() > keptSince) {
                sample.add(DocumentId.of(id));
            }
        });
        var lacking = new ArrayList<>(sample.items());
        for (var copy : verifier.copies()) {
            var versions = verifier.reader(copy).getVersions(lacking);
            lacking.removeIf(id -> versions.containsKey(id) && (index.appends() || QueuedIndex
                    .offsetOf(versions.get(id)) >= requireNonNull(records.get(id.id())).position().offset()));
            // Also compare the content, because a reindex may have given the right content a new version.
            var stored = verifier.reader(copy).get(lacking.stream().filter(versions::containsKey).toList());
            lacking.removeIf(id -> copy.hasApplied(requireNonNull(records.get(id.id())), stored.get(id)));
        }
        var suspects = lacking.stream().map(id -> new Difference(id, null, null, 1)).toList();
        var lost = verifier.recheck()
                .confirm(suspects)
                .stream()
                .map(found -> found.id().id())
                .collect(Collectors.toCollection(TreeSet::new));
        if (!lost.isEmpty()) {
            lost.removeAll(verifier.findRejections(lost).keySet());
        }
        if (last != null && !index.appends()) {
            lost.addAll(findStillLost(verifier, last));
        }
        return new RecentWrites(Math.max(lost.size(), sample.items().size()), List.copyOf(lost));
    }

    /**
     * Returns the previously lost documents that are still lost. A lost write eventually drops out of the recent
     * records, but it stays lost until its document is written again.
     */
    private static Set<String> findStillLost(Verifier verifier, Verification last)
            throws ClusterException, InterruptedException {
        var lost = new HashSet<>(last.known().lost());
        if (!lost.isEmpty()) {
            for (var copy : verifier.copies()) {
                verifier.reader(copy)
                        .getVersions(lost.stream().map(DocumentId::of).toList())
                        .keySet()
                        .forEach(id -> lost.remove(id.id()));
            }
            verifier.topic().readFrom(last.offsets(), (id, _) -> lost.remove(id));
        }
        return lost;
    }

    /** Returns a message for the operator, or an empty stream if nothing is lost. */
    Stream<String> describe(QueuedIndex index) {
        return lost.stream()
                .limit(1)
                .map(id -> "both clusters lack " + Counts.exact(lost.size()) + " of "
                        + Counts.exact(checked, "recent write") + " in the topic, such as document " + id
                        + ". If you have deleted them on purpose, publish their deletes."
                        + " Otherwise, for each cluster: "
                        + CommandLine.of(new Remedy.Replay(index.standby(), index.name())));
    }
}
