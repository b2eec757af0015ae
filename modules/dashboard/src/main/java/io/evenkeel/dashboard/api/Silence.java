package io.evenkeel.dashboard.api;

import io.evenkeel.core.order.StandingOrder;
import java.time.Instant;
import java.util.Comparator;

/** A silence in a response. */
record Silence(String subject, String by, String reason, Instant setAt, Instant until) {

    static final Comparator<Silence> SOONEST_END_FIRST =
            Comparator.comparing(Silence::until).thenComparing(Silence::subject);

    static Silence of(StandingOrder order) {
        return new Silence(order.subject(), order.by(), order.reason(), order.setAt(), order.expiresAt());
    }
}
