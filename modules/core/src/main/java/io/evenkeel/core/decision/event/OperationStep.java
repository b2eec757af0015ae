package io.evenkeel.core.decision.event;

import java.util.Arrays;
import java.util.Optional;

/** The steps of operations, in their order. DECISION publishes a decision when a step begins. */
public enum OperationStep {

    /** Of a replacement. */
    MARKING_UNHEALTHY("Evenkeel marks the instance unhealthy"),
    TERMINATING("AWS terminates the old instance"),
    LAUNCHING("the old instance is gone, AWS launches a new one"),
    JOINING("a new instance runs, its node has not joined yet"),

    /** Of a switch. */
    MOVING_TRAFFIC("Evenkeel changes Route 53"),
    AWAITING_CLIENTS("AWS has accepted the change, clients follow"),
    CHANGED_BACK("somebody has changed Route 53 back");

    private final String text;

    OperationStep(String text) {
        this.text = text;
    }

    /** Empty for a step that this version does not know. */
    public static Optional<OperationStep> parse(String name) {
        return Arrays.stream(values()).filter(step -> step.name().equals(name)).findFirst();
    }

    /** What happens in this step, for people. */
    public String text() {
        return text;
    }
}
