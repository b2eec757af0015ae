package io.evenkeel.core.decision;

import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.FailoverTransition;
import io.evenkeel.core.order.StandingOrder;

/** What the decision rules publish. */
public sealed interface DecisionOutput {

    record Decided(Decision decision) implements DecisionOutput {}

    record Requested(ActionRequest request) implements DecisionOutput {}

    /** The brake tripped itself: the only order that no person sets. */
    record StandingOrderRaised(StandingOrder order) implements DecisionOutput {}

    record ServiceChanged(FailoverTransition transition) implements DecisionOutput {}
}
