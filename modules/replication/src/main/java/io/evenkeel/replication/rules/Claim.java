package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

/**
 * A write that a process is about to send to the target, or has sent with an unknown result.
 *
 * @param replaces the sequence number that the document must still have; null if it must not exist
 * @param digest of the new content; null for a delete
 */
public record Claim(String id, @Nullable Long replaces, @Nullable Long digest) {

    public Claim {
        requireNonNull(id);
    }
}
