package io.evenkeel.probe.node;

import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds slow responses: longer than 500 ms and 10 times the usual latency of the target, after 20 successes of its
 * current incarnation. See {@link Baseline}. For many threads.
 */
public final class Baselines {

    private record Known(String incarnation, Baseline baseline) {}

    private final Map<NodeId, Known> targets = new ConcurrentHashMap<>();

    /**
     * Checks the latency of a probe. A failure is returned unchanged and ignored.
     *
     * @param latency without pauses of the agent
     * @param now when the response arrived, monotonic
     */
    public Outcome check(NodeTarget target, Outcome outcome, Duration latency, long now) {
        return switch (outcome) {
            case Outcome.Failure failure -> failure;
            case Outcome.Success _ -> of(target).check(latency, now);
        };
    }

    /** A new incarnation may be another machine, so it starts without a baseline. */
    private Baseline of(NodeTarget target) {
        return targets.compute(target.node(),
                (_, known) -> known != null && known.incarnation().equals(target.incarnation())
                        ? known
                        : new Known(target.incarnation(), new Baseline()))
                .baseline();
    }
}
