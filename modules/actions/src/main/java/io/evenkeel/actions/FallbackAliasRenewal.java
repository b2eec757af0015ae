package io.evenkeel.actions;

import io.evenkeel.actions.FallbackAliasClient.Checked;
import io.evenkeel.actions.FallbackAliasClient.Unread;
import io.evenkeel.core.action.CallResult;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Renews the expiry of one fallback alias for as long as its data is confirmed. Not thread-safe. */
final class FallbackAliasRenewal {

    private static final Duration INTERVAL = Duration.ofSeconds(10);
    /** These attempts take 20 s, so the alert fires well before the shortest lifetime of a minute ends. */
    private static final int STUCK_AFTER_FAILURES = 3;

    enum Confirmation {
        NONE,
        /**
         * The cluster cannot fall further behind, but its data was not checked recently. That keeps an alias valid, but
         * does not bring back one that has expired.
         */
        UNCHANGED,
        /** A recent check has found the data current. */
        CURRENT
    }

    private final FallbackAliasClient alias;
    private final Duration lifetime;
    private @Nullable Long attemptedAtNanos;
    private boolean isExpired;
    private int failures;
    private @Nullable String problem;

    FallbackAliasRenewal(FallbackAliasClient alias, Duration lifetime) {
        this.alias = alias;
        this.lifetime = lifetime;
    }

    /** Forgets the earlier attempts, because there is no alias to renew. */
    void reset() {
        attemptedAtNanos = null;
        isExpired = false;
        failures = 0;
        problem = null;
    }

    /**
     * Renews the alias if that is due, and returns whether it tried.
     *
     * @param hasExpiry false if the alias gets its first expiry
     * @param confirmation is called after the cluster's clock was read, so a pause can only shorten the lifetime
     */
    boolean renewIfDue(boolean hasExpiry, Supplier<Confirmation> confirmation, long nanos) {
        if (attemptedAtNanos != null && nanos - attemptedAtNanos < INTERVAL.toNanos()) {
            return false;
        }
        attemptedAtNanos = nanos;
        var result = switch (alias.readExpiry()) {
            case Unread(var failure) -> failure;
            case Checked checked -> renew(hasExpiry && checked.isExpired(), confirmation.get());
        };
        if (result instanceof CallResult.Done) {
            failures = 0;
            problem = null;
        } else {
            failures++;
            problem = (hasExpiry
                    ? "the alias expires, because it cannot be renewed: "
                    : "the alias never expires, because its expiry cannot be stored: ") + result.detail();
        }
        return true;
    }

    private CallResult renew(boolean hasExpired, Confirmation confirmation) {
        isExpired = hasExpired;
        if (confirmation == Confirmation.NONE || (confirmation == Confirmation.UNCHANGED && hasExpired)) {
            return new CallResult.Done("not confirmed");
        }
        var result = alias.renew(lifetime);
        isExpired &= !(result instanceof CallResult.Done);
        return result;
    }

    boolean isExpired() {
        return isExpired;
    }

    /** Returns why the last attempt has failed, or null if it has not. */
    @Nullable
    String problem() {
        return problem;
    }

    boolean isStuck() {
        return failures >= STUCK_AFTER_FAILURES;
    }
}
