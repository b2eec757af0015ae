/**
 * The state of DECISION. The records are stored as JSON, so a renamed component loses its stored value. Start at
 * {@link io.evenkeel.core.decision.state.DecisionState}.
 */
@NullMarked
package io.evenkeel.core.decision.state;

import org.jspecify.annotations.NullMarked;
