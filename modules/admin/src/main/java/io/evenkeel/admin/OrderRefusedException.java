package io.evenkeel.admin;

/** An order is not valid, and nothing was published. The message says what to do instead. */
public final class OrderRefusedException extends RuntimeException {
    public OrderRefusedException(String message) {
        super(message);
    }

    OrderRefusedException(IllegalArgumentException cause) {
        super(cause.getMessage(), cause);
    }
}
