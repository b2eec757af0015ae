package io.evenkeel.core.decision.state;

/** Whether a cluster has the data to take over a service. */
public sealed interface DataVerdict {

    /** One line for people, with the numbers. */
    String detail();

    /** The service has no {@code catchUp}. */
    record NotChecked(String detail) implements DataVerdict {}

    record CaughtUp(String detail) implements DataVerdict {}

    record Behind(String detail) implements DataVerdict {}

    /** No comparison counts. */
    record Unknown(String detail) implements DataVerdict {}

    default boolean allowsMove() {
        return this instanceof CaughtUp || this instanceof NotChecked;
    }
}
