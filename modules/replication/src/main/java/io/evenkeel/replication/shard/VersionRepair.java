package io.evenkeel.replication.shard;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.bulk.BulkRequest;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.Pager;
import io.evenkeel.replication.cluster.PrimaryShard;
import io.evenkeel.replication.cluster.Searchable;
import io.evenkeel.replication.definition.IndexDefinition;
import io.evenkeel.replication.rules.DynamicMapping;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.SeqNoRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Gives their versions to the documents of one shard that were copied without them. Thread-safe. */
final class VersionRepair {

    private static final int IDS_AT_ONCE = 1_000;

    private final Clusters clusters;
    private final IndexDefinition definition;
    private final ShardWriter writer;
    private volatile @Nullable String refusal;

    VersionRepair(Clusters clusters, IndexDefinition definition, ShardWriter writer) {
        this.clusters = clusters;
        this.definition = definition;
        this.writer = writer;
    }

    Optional<String> findRefusal() {
        return Optional.ofNullable(refusal);
    }

    /** A planned switch needs a copy that has come to rest, and an index without writes needs no versions. */
    boolean isPending(Position position) {
        return position.lacksVersions() && !definition.isReadOnly();
    }

    boolean isDue() {
        var position = writer.position();
        return isPending(position) && !position.needsRewind()
                && position.source().copiedUpTo() >= requireNonNull(position.versions()).dueAt();
    }

    /** Compares the versions of the next documents, and writes those again that differ. */
    void checkPage(PrimaryShard source, PrimaryShard target, Pager pager)
            throws ClusterException, InterruptedException {
        var versions = requireNonNull(writer.position().versions());
        var range = new SeqNoRange(requireNonNull(versions.checkedUpTo()), versions.dueAt());
        var format = definition.follow(source.index(), target.index());
        var page = pager.next(source, range, Math.min(IDS_AT_ONCE, format.maxHits()), false, _ -> {});
        var listed = page.hits().stream().filter(hit -> range.contains(hit.seqNo())).toList();
        var shard = new RemoteTargetShard(target, definition, format, clusters.limits());
        var before = shard.get(listed.stream().map(Hit::documentId).toList());
        // If the source began as a copy of the target, a higher version in the target may be the true one.
        var link = clusters.store().readRegistry().links().get(target.index().name());
        boolean mayLower = !versions.isTargetAhead() && link != null && link.hasOlderSource();
        var wrong = listed.stream().filter(hit -> isWrong(hit, before.get(hit.id()), mayLower)).map(Hit::id).toList();
        long end = Math.min(page.end(), range.upTo());
        if (!wrong.isEmpty()) {
            Pager.forDocuments(clusters.source())
                    .visit(source, Searchable.query(wrong), new SeqNoRange(range.after(), end), format.maxHits(),
                            format.inSource(), documents -> copyAgain(source, shard, documents, before));
        }
        boolean keepsHigher = !mayLower && listed.stream().anyMatch(hit -> isHigher(hit, before.get(hit.id())));
        writer.update(position -> position.lacksVersions()
                ? position.withVersions(requireNonNull(position.versions()).checked(end, keepsHigher))
                : position);
    }

    private static boolean isWrong(Hit original, @Nullable Hit copy, boolean mayLower) {
        return (copy != null && copy.version() < original.version()) || (mayLower && isHigher(original, copy));
    }

    private static boolean isHigher(Hit original, @Nullable Hit copy) {
        return copy != null && copy.version() > original.version();
    }

    /**
     * Leaves out the documents that a pass has written since {@code before}, because they may be newer, and those that
     * are sent again anyway.
     */
    private void copyAgain(PrimaryShard source, TargetShard target, List<Hit> documents, Map<String, Hit> before)
            throws ClusterException, InterruptedException {
        var _ = source.awaitDurable();
        for (var part : BulkRequest.split(withoutNewFields(documents), Hit::bytes)) {
            synchronized (writer) {
                var now = new HashMap<>(target.get(part.stream().map(Hit::documentId).toList()));
                now.values().removeIf(hit -> hit.seqNo() != requireNonNull(before.get(hit.id())).seqNo());
                writer.position().findDiffering().forEach(id -> now.remove(id.id()));
                var unchanged = part.stream().filter(hit -> now.containsKey(hit.id())).toList();
                writer.write(target, unchanged, List.of(), position -> withoutIntact(position, target, now));
            }
        }
    }

    /** A field that only the copy maps would make it incomplete, which is worse than a wrong version. */
    private List<Hit> withoutNewFields(List<Hit> documents) {
        var mapping = new DynamicMapping(definition.mapping());
        var kept = new ArrayList<Hit>();
        for (var hit : documents) {
            byte[] content = hit.source();
            if (content == null) {
                continue;
            }
            var field = mapping.findNewField(content);
            if (field.isPresent()) {
                refuse(hit.id(), "the copy would map its field " + field.get() + ", which the source has not mapped");
            } else {
                kept.add(hit);
            }
        }
        return kept;
    }

    private void refuse(String id, String reason) {
        refusal = "document " + id + " keeps another version than in the source, because " + reason;
    }

    /**
     * The mapping may have become stricter since a document was copied. If the target then rejects its version, the
     * copy still has its content, and so is complete.
     *
     * @param before the documents of the target before the write
     */
    private Position withoutIntact(Position position, TargetShard target, Map<String, Hit> before)
            throws ClusterException {
        var refused = position.rejectedIds().stream().filter(id -> before.containsKey(id.id())).toList();
        var after = target.get(refused);
        var intact = refused.stream()
                .map(DocumentId::id)
                .filter(id -> after.containsKey(id) && after.get(id).seqNo() == requireNonNull(before.get(id)).seqNo())
                .toList();
        if (!intact.isEmpty()) {
            String reason = requireNonNull(position.rejected().get(intact.getFirst())).reason();
            refuse(intact.getFirst(), requireNonNullElse(reason, "the target rejects it"));
        }
        return position.withRejected(intact, Map.of());
    }
}
