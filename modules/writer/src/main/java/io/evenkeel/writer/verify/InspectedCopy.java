package io.evenkeel.writer.verify;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.compare.Difference;
import io.evenkeel.elasticsearch.index.IndexClient;
import io.evenkeel.elasticsearch.index.Storage;
import io.evenkeel.elasticsearch.index.StoredDocument;
import io.evenkeel.writer.IndexCopy;
import io.evenkeel.writer.Obstacle;
import io.evenkeel.writer.ObstacleException;
import io.evenkeel.writer.QueuedIndex;
import io.evenkeel.writer.checkpoint.Inspection;
import io.evenkeel.writer.checkpoint.Inspector;
import io.evenkeel.writer.checkpoint.WriterClients;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A copy that needs no restore, as it was at the start of a comparison or a repair. */
public record InspectedCopy(IndexCopy copy, IndexClient index, Inspection inspection, Storage storage) {

    /** @throws ClusterException with the name of the copy */
    public static InspectedCopy read(WriterClients clients, IndexCopy copy)
            throws ClusterException, InterruptedException {
        try {
            var index = clients.index(copy);
            return new InspectedCopy(copy, index, new Inspector(clients, copy).inspectData(), Storage.read(index));
        } catch (ClusterException failed) {
            throw new ObstacleException(
                    Obstacle.of(failed).kind().because(copy.id() + ": " + Obstacle.of(failed).describe()), failed);
        }
    }

    public ClusterId cluster() {
        return copy.cluster();
    }

    public long generation() {
        return inspection.checkpoint().generation();
    }

    /** Documents from before this time may have expired. Only a name that stands for other indices can roll over. */
    Optional<Instant> keptSince() {
        return inspection.index()
                .keptSince()
                .filter(_ -> index.appends() && !inspection.index().name().equals(index.name()));
    }

    /** Null if this copy lacks the document. */
    public @Nullable StoredDocument sideOf(Difference difference) {
        return copy.isPrimary() ? difference.left() : difference.right();
    }

    /** Whether the document is what this record has made of it. */
    public boolean hasApplied(LastRecord record, @Nullable StoredDocument stored) {
        if (stored == null || record.deletes()) {
            return stored == null && record.deletes();
        }
        if (stored.content() != null && stored.content().matches(requireNonNull(record.content()))) {
            return true;
        }
        return (storage.changesDocuments() || stored.content() == null)
                && (index.appends() || QueuedIndex.offsetOf(stored.version()) == record.position().offset());
    }
}
