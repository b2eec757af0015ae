package io.evenkeel.core.decision;

import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.decision.operation.Operation.Replacement;
import io.evenkeel.core.decision.operation.Operation.Switch;

/** Passes outcomes, orders and time to the operations in progress. */
final class Operations {

    private final DecisionStep step;

    Operations(DecisionStep step) {
        this.step = step;
    }

    void onOutcome(ActionOutcome outcome) {
        var operation = step.state().operations().get(outcome.request().id());
        if (operation == null || !outcome.status().isEnd()) {
            return;
        }
        switch (operation) {
            case Replacement replacement -> new ReplacementRules(step).onOutcome(replacement, outcome);
            case Switch move -> new SwitchRules(step).onOutcome(move, outcome);
        }
    }

    /** Ends the steps whose effect is seen, and those that are past their deadline. */
    void advance() {
        for (var operation : step.state().operations().values()) {
            switch (operation) {
                case Replacement replacement -> new ReplacementRules(step).advance(replacement);
                case Switch move -> new SwitchRules(step).advance(move);
            }
        }
    }
}
