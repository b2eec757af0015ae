package io.evenkeel.core.decision;

import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.FailoverTransition;

/** What the decision rules publish. */
public sealed interface DecisionOutput {

    record Decided(Decision decision) implements DecisionOutput {}

    record Requested(ActionRequest request) implements DecisionOutput {}

    record ServiceChanged(FailoverTransition transition) implements DecisionOutput {}
}
