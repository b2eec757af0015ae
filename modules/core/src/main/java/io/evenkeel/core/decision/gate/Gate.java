package io.evenkeel.core.decision.gate;

import io.evenkeel.core.decision.event.GateAnswer;

/** One reason why an action may not be requested now. A pure function of its context. */
@FunctionalInterface
interface Gate<C extends GateContext> {

    GateAnswer ask(C context);
}
