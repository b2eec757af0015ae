package io.evenkeel.core.facts;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What one cluster stores about the replication of a service into it.
 *
 * @param lag the cluster has each write and delete that is older than this; null if it has not caught up yet
 * @param problem why it is stopped or waits; otherwise null
 * @param rejected documents that the cluster has refused
 * @param unreplicated how many saved writes in this cluster are not yet applied or discarded
 * @param data what the cluster lacks, on the clock that has taken {@code readAt}; null if no writer has reported it
 */
public record ReplicationReading(ServiceId service, ClusterId cluster, State state, @Nullable Duration lag,
        @Nullable String problem, long rejected, long unreplicated, @Nullable ReplicatedData data, Instant readAt) {

    /** Time between two readings by one process. */
    public static final Duration INTERVAL = Duration.ofSeconds(5);

    /** Apart from the last one, a later state is more urgent. None of them decides a failover: {@code data} does. */
    public enum State {
        /** It is filled or follows, or waits for something that ends by itself. */
        COPYING,

        /** The other cluster has lost data, so nothing is copied. This one keeps what it had. */
        SOURCE_LOST,
        /** It was the active cluster, and may have writes that the other one lacks. */
        REWINDING,
        /**
         * An index or many documents cannot be copied, or a rewind is impossible, until an operator removes the cause.
         */
        REFUSED,
        /** An index is not copied until an operator rewinds or resyncs it. */
        STOPPED,
        /** Applications have written to it, although it is not the active cluster. */
        WRITTEN,
        /** The cluster could not be read. Only {@code problem} counts. */
        UNKNOWN
    }

    public static ReplicationReading failed(ServiceId service, ClusterId cluster, String problem, Instant now) {
        return new ReplicationReading(service, cluster, State.UNKNOWN, null, problem, 0, 0, null, now);
    }

    public ReplicationReading withUnreplicated(long saved) {
        return new ReplicationReading(service, cluster, state, lag, problem, rejected, saved, data, readAt);
    }
}
