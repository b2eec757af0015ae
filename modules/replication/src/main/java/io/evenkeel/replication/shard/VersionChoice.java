package io.evenkeel.replication.shard;

import org.jspecify.annotations.Nullable;

/**
 * Whether the copy of one index gets the versions of its source. All shards share one instance, because the evidence of
 * one shard holds for the others. Thread-safe.
 */
public final class VersionChoice {

    private final @Nullable Boolean configured;
    private volatile boolean isRecognized;

    /** @param configured null to keep the versions once they are known to be external */
    public VersionChoice(@Nullable Boolean configured) {
        this.configured = configured;
    }

    public boolean keepsVersions() {
        return configured == null ? isRecognized : configured;
    }

    boolean needsEvidence() {
        return configured == null && !isRecognized;
    }

    void recognize() {
        isRecognized = true;
    }
}
