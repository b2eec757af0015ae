package io.evenkeel.core.order;

import io.evenkeel.core.cluster.Subject;
import org.jspecify.annotations.Nullable;

/**
 * Ends a hold of everything. Other orders end with a tombstone, but a tombstone cannot name the person.
 *
 * @param id of the hold
 * @param by name of the person; not blank
 */
public record HoldRelease(@Nullable String id, String by, String reason) implements StandingOrderRecord {

    public HoldRelease {
        if (by.isBlank()) {
            throw new IllegalArgumentException("to release a hold of everything, name the person who does it");
        }
    }

    @Override
    public String key() {
        return OrderKeys.of(StandingOrder.Kind.HOLD, Subject.everything(), id);
    }
}
