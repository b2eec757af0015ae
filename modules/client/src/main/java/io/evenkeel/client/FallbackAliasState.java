package io.evenkeel.client;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether searches may fall back to a cluster, based on periodic checks of the fallback alias that Evenkeel
 * sets there.
 *
 * <p>
 * A cluster is readable while a recent check has found the alias. After a long loss of contact, the alias is not
 * trusted for 30 s, because the cluster may have returned with outdated data. An alias that expires while the other
 * cluster is down stays valid until that cluster is up again, because a dead cluster gets no new data. This class does
 * no I/O and reads no clock. Thread-safe.
 */
final class FallbackAliasState {

    /** What a check has found. */
    enum Alias {
        VALID,
        /** The alias exists, but Evenkeel has not confirmed it in time. */
        EXPIRED,
        MISSING
    }

    /**
     * How long a check that found the fallback alias stays valid while later checks fail. Fallback must stop within 5 s
     * after a responding cluster has lost its alias.
     */
    private static final Duration VALID_FOR = Duration.ofMillis(4500);
    /**
     * If a cluster responds again after being unreachable for longer than this, the client ignores its fallback alias
     * for {@link #DISTRUSTED_FOR}. The cluster may have missed writes while Evenkeel could not remove the alias.
     */
    private static final Duration CONTACT_LOST_AFTER = Duration.ofSeconds(10);
    /**
     * Replaces {@link #VALID_FOR} and {@link #CONTACT_LOST_AFTER} while checks fail only with timeouts or 429, because
     * a standby is slow when it receives all searches.
     */
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    /**
     * How long the fallback alias is ignored after a long loss of contact. This gives Evenkeel time to remove an
     * outdated alias.
     */
    private static final Duration DISTRUSTED_FOR = Duration.ofSeconds(30);
    private static final Duration FROZEN_AFTER = Duration.ofSeconds(3);

    private Instant awakeAt;
    private Instant contactAt;
    private Instant trustedFrom;
    private Instant newestCheck;
    private @Nullable Instant seenAt;
    private boolean isKnown;
    /** Whether the last response has allowed the fallback. Unlike {@link #seenAt}, it outlasts a short suspension. */
    private boolean hadFallback;
    /** Whether a check has failed since the last response, for a reason other than a timeout. */
    private boolean wasAway;

    /** Creates the state for a new process, which trusts its first check. */
    FallbackAliasState(Instant now) {
        awakeAt = now;
        contactAt = now;
        trustedFrom = now;
        newestCheck = now;
    }

    /**
     * Must be called several times per second. A longer gap means that the process was suspended, and resets the state
     * to that of a new process.
     */
    synchronized void onAwake(Instant now) {
        if (now.isAfter(awakeAt.plus(FROZEN_AFTER))) {
            hadFallback &= now.isBefore(awakeAt.plus(PATIENCE));
            contactAt = now;
            trustedFrom = now;
            newestCheck = now;
            seenAt = null;
            isKnown = false;
            wasAway = false;
        }
        awakeAt = now.isAfter(awakeAt) ? now : awakeAt;
    }

    /** Records that the cluster has responded to a search or a check. */
    synchronized void onContact(Instant now) {
        onAwake(now);
        if (now.isAfter(contactAt.plus(wasAway ? CONTACT_LOST_AFTER : PATIENCE))) {
            trustedFrom = now.plus(DISTRUSTED_FOR);
            hadFallback = false;
        }
        contactAt = now;
    }

    /**
     * Records the result of a check. Checks overlap, so they may complete out of order.
     *
     * @param isOtherDown whether searches have left the service's other cluster
     */
    synchronized void onAnswer(Alias alias, boolean isOtherDown, Instant sentAt, Instant now) {
        onContact(now);
        if (!sentAt.isBefore(newestCheck)) {
            newestCheck = sentAt;
            boolean isKept = alias == Alias.EXPIRED && hadFallback && isOtherDown;
            seenAt = alias == Alias.VALID || isKept ? sentAt : null;
            hadFallback = seenAt != null && !now.isBefore(trustedFrom);
            isKnown = true;
            wasAway = false;
        }
    }

    /** Records a check in which no address reported whether the fallback alias exists. */
    synchronized void onNoAnswer(boolean isOnlySlow, Instant sentAt, Instant now) {
        onAwake(now);
        if (!sentAt.isBefore(newestCheck)) {
            isKnown = true;
            wasAway |= !isOnlySlow;
        }
    }

    /** Returns false until the first check has completed, in a new process or after a suspension. */
    synchronized boolean isKnown(Instant now) {
        onAwake(now);
        return isKnown;
    }

    synchronized boolean isReadable(Instant now) {
        onAwake(now);
        return seenAt != null && now.isBefore(seenAt.plus(wasAway ? VALID_FOR : PATIENCE))
                && !now.isBefore(trustedFrom);
    }
}
