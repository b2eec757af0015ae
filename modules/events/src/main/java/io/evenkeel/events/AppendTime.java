package io.evenkeel.events;

import io.evenkeel.core.operator.OperatorCommand;
import io.evenkeel.core.operator.OperatorOverride;
import java.time.Instant;

/**
 * Stamps overrides and operator commands with the time at which Kafka appended them, so that their validity is measured
 * from that time. Every reader of records passes its decoded events through this class.
 */
public final class AppendTime {

    private AppendTime() {}

    /**
     * Returns the event with its append time set. Other types of events are returned unchanged.
     *
     * @param appendedAt the append time of the original record, not that of a copy
     */
    public static Object applied(Object event, Instant appendedAt) {
        return switch (event) {
            case OperatorOverride override -> override.appendedAt(appendedAt);
            case OperatorCommand command -> command.appendedAt(appendedAt);
            default -> event;
        };
    }
}
