package io.evenkeel.channels.delivery;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Rate limit, backoff and failures of one channel. */
final class ChannelState {

    private final String name;
    private final RateLimit rate;
    private final Duration backupAfter;
    private @Nullable Instant lastSeen;
    /** Each attempt moves this on by the interval of the rate limit. The channel may run ahead of it by the burst. */
    private @Nullable Instant rateUsedUntil;
    private @Nullable Instant retryAt;
    private @Nullable Instant failingSince;
    private int failures;
    private String lastFailure = "";

    ChannelState(String name, RateLimit rate, Duration backupAfter) {
        this.name = name;
        this.rate = rate;
        this.backupAfter = backupAfter;
    }

    String name() {
        return name;
    }

    /** Empty if it never failed. */
    String lastFailure() {
        return lastFailure;
    }

    /** If the clock was set back, all times move with it. Otherwise nothing would be sent until it catches up. */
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

    boolean isFailing() {
        return failingSince != null;
    }

    /** Whether it has failed for so long that another channel takes over. */
    boolean isGivenUp(Instant now) {
        return failingSince != null && !failingSince.plus(backupAfter).isAfter(now);
    }

    void used(Instant now) {
        rateUsedUntil =
                (rateUsedUntil != null && rateUsedUntil.isAfter(now) ? rateUsedUntil : now).plus(rate.interval());
    }

    void succeeded() {
        failingSince = null;
        failures = 0;
        retryAt = null;
    }

    /**
     * Starts the backoff.
     *
     * @param startedAt when the call began: it may have taken long to fail
     * @param requested backoff that the receiver asked for
     * @param random from 0 to below 1
     */
    void failed(Instant startedAt, Instant now, String detail, Optional<Duration> requested, double random) {
        failingSince = failingSince == null ? startedAt : failingSince;
        failures++;
        lastFailure = detail;
        retryAt = now.plus(Backoff.after(failures, requested, random));
    }
}
