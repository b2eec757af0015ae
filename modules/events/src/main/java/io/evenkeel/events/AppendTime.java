package io.evenkeel.events;

import io.evenkeel.core.order.OneTimeOrder;
import io.evenkeel.core.order.StandingOrder;
import java.time.Instant;

/** Every reader of records passes decoded events through here, so that orders last from when Kafka had them. */
public final class AppendTime {

    private AppendTime() {}

    /** @param appendedAt when the record was first appended, not its copy */
    public static Object applied(Object event, Instant appendedAt) {
        return switch (event) {
            case StandingOrder order -> order.appendedAt(appendedAt);
            case OneTimeOrder order -> order.appendedAt(appendedAt);
            default -> event;
        };
    }
}
