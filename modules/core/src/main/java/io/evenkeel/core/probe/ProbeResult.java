package io.evenkeel.core.probe;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import java.time.Duration;

/** The result of one probe from one vantage. */
public sealed interface ProbeResult {

    ClusterId cluster();

    ProbeSource source();

    Timing timing();

    /** A confirmation is a re-probe right after a failure. It does not count towards thresholds. */
    enum Purpose {
        SCHEDULED, CONFIRMATION
    }

    /**
     * Durations by the agent's monotonic clock.
     *
     * @param latency from the first byte sent to the result
     * @param ageAtSend from the result to the call of the Kafka producer; time of the result = append time - age
     * @param interval the agent's current interval for this target
     * @param lateness how much too late the probe started; an overloaded agent causes timeouts itself
     */
    record Timing(Duration latency, Duration ageAtSend, Duration interval, Duration lateness) {
        public Timing {
            if (latency.isNegative() || ageAtSend.isNegative() || interval.isNegative() || lateness.isNegative()) {
                throw new IllegalArgumentException("latency, age, interval and lateness must be >= 0, were " + latency
                        + ", " + ageAtSend + ", " + interval + ", " + lateness);
            }
        }

        /** Of a probe that started in time. */
        public Timing(Duration latency, Duration ageAtSend, Duration interval) {
            this(latency, ageAtSend, interval, Duration.ZERO);
        }
    }

    sealed interface Outcome {
        record Success() implements Outcome {}

        /** @param detail one line: the exception, or what was wrong with the response; at most 300 characters */
        record Failure(FailureReason reason, String detail) implements Outcome {}
    }

    /** A probe of one node. */
    record NodeProbed(NodeId node, String incarnation, ProbeSource source, Purpose purpose, Outcome outcome,
            Timing timing) implements ProbeResult {
        @Override
        public ClusterId cluster() {
            return node.cluster();
        }
    }

    /**
     * A report of the agent on the node's own host. It has no vote, but it can show that an unreachable node is alive.
     *
     * @param outcome of a probe over the loopback interface
     */
    record NodeReported(NodeId node, String incarnation, ProbeSource source, Outcome outcome, Timing timing)
            implements ProbeResult {
        @Override
        public ClusterId cluster() {
            return node.cluster();
        }
    }

    /**
     * A probe of a cluster as a whole.
     *
     * @param purpose CONFIRMATION for those that follow each second after a first sign of its death
     */
    record ClusterProbed(ClusterId cluster, ProbeSource source, Purpose purpose, ClusterView view, Timing timing)
            implements ProbeResult {

        /** A scheduled probe. */
        public ClusterProbed(ClusterId cluster, ProbeSource source, ClusterView view, Timing timing) {
            this(cluster, source, Purpose.SCHEDULED, view, timing);
        }
    }
}
