package io.evenkeel.actions;

import io.evenkeel.core.action.CallResult;
import java.time.Duration;

/**
 * Reads, sets, renews and removes the fallback alias of one service in one cluster. Implementations are not
 * thread-safe.
 */
public interface FallbackAliasClient extends AutoCloseable {

    sealed interface Found {}

    /**
     * The result of reading the fallback alias from the cluster.
     *
     * @param present whether the alias exists
     * @param canary the identity of the canary index, which changes when that index is recreated or restored
     */
    record Seen(boolean present, String canary, Expiry expiry) implements Found {}

    /** Whether the fallback alias expires. */
    enum Expiry {
        /** The alias is absent, was just set, or was set by hand or by a version that knows no expiry. */
        NONE,
        STORED,
        /** The alias is on an index of the user, in which Evenkeel stores nothing. */
        IMPOSSIBLE
    }

    sealed interface Validity {}

    /** @param isExpired whether the stored expiry has passed, by the cluster's own clock */
    record Checked(boolean isExpired) implements Validity {}

    /**
     * The cluster could not be read.
     *
     * @param failure {@link CallResult.NoResponse} only if the cluster may be down
     */
    record Unread(CallResult failure) implements Found, Validity {}

    Found read();

    /** Sets the fallback alias, without an expiry. Call this only immediately after a read. */
    CallResult set();

    /** Reads the expiry and the cluster's clock. Call this only immediately after a read. */
    Validity readExpiry();

    /** Lets the fallback alias expire this long after the last successful {@link #readExpiry}. */
    CallResult renew(Duration lifetime);

    /** Removes the fallback alias. Call this only immediately after a read. */
    CallResult remove();

    @Override
    void close();
}
