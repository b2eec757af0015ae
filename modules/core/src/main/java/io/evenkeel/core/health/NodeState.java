package io.evenkeel.core.health;

/** States of a node. {@link NodeRules} has the table of transitions. */
public enum NodeState {
    JOINING, UP, SUSPECT, DOWN, RECOVERING, FLAPPING, UNKNOWN, UNREACHABLE, DRAINING, RETIRED
}
