package io.evenkeel.admin;

import io.evenkeel.admin.log.EventLog;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.events.kafka.OperatorLog;
import io.evenkeel.topology.policy.PublishedPolicies;

/** How an {@link AdminSession} reads and writes the topics. Thread-safe. */
public interface Connection extends AutoCloseable {
    /** For the present state. */
    EventLog present();

    /** For lookups in the past. A long one must not delay {@link #present}. */
    EventLog past();

    /** Has read the topic {@code policies} to its end. */
    PublishedPolicies policies();

    OperatorLog operatorLog();

    /** A new publisher, which the caller closes. */
    EventPublisher openPublisher();

    @Override
    void close();
}
