package io.evenkeel.core.simulator.rule;

import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One of the safety rules as an invariant. It receives all events and keeps its own records. It never uses the state of
 * the code under test.
 */
abstract class Rule {

    private final int number;
    private final String name;
    private final SortedMap<String, Long> counts = new TreeMap<>();
    private @Nullable Violation violation;

    Rule(int number, String name) {
        this.number = number;
        this.name = name;
    }

    /** @param now virtual time in milliseconds */
    abstract void on(PipelineEvent event, long now);

    /** Called after each event of the timeline, to find what is overdue. */
    void checkOverdue(long now) {}

    final void violated(String what) {
        if (violation == null) {
            violation = new Violation(number, name, what);
        }
    }

    final void require(boolean held, String what) {
        if (!held) {
            violated(what);
        }
    }

    /** Counts for the report how often the rule, or one of its exceptions, has applied. */
    final void count(String what) {
        counts.merge("rule " + number + " " + what, 1L, Long::sum);
    }

    final SortedMap<String, Long> counts() {
        return counts;
    }

    final @Nullable Violation violation() {
        return violation;
    }
}
