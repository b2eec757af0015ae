package io.evenkeel.core.facts;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How far one cluster has applied the topic of a queued index, and whether the index still has what was applied.
 *
 * @param age time from the first read until the record was sent
 * @param backlog null if Kafka could not be read
 * @param needsRestore whether the index has lost writes that its consumer group would not apply again
 * @param problem why it needs a restore, or could not be checked; null if it is intact
 */
public record QueueReading(ServiceId service, ClusterId cluster, String index, Duration age, @Nullable Backlog backlog,
        boolean needsRestore, @Nullable String problem) {

    /**
     * @param writes records that are not applied yet
     * @param oldest timestamp of the oldest of them; null if there is none
     * @param rejected dead letters of this cluster whose writes the other cluster has applied
     */
    public record Backlog(long writes, @Nullable Instant oldest, long rejected) {}
}
