package io.evenkeel.core.decision.event;

/** The steps of operations, in their order. DECISION publishes its progress when a step begins. */
public enum OperationStep {

    /** Of a replacement. */
    EXCLUDING("Evenkeel excludes the node from shard allocation"),
    DRAINING("Elasticsearch moves the shards away"),
    MARKING_UNHEALTHY("Evenkeel marks the instance unhealthy"),
    TERMINATING("AWS terminates the old instance"),
    LAUNCHING("the old instance is gone, AWS launches a new one"),
    JOINING("a new instance runs, its node has not joined yet"),

    /** Of a switch. */
    UNBLOCKING_TARGET("Evenkeel removes its write block from the new side"),
    BLOCKING_WRITES("Evenkeel blocks writes on the old side"),
    CATCHING_UP("the new side catches up"),
    MOVING_TRAFFIC("Evenkeel moves the traffic"),
    AWAITING_CLIENTS("AWS has accepted the change, clients follow"),
    CHANGED_BACK("somebody has changed Route 53 back"),

    /** Of a clean-up. */
    UNBLOCKING("Evenkeel removes its write block"),
    REMOVING_EXCLUSION("Evenkeel removes its allocation exclusion");

    private final String text;

    OperationStep(String text) {
        this.text = text;
    }

    /** What happens in this step, for people. */
    public String text() {
        return text;
    }

    public Stage stage() {
        return switch (this) {
            case EXCLUDING, DRAINING, UNBLOCKING_TARGET, BLOCKING_WRITES, CATCHING_UP -> Stage.PREPARE;
            case MARKING_UNHEALTHY, MOVING_TRAFFIC -> Stage.CALL;
            case TERMINATING, LAUNCHING, JOINING, AWAITING_CLIENTS, CHANGED_BACK -> Stage.FOLLOW;
            case UNBLOCKING, REMOVING_EXCLUSION -> Stage.CLEAN_UP;
        };
    }

    /** Where a step stands in relation to the call to AWS. Until that call, an operation can be given up. */
    public enum Stage {
        PREPARE, CALL, FOLLOW, CLEAN_UP
    }
}
