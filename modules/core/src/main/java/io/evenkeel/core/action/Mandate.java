package io.evenkeel.core.action;

import io.evenkeel.core.order.StandingOrder;
import java.time.Instant;
import java.util.List;

/**
 * A person has ordered the operation of a request. So some gates do not apply right before the call either.
 *
 * @param givenAt append time of the order
 * @param waived gates that the person has forced, and those that only ask for proof of a fault
 */
public record Mandate(String by, Instant givenAt, List<GateName> waived) {

    public Mandate {
        waived = List.copyOf(waived);
    }

    /** A hold can only be forced if it was there for the person to see, and a hold of everything never. */
    public boolean overrides(StandingOrder order) {
        return order instanceof StandingOrder.Hold hold && !hold.coversEverything() && waived.contains(GateName.HOLD)
                && !hold.setAt().isAfter(givenAt);
    }
}
