package io.evenkeel.core.health;

import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.health.event.VantageState;
import io.evenkeel.core.health.event.VantageTransition;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state of one vantage point for one cluster.
 *
 * @param version the version of its last transition, or 0 before the first
 * @param lastReportAt the append time of the newest result or, initially, of the record that made the vantage point
 *     expected
 * @param lastUnreliable the most recent unreliable result, or null if there was none
 */
public record VantageHealth(VantageState state, Instant since, long version, Instant lastReportAt,
        @Nullable UnreliableResult lastUnreliable) {
    /**
     * The last reason that an agent of the vantage point had to distrust its own failures.
     *
     * @param at append time of the probe result
     */
    public record UnreliableResult(Instant at, String reason) {
        Instant endsAt() {
            return at.plus(UNRELIABLE_FOR);
        }
    }

    /**
     * A vantage point stays UNRELIABLE for this long after its agent last distrusted its own failures, as in the TILT
     * mode of Redis Sentinel. A single pause of the agent does not count, because the agent discards the probe results
     * that the pause affected.
     */
    static final Duration UNRELIABLE_FOR = Duration.ofSeconds(30);

    /** Returns the initial state. The vantage point has {@code staleAfter} to publish its first result. */
    static VantageHealth joining(Instant now) {
        return new VantageHealth(VantageState.JOINING, now, 0, now, null);
    }

    VantageHealth reported(Instant now, @Nullable String reason) {
        return new VantageHealth(state, since, version, now,
                reason == null ? lastUnreliable : new UnreliableResult(now, reason));
    }

    @Nullable
    String unreliableReason() {
        return lastUnreliable == null ? null : lastUnreliable.reason();
    }

    VantageHealth moved(VantageTransition transition) {
        return new VantageHealth(transition.to(), transition.at(), transition.version(), lastReportAt, lastUnreliable);
    }

    VantageState verdict(boolean hasReported, Duration staleAfter, EvaluationTime moment) {
        if (moment.isSilent(lastReportAt, staleAfter)) {
            return VantageState.SILENT;
        }
        if (!hasReported) {
            return state;
        }
        return lastUnreliable != null && moment.now().isBefore(lastUnreliable.endsAt())
                ? VantageState.UNRELIABLE
                : VantageState.VOTING;
    }

    String reason(VantageState verdict, Vantage vantage, Duration staleAfter) {
        return switch (verdict) {
            case SILENT -> "no result from " + vantage.name() + " for more than " + staleAfter.toSeconds() + " s";
            case UNRELIABLE -> Objects.requireNonNull(lastUnreliable).reason();
            case VOTING -> "its results count";
            case JOINING -> "expected";
        };
    }
}
