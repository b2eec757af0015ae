/** The checks that must pass before an action. Start at {@link io.evenkeel.core.decision.gate.Gates}. */
@NullMarked
package io.evenkeel.core.decision.gate;

import org.jspecify.annotations.NullMarked;
