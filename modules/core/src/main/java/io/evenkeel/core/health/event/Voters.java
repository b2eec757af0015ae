package io.evenkeel.core.health.event;

import java.util.Collections;
import java.util.stream.Stream;

/**
 * Counts the master-eligible nodes of a cluster.
 *
 * @param expected the number that should be running
 * @param up the number that are UP
 * @param needed the majority of {@code expected}, without which no master can be elected
 */
public record Voters(int expected, int up, int needed) {

    public static final Voters NONE = new Voters(0, 0, 0);

    public static Voters of(int expected, int up) {
        return new Voters(expected, up, expected / 2 + 1);
    }

    /**
     * Counts the master-eligible nodes that should be running, and how many of them are UP.
     *
     * @param states the states of all master-eligible nodes
     */
    public static Voters count(Stream<NodeState> states) {
        var expected = states.filter(NodeState::isExpected).toList();
        return of(expected.size(), Collections.frequency(expected, NodeState.UP));
    }

    @Override
    public String toString() {
        return expected == 0 ? "no master is watched" : up + " of " + expected + " masters up, " + needed + " needed";
    }
}
