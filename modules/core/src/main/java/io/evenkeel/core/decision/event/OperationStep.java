package io.evenkeel.core.decision.event;

/**
 * The steps of all operations, in execution order. The DECISION application publishes a progress report when a step
 * begins.
 */
public enum OperationStep {

    /** The first step of a replacement. The steps up to {@link #JOINING} follow it. */
    EXCLUDING("Evenkeel excludes the node from shard allocation"),
    DRAINING("Elasticsearch moves the shards away"),
    MARKING_UNHEALTHY("Evenkeel marks the instance unhealthy"),
    TERMINATING("AWS terminates the old instance"),
    LAUNCHING("the old instance is gone, AWS launches a new one"),
    JOINING("a new instance runs, its node has not joined yet"),

    /** The first step of a switch. The steps up to {@link #CHANGED_BACK} also belong to a switch. */
    UNBLOCKING_TARGET("Evenkeel removes its write block from the target cluster"),
    BLOCKING_WRITES("Evenkeel blocks writes on the old cluster"),
    CATCHING_UP("the target cluster catches up"),
    MOVING_TRAFFIC("Evenkeel moves the traffic"),
    AWAITING_CLIENTS("AWS has accepted the change, clients follow"),
    CHANGED_BACK("somebody has changed Route 53 back"),

    /** This step and the next one belong to a cleanup. */
    UNBLOCKING("Evenkeel removes its write block"),
    REMOVING_EXCLUSION("Evenkeel removes its allocation exclusion");

    private final String text;

    OperationStep(String text) {
        this.text = text;
    }

    /** Returns a description of this step for operators. */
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

    /** The position of a step relative to the call to AWS. An operation can be abandoned only until that call. */
    public enum Stage {
        PREPARE, CALL, FOLLOW, CLEAN_UP
    }
}
