package io.evenkeel.writer.verify;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.compare.Difference;
import io.evenkeel.elasticsearch.index.IndexClient;
import io.evenkeel.elasticsearch.index.Storage;
import io.evenkeel.elasticsearch.index.StoredDocument;
import io.evenkeel.writer.QueuedCopy;
import io.evenkeel.writer.QueuedIndex;
import io.evenkeel.writer.WriteFailure;
import io.evenkeel.writer.WriteFailureException;
import io.evenkeel.writer.checkpoint.Inspection;
import io.evenkeel.writer.checkpoint.Inspector;
import io.evenkeel.writer.checkpoint.WriterClients;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A queued index in one cluster that has passed inspection, and so needs no restore. It holds the checkpoint and the
 * index settings from the start of a comparison or repair.
 */
public record InspectedCopy(QueuedCopy copy, IndexClient index, Inspection inspection, Storage storage) {

    /**
     * Inspects a copy.
     *
     * @throws ClusterException if the copy cannot be read or needs a restore. The message names the copy
     */
    public static InspectedCopy read(WriterClients clients, QueuedCopy copy)
            throws ClusterException, InterruptedException {
        try {
            var index = clients.index(copy);
            return new InspectedCopy(copy, index, new Inspector(clients, copy).inspectData(), Storage.read(index));
        } catch (ClusterException failed) {
            throw new WriteFailureException(
                    WriteFailure.of(failed).kind().because(copy.id() + ": " + WriteFailure.of(failed).describe()),
                    failed);
        }
    }

    public ClusterId cluster() {
        return copy.cluster();
    }

    public long generation() {
        return inspection.checkpoint().generation();
    }

    /** Returns the time before which documents may have expired. Only an alias or data stream can roll over. */
    Optional<Instant> keptSince() {
        return inspection.index()
                .keptSince()
                .filter(_ -> index.appends() && !inspection.index().name().equals(index.name()));
    }

    /** Returns this copy's version of the document, or null if this copy lacks it. */
    public @Nullable StoredDocument sideOf(Difference difference) {
        return copy.isPrimary() ? difference.left() : difference.right();
    }

    /** Returns whether the stored document is the result of applying this record. */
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
