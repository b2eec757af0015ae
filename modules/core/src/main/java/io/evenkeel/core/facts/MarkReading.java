package io.evenkeel.core.facts;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Whether a cluster has the mark of a service, as a {@code run} process has read it there.
 *
 * @param present null if it could not be read
 * @param problem why it could not be read or changed; null if nothing failed
 */
public record MarkReading(ServiceId service, ClusterId cluster, @Nullable Boolean present, @Nullable String problem) {

    /** Each process also publishes a reading as soon as it changes. */
    public static final Duration REPEAT_EVERY = Duration.ofSeconds(30);
}
