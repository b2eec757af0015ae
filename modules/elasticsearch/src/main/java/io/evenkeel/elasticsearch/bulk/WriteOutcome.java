package io.evenkeel.elasticsearch.bulk;

import io.evenkeel.elasticsearch.ClusterException;

/** What a cluster has done with one write. No text has the content of the document. */
public sealed interface WriteOutcome {

    record Applied() implements WriteOutcome {}

    /** The document already has a higher version. That is normal in a replay. */
    record Outdated(long storedVersion) implements WriteOutcome {}

    /** The document may be to blame, or the index. The answer alone does not say which. */
    record Refused(String reason) implements WriteOutcome {}

    /** Not the fault of this document: it must be sent again. */
    record Deferred(ClusterException.Kind kind, String reason) implements WriteOutcome {

        public ClusterException exception() {
            return kind.exception(reason);
        }
    }

    /** Whether the write needs no retry. */
    default boolean isTaken() {
        return this instanceof Applied || this instanceof Outdated;
    }
}
