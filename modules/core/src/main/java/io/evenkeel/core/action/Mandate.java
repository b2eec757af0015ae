package io.evenkeel.core.action;

import java.time.Instant;
import java.util.List;

/**
 * A person has ordered the operation of a request. So some gates do not apply right before the call either.
 *
 * @param givenAt append time of the order
 * @param waived gates that the person has forced, and those that only ask for proof of a fault
 */
public record Mandate(Author by, Instant givenAt, List<GateName> waived) {

    public Mandate {
        waived = List.copyOf(waived);
    }

}
