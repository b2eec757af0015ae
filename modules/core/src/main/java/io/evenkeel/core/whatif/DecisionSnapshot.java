package io.evenkeel.core.whatif;

import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.policy.PolicySet;
import java.time.Instant;

/**
 * The state of DECISION and the policies in force.
 *
 * @param asOf append time of the newest record that DECISION has processed (broker clock)
 */
public record DecisionSnapshot(DecisionState state, PolicySet policies, Instant asOf) {}
