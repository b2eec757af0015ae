package io.evenkeel.topology.policy;

import io.evenkeel.events.Tick.PolicyPointer;
import java.util.Optional;

/** All policies that were ever published. */
public interface PublishedPolicies extends PolicySource {

    /** The newest policy, for ticks to refer to. Empty if none was published. */
    Optional<PolicyPointer> newest();
}
