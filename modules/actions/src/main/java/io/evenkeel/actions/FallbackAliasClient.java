package io.evenkeel.actions;

import io.evenkeel.core.action.CallResult;

/** Reads, sets and removes the fallback alias of one service in one cluster. Implementations are not thread-safe. */
public interface FallbackAliasClient extends AutoCloseable {

    sealed interface Found {}

    /**
     * The result of reading the fallback alias from the cluster.
     *
     * @param present whether the alias exists
     * @param canary the identity of the canary index, which changes when that index is recreated or restored
     */
    record Seen(boolean present, String canary) implements Found {}

    /**
     * The cluster could not be read.
     *
     * @param failure {@link CallResult.NoResponse} only if the cluster may be down
     */
    record Unread(CallResult failure) implements Found {}

    Found read();

    /** Sets the fallback alias. Call this only immediately after a read. */
    CallResult set();

    /** Removes the fallback alias. Call this only immediately after a read. */
    CallResult remove();

    @Override
    void close();
}
