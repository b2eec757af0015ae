package io.evenkeel.core.health;

import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.health.event.VantageState;
import io.evenkeel.core.health.event.VantageTransition;
import java.time.Duration;
import java.time.Instant;

/**
 * The state of one vantage for one cluster.
 *
 * @param version version of its last transition, 0 before the first
 * @param lastReportAt append time of the newest result; at first, of the record that made it expected
 * @param doubtedAt append time of the newest result with a doubt; EPOCH if there is none
 * @param doubt the doubt; empty if there is none
 */
public record VantageHealth(VantageState state, Instant since, long version, Instant lastReportAt, Instant doubtedAt,
        String doubt) {

    /** A vantage is UNRELIABLE for this long after its last doubt, as in the TILT mode of Redis Sentinel. */
    static final Duration DOUBT_LASTS = Duration.ofSeconds(30);

    /** It has {@code staleAfter} to send its first result. */
    static VantageHealth joining(Instant now) {
        return new VantageHealth(VantageState.JOINING, now, 0, now, Instant.EPOCH, "");
    }

    VantageHealth reported(Instant now, String doubted) {
        return new VantageHealth(state, since, version, now, doubted.isEmpty() ? doubtedAt : now,
                doubted.isEmpty() ? doubt : doubted);
    }

    VantageHealth moved(VantageTransition transition) {
        return new VantageHealth(transition.to(), transition.at(), transition.version(), lastReportAt, doubtedAt,
                doubt);
    }

    VantageState verdict(boolean hasReported, Duration staleAfter, EvaluationTime moment) {
        if (moment.isSilent(lastReportAt, staleAfter)) {
            return VantageState.SILENT;
        }
        if (!hasReported) {
            return state;
        }
        return !doubt.isEmpty() && moment.now().isBefore(doubtedAt.plus(DOUBT_LASTS))
                ? VantageState.UNRELIABLE
                : VantageState.VOTING;
    }

    String reason(VantageState verdict, Vantage vantage, Duration staleAfter) {
        return switch (verdict) {
            case SILENT -> "no result from " + vantage.name() + " for more than " + staleAfter.toSeconds() + " s";
            case UNRELIABLE -> doubt;
            case VOTING -> "its results count";
            case JOINING -> "expected";
        };
    }
}
