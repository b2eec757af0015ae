package io.evenkeel.core.facts;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The report on the replication of a service into one cluster, as stored in that cluster.
 *
 * @param problems why indices are stopped or waiting. Each state has its own few entries, so that none hides another
 * @param unreplicated the number of saved writes in this cluster that are not yet applied or discarded
 * @param data what the cluster lacks, on the same clock as {@code readAt}; null if no writer has reported it
 */
public record ReplicationReading(ServiceId service, ClusterId cluster, List<Problem> problems, long unreplicated,
        @Nullable ReplicatedData data, Instant readAt) {

    /** The interval at which each process reads the state of the replication. */
    public static final Duration INTERVAL = Duration.ofSeconds(5);

    /** The state of the replication of an index, in order of increasing urgency. The names are stored. */
    public enum State {
        /** The index is being synced, is following the source, or is waiting for something that ends by itself. */
        COPYING,
        /** This cluster was active before, and may have writes that the now active cluster lacks. */
        REWINDING,
        /**
         * An index or many documents cannot be copied, or a rewind is impossible, until an operator removes the cause.
         */
        REFUSED,
        /** An index is not copied until an operator rewinds or resyncs it. */
        STOPPED,
        /** Applications have written to this cluster, although it is not the active cluster. */
        WRITTEN,
        /** The source cluster has lost data, so nothing is copied. This cluster keeps what it had. */
        SOURCE_LOST,
        /** The cluster could not be read. */
        UNKNOWN
    }

    /**
     * Why replication is stopped or waiting.
     *
     * @param index the index or alias; null if the problem affects the whole service
     */
    public record Problem(State state, @Nullable String index, String reason) {

        public Problem {
            requireNonNull(state);
            requireNonNull(reason);
        }

        public String describe() {
            return index == null ? reason : index + ": " + reason;
        }
    }

    public ReplicationReading {
        problems = List.copyOf(problems);
    }

    public static ReplicationReading failed(ServiceId service, ClusterId cluster, String reason, Instant now) {
        return new ReplicationReading(service, cluster, List.of(new Problem(State.UNKNOWN, null, reason)), 0, null,
                now);
    }

    public ReplicationReading withUnreplicated(long saved) {
        return new ReplicationReading(service, cluster, problems, saved, data, readAt);
    }

    /** Returns the most urgent state of any index. It is a summary for display, and no verdict depends on it. */
    public State state() {
        return problems.stream().map(Problem::state).max(Comparator.naturalOrder()).orElse(State.COPYING);
    }

    /** Describes the most urgent problem, or returns null if there is none. */
    public @Nullable String problem() {
        return describe(state()).stream().findFirst().orElse(null);
    }

    /** Describes each problem with this state. */
    public List<String> describe(State state) {
        return problems.stream().filter(problem -> problem.state() == state).map(Problem::describe).toList();
    }
}
