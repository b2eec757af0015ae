package io.evenkeel.events.acl;

/** The kinds of Kafka clients. Each role has its own Kafka user and ACLs. */
public enum Role {
    /** {@code evenkeel run}. */
    RUN,
    /** {@code evenkeel agent}. */
    AGENT,
    /** {@code evenkeel serve}. */
    SERVE,
    /** {@code evenkeel writer}. */
    WRITER,
    /** An application that queues writes. */
    PRODUCER,
    /** An operator who uses the command line. */
    OPERATOR,
    /** Another team's program that consumes states, transitions and alerts. */
    READER
}
