package io.evenkeel.writer.verify;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.compare.Difference;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A difference, and what Kafka knows about its document.
 *
 * @param truth null if the lookup does not reach back to the last write of the document
 * @param rejectedBy the clusters that have a dead letter of the document
 */
public record Finding(Difference difference, @Nullable LastRecord truth, Set<ClusterId> rejectedBy) {

    /** Without a record, nothing proves either copy right. */
    public boolean countsAgainst(InspectedCopy copy) {
        return truth == null || !copy.hasApplied(truth, copy.sideOf(difference));
    }

    /** Whether the copy may have missed a write. A surplus document is none, nor is a log line that Kafka keeps. */
    boolean isLackingIn(InspectedCopy copy) {
        var own = copy.sideOf(difference);
        var other = copy.copy().isPrimary() ? difference.right() : difference.left();
        if (!countsAgainst(copy) || (copy.index().appends() && rejectedBy.contains(copy.cluster()))) {
            return false;
        }
        if (own == null || truth != null) {
            return truth == null || !truth.deletes();
        }
        // A direct write raises a version too, so only a dead letter of the other copy proves this one newer.
        return other != null && !(own.version() > other.version() && rejectedBy.contains(copy.copy().peer().cluster()));
    }
}
