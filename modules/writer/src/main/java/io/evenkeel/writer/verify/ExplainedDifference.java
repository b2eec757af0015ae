package io.evenkeel.writer.verify;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.compare.Difference;
import io.evenkeel.writer.bulk.RecordFormat;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A difference between the copies, together with what Kafka has recorded about the document.
 *
 * @param truth the document's last record, or null if the lookup did not reach back that far
 * @param rejectedBy the clusters that have a dead letter for the document
 */
public record ExplainedDifference(Difference difference, @Nullable LastRecord truth, Set<ClusterId> rejectedBy) {

    /**
     * Returns whether this copy may have the wrong state of the document. If the topic has no record of the document,
     * neither copy can be proven right.
     */
    public boolean countsAgainst(InspectedCopy copy) {
        return truth == null || !copy.hasApplied(truth, copy.sideOf(difference));
    }

    /**
     * Returns whether this is a log line that has bypassed the queue. A shipper that writes to both clusters gets
     * another generated ID in each, so the other copy may have the same line under another ID.
     */
    public boolean isUnqueuedLine(InspectedCopy copy) {
        return copy.index().appends() && !RecordFormat.isAppendedId(difference.id().id());
    }

    /**
     * Returns whether the copy may have missed a write. Surplus documents do not count, and neither do log lines that
     * are dead letters or have bypassed the queue.
     */
    boolean isLackingIn(InspectedCopy copy) {
        var own = copy.sideOf(difference);
        var other = copy.copy().isPrimary() ? difference.right() : difference.left();
        if (!countsAgainst(copy) || isUnqueuedLine(copy)
                || (copy.index().appends() && rejectedBy.contains(copy.cluster()))) {
            return false;
        }
        if (own == null || truth != null) {
            return truth == null || !truth.deletes();
        }
        // A higher version alone does not prove that this copy is newer, because a write that bypasses the queue also
        // raises it. The opposite copy must also have a dead letter for the document.
        return other != null && !(own.version() > other.version() && rejectedBy.contains(copy.copy().peer().cluster()));
    }
}
