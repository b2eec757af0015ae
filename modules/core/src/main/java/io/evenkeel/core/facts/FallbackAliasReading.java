package io.evenkeel.core.facts;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Whether a cluster has the fallback alias of a service, as read from that cluster by a {@code run} process.
 *
 * @param present null if the alias could not be read
 * @param problem why the alias could not be read or changed; null if nothing failed
 */
public record FallbackAliasReading(ServiceId service, ClusterId cluster, @Nullable Boolean present,
        @Nullable String problem) {

    /** How often each process republishes an unchanged reading. A changed reading is published immediately. */
    public static final Duration REPEAT_EVERY = Duration.ofSeconds(30);
}
