package io.evenkeel.events.kafka;

import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.operator.OperatorCommand;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.operator.OverrideRelease;
import java.time.Instant;

/**
 * Stores overrides, operator commands and drill runs. Each method returns only after Kafka has acknowledged the record.
 * Implementations are thread-safe.
 */
public interface OperatorLog {

    /**
     * Sets an override, and returns it as it is in force. Its duration counts from the time at which Kafka appended it.
     *
     * @throws NotAcknowledgedException if the override cannot be assumed to be in force
     */
    OperatorOverride set(OperatorOverride override) throws InterruptedException;

    /**
     * Releases an override.
     *
     * @throws NotAcknowledgedException if the override must be assumed to be still in force
     */
    void release(OverrideRelease release) throws InterruptedException;

    /**
     * Submits an operator command.
     *
     * @throws NotAcknowledgedException if the command cannot be assumed to be in force
     */
    void give(OperatorCommand command) throws InterruptedException;

    /**
     * Stores a drill run, and returns the time at which Kafka appended it.
     *
     * @throws NotAcknowledgedException if the run may not have been stored
     */
    Instant store(DrillRun run) throws InterruptedException;
}
