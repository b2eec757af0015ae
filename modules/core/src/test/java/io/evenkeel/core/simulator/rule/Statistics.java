package io.evenkeel.core.simulator.rule;

import io.evenkeel.core.action.Command;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;

/** Counts events of a simulation for its report. */
public final class Statistics {

    private final Truth truth;
    private long downs;
    private long falseDowns;
    private long faileds;
    private long falseFaileds;
    private long replacements;
    private long failovers;
    private long wrongActions;
    private long overtakenActions;
    private long alerts;
    private long decisions;

    /** The counters at one moment. */
    public record Count(long downs, long falseDowns, long faileds, long falseFaileds, long replacements, long failovers,
            long wrongActions, long overtakenActions, long alerts, long decisions) {

        public static final Count NONE = new Count(0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

        public Count plus(Count other) {
            return new Count(downs + other.downs, falseDowns + other.falseDowns, faileds + other.faileds,
                    falseFaileds + other.falseFaileds, replacements + other.replacements, failovers + other.failovers,
                    wrongActions + other.wrongActions, overtakenActions + other.overtakenActions, alerts + other.alerts,
                    decisions + other.decisions);
        }
    }

    /** Counters of the reference, {@code PlainThresholds}. */
    public static final class Reference {
        private long downs;
        private long falseDowns;
        private long wrongActions;

        /**
         * @param healthy whether nothing was broken
         * @param alive whether it ran, so that a replacement would be wrong
         */
        public void wentDown(boolean healthy, boolean alive) {
            downs++;
            falseDowns += healthy ? 1 : 0;
            wrongActions += alive ? 1 : 0;
        }

        public Count count() {
            return new Count(downs, falseDowns, 0, 0, downs, 0, wrongActions, 0, 0, 0);
        }
    }

    public Statistics(Truth truth) {
        this.truth = truth;
    }

    public void on(PipelineEvent event) {
        switch (event) {
            case PipelineEvent.NodeMoved(var transition) -> {
                downs += transition.to() == NodeState.DOWN && transition.from() != NodeState.DOWN ? 1 : 0;
                falseDowns += truth.isFalse(transition) ? 1 : 0;
            }
            case PipelineEvent.ClusterMoved(var transition) -> {
                faileds += transition.to() == ClusterState.FAILED ? 1 : 0;
                falseFaileds += truth.isFalse(transition) ? 1 : 0;
            }
            case PipelineEvent.TookEffect(var request) when !event.isManualOrTask() -> {
                replacements += request.command() instanceof Command.ReplaceInstance ? 1 : 0;
                failovers += request.command() instanceof Command.FailOver ? 1 : 0;
                wrongActions += truth.isWrong(request) ? 1 : 0;
                overtakenActions += truth.isOvertaken(request) ? 1 : 0;
            }
            case PipelineEvent.Alerted _ -> alerts++;
            case PipelineEvent.Decided _ -> decisions++;
            default -> {
                // Not counted.
            }
        }
    }

    public Count count() {
        return new Count(downs, falseDowns, faileds, falseFaileds, replacements, failovers, wrongActions,
                overtakenActions, alerts, decisions);
    }
}
