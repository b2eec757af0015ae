package io.evenkeel.topology.policy;

import io.evenkeel.events.Tick.PolicyPointer;

/** All policies that were ever published. */
public interface PublishedPolicies extends PolicySource {

    /** The newest policy, for ticks to refer to. */
    PolicyPointer newest();
}
