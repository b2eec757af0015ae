package io.evenkeel.core.decision;

import io.evenkeel.core.action.Command.ReplaceInstance;
import io.evenkeel.core.decision.state.ClusterSituation;
import io.evenkeel.core.health.event.NodeState;

/** How far a replacement has come since AWS accepted it. */
public enum ReplacementStep {
    /** The Auto Scaling group ends the old instance. */
    TERMINATING("AWS terminates the old instance", "Check the group for lifecycle hooks and suspended processes"),
    /** The group starts a new instance. */
    LAUNCHING("the old instance is gone, AWS launches a new one", "Check the activity of the group"),
    /** The new instance runs, and its node is not UP yet. */
    JOINING("a new instance runs, its node has not joined yet", "Check the log of Elasticsearch on the new instance");

    private final String text;
    private final String advice;

    ReplacementStep(String text, String advice) {
        this.text = text;
        this.advice = advice;
    }

    String text() {
        return text;
    }

    /** What a person can do when it takes too long. */
    String advice() {
        return advice;
    }

    static ReplacementStep of(ReplaceInstance command, ClusterSituation cluster) {
        var old = cluster.nodes().get(command.node().name());
        if (old != null && old.expected() && old.target().incarnation().equals(command.instanceId())) {
            return TERMINATING;
        }
        return cluster.nodes()
                .values()
                .stream()
                .anyMatch(node -> node.expected() && node.target().holdsData() && node.state() == NodeState.JOINING)
                        ? JOINING
                        : LAUNCHING;
    }
}
