package io.evenkeel.core.simulator.rule;

import org.jspecify.annotations.Nullable;

/**
 * One of the safety rules as an invariant. It receives all events and keeps its own records. It never uses the state of
 * the code under test.
 */
abstract class Rule {

    private final int number;
    private final String name;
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

    final @Nullable Violation violation() {
        return violation;
    }
}
