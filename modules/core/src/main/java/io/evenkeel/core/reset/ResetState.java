package io.evenkeel.core.reset;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a node resets the connections of its clients. It does so only after it has seen traffic leave its
 * cluster, and only while DNS confirms that. A process that starts on a passive cluster therefore does nothing.
 *
 * @param mayHaveClients whether the services have resolved to this cluster, and the resets since then are not complete
 * @param awayInARow how many of the latest lookups found all services on the other cluster, up to
 *     {@link #CONFIRMATIONS}
 * @param firstResetAt null if there was no reset since a service last resolved to this cluster
 * @param resetsNow whether to reset the connections after the latest lookup
 */
public record ResetState(boolean mayHaveClients, int awayInARow, @Nullable Instant firstResetAt, boolean resetsNow) {

    public static final ResetState INITIAL = new ResetState(false, 0, null, false);
    public static final int CONFIRMATIONS = 3;
    /** Java caches an address for 30 s, in addition to the TTL. */
    public static final Duration BEYOND_TTL = Duration.ofSeconds(30);

    /**
     * Returns the state after a round of lookups.
     *
     * @param ttl the longest TTL of the services' DNS records
     */
    public ResetState after(TrafficLocation location, Instant now, Duration ttl) {
        return switch (location) {
            // One response is enough, because a client may have received it too.
            case HERE -> new ResetState(true, 0, null, false);
            case PARTLY_HERE -> new ResetState(mayHaveClients, 0, null, false);
            case UNKNOWN -> new ResetState(mayHaveClients, 0, firstResetAt, false);
            case AWAY -> afterAway(now, ttl);
        };
    }

    private ResetState afterAway(Instant now, Duration ttl) {
        int inARow = Math.min(awayInARow + 1, CONFIRMATIONS);
        if (!mayHaveClients || inARow < CONFIRMATIONS) {
            return new ResetState(mayHaveClients, inARow, firstResetAt, false);
        }
        var first = firstResetAt == null ? now : firstResetAt;
        // The last reset comes after all caches have expired, even if DNS has failed until long after that.
        boolean needsAnother = now.isBefore(first.plus(ttl).plus(BEYOND_TTL));
        return new ResetState(needsAnother, inARow, first, true);
    }
}
