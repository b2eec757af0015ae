package io.evenkeel.elasticsearch;

import org.jspecify.annotations.Nullable;

/**
 * A cluster has responded, but the response cannot be used: it is too large or is not valid JSON, or the cluster has
 * failed to build it. A single document can cause each of these, so a caller that reads documents should retry with
 * fewer of them.
 */
public final class UnreadableResponseException extends ClusterException {

    public UnreadableResponseException(String message, @Nullable Throwable cause) {
        super(Kind.UNAVAILABLE, message, cause);
    }
}
