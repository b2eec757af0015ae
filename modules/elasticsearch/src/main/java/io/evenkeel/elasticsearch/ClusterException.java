package io.evenkeel.elasticsearch;

import org.jspecify.annotations.Nullable;

/**
 * Work on a cluster cannot continue now. The message is for the operator, and never has the content of a document.
 *
 * <p>
 * The write queue and replication each have a subclass with their own, more specific reasons.
 */
public class ClusterException extends Exception {

    /** Whether a retry can succeed. */
    public enum Kind {
        /** The cluster or one of its shards is down or busy. That usually ends by itself. */
        UNAVAILABLE,
        /** The cluster responds, but has not accepted a write. A later or smaller request may succeed. */
        STALLED,
        /** Retries fail until an operator changes something, such as a privilege or an index block. */
        REFUSED;

        public ClusterException exception(String message) {
            return new ClusterException(this, message, null);
        }
    }

    private final Kind kind;
    private final String message;

    public ClusterException(Kind kind, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.kind = kind;
        this.message = message;
    }

    public Kind kind() {
        return kind;
    }

    /** Never null. */
    @Override
    public String getMessage() {
        return message;
    }
}
