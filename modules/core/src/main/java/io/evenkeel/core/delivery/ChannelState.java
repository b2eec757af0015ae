package io.evenkeel.core.delivery;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Tracks the rate limit, the backoff and the failures of one channel. */
public final class ChannelState {

    private final String name;
    private final RateLimit rate;
    private final Duration backupAfter;
    private @Nullable Instant lastSeen;
    /**
     * The time up to which the rate limit is used up. Each attempt advances it by the rate limit's interval, and the
     * burst determines how far it may be ahead of the clock.
     */
    private @Nullable Instant rateUsedUntil;
    private @Nullable Instant retryAt;
    private @Nullable Instant failingSince;
    private int failures;
    private String lastFailure = "";

    public ChannelState(String name, RateLimit rate, Duration backupAfter) {
        this.name = name;
        this.rate = rate;
        this.backupAfter = backupAfter;
    }

    public String name() {
        return name;
    }

    /** Returns the detail of the last failure, or an empty string if the channel has never failed. */
    String lastFailure() {
        return lastFailure;
    }

    /**
     * If the clock was set back, shifts all stored times with it. Otherwise nothing would be sent until it catches up.
     */
    void observe(Instant now) {
        if (lastSeen != null && now.isBefore(lastSeen)) {
            var back = Duration.between(now, lastSeen);
            rateUsedUntil = rateUsedUntil == null ? null : rateUsedUntil.minus(back);
            retryAt = retryAt == null ? null : retryAt.minus(back);
            failingSince = failingSince == null ? null : failingSince.minus(back);
        }
        lastSeen = now;
    }

    /** Whether rate limit and backoff allow an attempt. */
    boolean isReady(Instant now) {
        var burst = rate.interval().multipliedBy(rate.burst() - 1L);
        boolean withinRate = rateUsedUntil == null || !rateUsedUntil.minus(burst).isAfter(now);
        return withinRate && (retryAt == null || !retryAt.isAfter(now));
    }

    /** Returns whether the channel is ready, and has its whole burst left. */
    boolean isIdle(Instant now) {
        return isReady(now) && (rateUsedUntil == null || !rateUsedUntil.isAfter(now));
    }

    boolean isFailing() {
        return failingSince != null;
    }

    /** Returns whether the channel has been failing for so long that its backup takes over. */
    boolean isGivenUp(Instant now) {
        return failingSince != null && !failingSince.plus(backupAfter).isAfter(now);
    }

    void used(Instant now) {
        rateUsedUntil =
                (rateUsedUntil != null && rateUsedUntil.isAfter(now) ? rateUsedUntil : now).plus(rate.interval());
    }

    /** Ends the backoff, because the receiver has responded, whether or not it has accepted the notification. */
    void responded() {
        failingSince = null;
        failures = 0;
        retryAt = null;
    }

    /**
     * Records a failure and starts the backoff.
     *
     * @param startedAt when the call began, which may be long before it failed
     * @param requested the backoff that the receiver requested
     * @param random a random number from 0 (inclusive) to 1 (exclusive)
     */
    void failed(Instant startedAt, Instant now, String detail, Optional<Duration> requested, double random) {
        failingSince = failingSince == null ? startedAt : failingSince;
        failures++;
        lastFailure = detail;
        retryAt = now.plus(Backoff.after(failures, requested, random));
    }
}
