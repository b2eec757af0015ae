package io.evenkeel.core.data;

/** Whether a cluster has the data to take over a service. */
public sealed interface DataVerdict {

    /** One line for operators, with the numbers. */
    String detail();

    /** The service lists no indices, so its data cannot be checked. Traffic may still move. */
    record NotChecked(String detail) implements DataVerdict {}

    record CaughtUp(String detail) implements DataVerdict {}

    record Behind(String detail) implements DataVerdict {}

    /** No valid comparison of the two clusters exists, so traffic must not move. */
    record Unknown(String detail) implements DataVerdict {}

    default boolean allowsMove() {
        return this instanceof CaughtUp || this instanceof NotChecked;
    }

}
