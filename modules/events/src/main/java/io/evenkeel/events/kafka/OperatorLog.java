package io.evenkeel.events.kafka;

import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.order.OneTimeOrder;
import io.evenkeel.core.order.OrderRelease;
import io.evenkeel.core.order.StandingOrder;
import java.time.Instant;

/** Writes the orders of operators. Each method returns when the order is in force. For many threads. */
public interface OperatorLog {

    /**
     * Returns the order as it is in force: it lasts from the time at which Kafka has it.
     *
     * @throws NotAcknowledgedException when it is not in force
     */
    StandingOrder set(StandingOrder order) throws InterruptedException;

    /** @throws NotAcknowledgedException when the order is still in force */
    void release(OrderRelease release) throws InterruptedException;

    /** @throws NotAcknowledgedException when it is not in force */
    void give(OneTimeOrder order) throws InterruptedException;

    /**
     * Returns the time at which Kafka has stored it.
     *
     * @throws NotAcknowledgedException when it may not be stored
     */
    Instant store(DrillRun run) throws InterruptedException;
}
