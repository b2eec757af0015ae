package io.evenkeel.elasticsearch;

import org.jspecify.annotations.Nullable;

/**
 * Signals that work on a cluster cannot continue at the moment. The {@link Kind} says whether a retry can help. The
 * message is meant for operators, and never contains the content of a document.
 *
 * <p>
 * The write queue and replication each have a subclass with more specific reasons.
 */
public class ClusterException extends Exception {

    /** Whether a retry can succeed. */
    public enum Kind {
        /** The cluster or one of its shards is down or busy. This usually clears by itself. */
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

    private final @Nullable String cluster;

    public ClusterException(Kind kind, String message, @Nullable Throwable cause) {
        this(kind, null, message, cause);
    }

    /** @param cluster the name of the cluster that has failed a request; null for any other failure */
    public ClusterException(Kind kind, @Nullable String cluster, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.cluster = cluster;
        this.kind = kind;
        this.message = message;
    }

    public Kind kind() {
        return kind;
    }

    /**
     * Returns whether the cluster with this name was too busy for a request, had a server error, or did not respond.
     */
    public boolean isUnavailable(String name) {
        return kind == Kind.UNAVAILABLE && name.equals(cluster);
    }

    /** Returns the message, which is never null. */
    @Override
    public String getMessage() {
        return message;
    }
}
