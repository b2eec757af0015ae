package io.evenkeel.core.decision.state;

import io.evenkeel.core.facts.FallbackAliasReading;
import java.time.Instant;

/** The newest reading of the fallback alias of a service in one cluster. */
public record KnownFallbackAlias(FallbackAliasReading reading, Instant at) {

    public boolean isOutdated(Instant now) {
        return now.isAfter(at.plus(FallbackAliasReading.REPEAT_EVERY.multipliedBy(3)));
    }
}
