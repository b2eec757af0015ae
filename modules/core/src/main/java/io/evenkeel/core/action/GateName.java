package io.evenkeel.core.action;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The gates. docs/understand/gates.md explains each of them under its label. */
public enum GateName {
    RULE_ERROR,
    BRAKE,
    HOLD,

    EVIDENCE,
    FAILURE_CLASS,
    VOTES,
    WITNESS,
    INPUT_LAG,
    ROLE,
    GROUP,
    MASTER_QUORUM,
    ZONE,
    STORM,
    CLUSTER_STATE,
    OTHER_DATA_NODES,
    IN_FLIGHT,
    AT_ONCE,
    PER_ZONE,
    PER_HOUR,
    FOREIGN_OPERATION,
    MEMBERSHIP,
    VOTING_CONFIGURATION,
    INSTANCE,
    CAPACITY,
    LAST_COPY,
    ALLOCATION,
    DISK_HEADROOM,
    SERVICE,
    LATCH,
    STANDBY,
    CATCH_UP,
    FOLLOWER,
    ATTEMPTS,
    ACT_AFTER,
    BLOCK_PERIOD,
    FAIL_OVER_AFTER,
    COOL_DOWN,
    APPROVAL,
    DISARM,
    ARMED,
    DEADLINE,
    /** A gate of a newer version of Evenkeel. */
    UNKNOWN;

    /** Empty if no gate has this label. */
    public static Optional<GateName> parse(String label) {
        return Arrays.stream(values()).filter(gate -> gate.label().equals(label)).findFirst();
    }

    /** The name in events and on the command line, such as {@code act-after}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether it blocks because Evenkeel is in dry run. */
    public boolean isDryRun() {
        return this == DISARM || this == ARMED;
    }

    @Override
    public String toString() {
        return label();
    }
}
