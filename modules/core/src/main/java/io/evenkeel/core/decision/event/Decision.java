package io.evenkeel.core.decision.event;

import java.time.Instant;

/** A record of the topic {@code decisions}. One topic has all three kinds, so that their order is kept. */
public sealed interface Decision permits ActionVerdict, OperationProgress, Stop {

    /** The key of the record. */
    String incident();

    /** {@code cluster/node}, a cluster, a service, or what a {@link StopCause} covers. */
    String subject();

    /** One line for people. */
    String reason();

    /** Append time of the record that caused it. */
    Instant at();

    String policyRevision();

    /** What it is about, for people: {@code replace}, {@code failover} or {@code freeze}. */
    default String label() {
        return switch (this) {
            case ActionVerdict verdict -> verdict.action().label();
            case OperationProgress progress -> progress.action().label();
            case Stop _ -> "freeze";
        };
    }

    /** The name of its verdict or status, for people. */
    default String result() {
        return switch (this) {
            case ActionVerdict verdict -> verdict.verdict().name();
            case OperationProgress progress -> progress.status().name();
            case Stop stop -> stop.status().name();
        };
    }
}
