package io.evenkeel.client;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides when one address is probed, and whether it is up. Calls only raise a suspicion, and probes decide. So neither
 * a slow query nor a red index takes an address down. It has no I/O and no clock. Thread-safe.
 */
final class AddressHealth {
    /** From best to worst. */
    enum State {
        UP,
        /** It answers probes again, but not for long enough. */
        RECOVERING,
        DOWN
    }

    private static final Duration SUSPECT_AFTER = Duration.ofMillis(300);
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(250);
    private static final Duration RECOVERY_INTERVAL = Duration.ofMillis(500);
    private static final Duration PROBE_TIMEOUT = Duration.ofMillis(500);
    /** No search waits for this verdict, and a distant cluster needs the time to show its round trip. */
    private static final Duration PROBE_TIMEOUT_WHILE_DOWN = Duration.ofSeconds(2);
    /** A probe may need TCP and TLS handshakes first. */
    private static final int ROUND_TRIPS = 4;
    private static final Duration DISTANT_ROUND_TRIP = Duration.ofMillis(300);
    private static final int TRIES = 2;
    private static final Duration FIRST_RECOVERY = Duration.ofSeconds(5);
    private static final Duration MAX_RECOVERY = Duration.ofSeconds(60);
    private static final Duration RELAPSE_WITHIN = Duration.ofMinutes(2);

    private volatile State state = State.UP;
    private volatile boolean hasSucceeded;
    private boolean hasWrittenSinceProbeStart;
    private boolean isSuspect;
    private boolean isProbing;
    private int failedTries;
    private Duration recovery = FIRST_RECOVERY;
    private Duration roundTrip = Duration.ZERO;
    private Instant searchedAt;
    private Instant nextProbeAt;
    private @Nullable Instant answeredAt;
    private @Nullable Instant failedAt;
    private @Nullable Instant silentSince;
    private @Nullable Instant upAt;
    private @Nullable Instant recoveredAt;

    AddressHealth(Instant now) {
        searchedAt = now;
        nextProbeAt = now;
    }

    State state() {
        return state;
    }

    /**
     * The state for one kind of request. Searches wait for the recovery, but metadata requests return as soon as the
     * latest probe or write has succeeded, because an application must see the index that it has just created.
     */
    State stateFor(RequestKind kind) {
        return kind == RequestKind.METADATA && hasSucceeded ? State.UP : state;
    }

    synchronized void onWriteSucceeded() {
        hasSucceeded = true;
        hasWrittenSinceProbeStart = true;
    }

    synchronized void suspect() {
        isSuspect = true;
    }

    /** Only the answer to a search defers the probe, because a cluster with stuck searches may answer all else. */
    synchronized void onCall(Contact contact, boolean isSearch, Instant now) {
        if (contact != Contact.NONE) {
            silentSince = null;
        }
        if (contact == Contact.ANSWERED) {
            answeredAt = now;
            if (isSearch) {
                onSearchAnswered(now);
            }
        } else {
            failedAt = now;
            isSuspect = true;
        }
    }

    private void onSearchAnswered(Instant now) {
        searchedAt = now;
        if (failedTries > 0 && state == State.UP) {
            // The address works, so the probe may have had too little time. Its next answer shows the true round trip.
            failedTries = 0;
            isSuspect = true;
            roundTrip = Collections.max(List.of(roundTrip, DISTANT_ROUND_TRIP));
        }
    }

    synchronized void onWaiting(Instant since, Instant now) {
        var limit = now.minus(SUSPECT_AFTER);
        isSuspect |= !isProbing && !since.isAfter(limit) && !searchedAt.isAfter(limit);
    }

    /** Takes the duration of a request that costs the cluster nothing. One slow answer changes little. */
    synchronized void onRoundTrip(Duration took) {
        roundTrip = Collections.min(List.of(took, roundTrip.multipliedBy(2).plusMillis(10)));
    }

    /** Returns the timeout of a probe if one is due. The caller must send it, and call {@link #onProbe}. */
    synchronized Optional<Duration> startProbe(Instant now) {
        boolean isWanted = isSuspect || failedTries > 0 || state != State.UP;
        if (!isWanted || isProbing || now.isBefore(nextProbeAt)) {
            return Optional.empty();
        }
        isSuspect = false;
        isProbing = true;
        hasWrittenSinceProbeStart = false;
        var timeout = state == State.DOWN ? PROBE_TIMEOUT_WHILE_DOWN : PROBE_TIMEOUT;
        return Optional.of(timeout.plus(roundTrip.multipliedBy(ROUND_TRIPS)));
    }

    synchronized void onProbe(Contact contact, Instant sentAt, Instant now) {
        isProbing = false;
        // A probe that was sent during the outage can time out after a later write has succeeded.
        hasSucceeded = contact == Contact.ANSWERED || hasWrittenSinceProbeStart;
        if (contact != Contact.NONE) {
            silentSince = null;
        } else if (silentSince == null) {
            silentSince = sentAt;
        }
        if (contact == Contact.ANSWERED) {
            onGoodProbe(now);
        } else {
            onFailedProbe(now);
        }
        nextProbeAt = failedTries == 1 ? now : sentAt.plus(state == State.UP ? PROBE_INTERVAL : RECOVERY_INTERVAL);
    }

    private void onGoodProbe(Instant now) {
        failedTries = 0;
        onCall(Contact.ANSWERED, true, now);
        if (state == State.UP) {
            return;
        }
        upAt = upAt == null ? now.plus(recovery) : upAt;
        state = now.isBefore(upAt) ? State.RECOVERING : State.UP;
        recoveredAt = now;
    }

    private void onFailedProbe(Instant now) {
        upAt = null;
        failedTries = Math.min(TRIES, failedTries + 1);
        if (failedTries < TRIES) {
            return;
        }
        if (state == State.UP) {
            boolean isRelapse = recoveredAt != null && now.isBefore(recoveredAt.plus(RELAPSE_WITHIN));
            recovery = isRelapse ? Collections.min(List.of(recovery.multipliedBy(2), MAX_RECOVERY)) : FIRST_RECOVERY;
        }
        state = State.DOWN;
        failedAt = now;
    }

    /** Whether probes have got no answer at all for this long, and neither has a call. */
    synchronized boolean isSilentFor(Duration time, Instant now) {
        return state == State.DOWN && silentSince != null && !now.isBefore(silentSince.plus(time));
    }

    synchronized boolean hasOnlyFailedSince(Instant since) {
        return failedAt != null && !failedAt.isBefore(since) && (answeredAt == null || answeredAt.isBefore(since));
    }
}
