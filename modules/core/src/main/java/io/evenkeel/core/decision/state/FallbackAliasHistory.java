package io.evenkeel.core.decision.state;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What the rules for the fallback alias remember about one cluster of a service.
 *
 * @param activeSince since when the cluster has been active; null while it is passive
 * @param passedAt the start of the newest check that found its data complete; null if none has
 * @param distrustedAt since when its data is distrusted; null once a later check has passed
 */
public record FallbackAliasHistory(@Nullable Instant activeSince, @Nullable Instant passedAt,
        @Nullable Instant distrustedAt) {

    public static final FallbackAliasHistory NONE = new FallbackAliasHistory(null, null, null);
}
