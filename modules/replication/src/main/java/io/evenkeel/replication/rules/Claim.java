package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

/**
 * The recorded intent to write one document to the target. A claim is stored in the {@link Position} before the write
 * is sent, like an entry in a write-ahead log. If the response is lost, a {@link ForeignWriteAudit} uses the claim to
 * distinguish the write from a foreign one.
 *
 * @param replaces the sequence number of the document in the target; null if it does not exist. Unless the write is
 *     versioned, that is its condition
 * @param digest the digest of the new content; null for a delete
 * @param versioned null unless the write names a version
 */
public record Claim(String id, @Nullable Long replaces, @Nullable Long digest, @Nullable Versioned versioned) {

    /**
     * A write that names a version cannot depend on a sequence number. So it may still be applied after its document
     * has changed.
     *
     * @param term the primary term of the target at the time of the claim
     * @param isRepeatable whether the target accepts the write also if the document already has its version
     */
    public record Versioned(@Nullable String routing, long term, boolean isRepeatable) {}

    public Claim {
        requireNonNull(id);
    }

    boolean isRepeatable() {
        return versioned != null && versioned.isRepeatable();
    }
}
