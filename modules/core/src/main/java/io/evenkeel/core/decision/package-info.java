/**
 * Decides what to do about failures: transitions, outcomes, orders and time in; decisions with their reasons, and
 * requests for actions, out. Start at {@link io.evenkeel.core.decision.DecisionRules}.
 */
@NullMarked
package io.evenkeel.core.decision;

import org.jspecify.annotations.NullMarked;
