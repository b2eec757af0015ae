package io.evenkeel.client;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/**
 * One request to one address. An atomic state records whether the request has left the client, so a request that is
 * reported as not sent can never be sent afterwards. Thread-safe.
 */
final class AddressExchange {
    private enum State {
        WAITING, SENT, NEVER_SENT
    }

    private final AtomicReference<State> state = new AtomicReference<>(State.WAITING);
    private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    private final BooleanSupplier isStillWanted;

    /**
     * @param isStillWanted checked just before sending, because the request may have waited a long time for a
     *     connection
     */
    AddressExchange(BooleanSupplier isStillWanted) {
        this.isStillWanted = isStillWanted;
    }

    /** Completes once, and never exceptionally. */
    CompletableFuture<Outcome> outcome() {
        return outcome;
    }

    /** Marks the request as sent, unless it was withdrawn or has failed. Returns whether it may be sent. */
    boolean startSending() {
        if (!isStillWanted.getAsBoolean()) {
            withdraw(false);
        }
        return state.compareAndSet(State.WAITING, State.SENT);
    }

    void withdraw(boolean evenIfSent) {
        if (preventSending() || evenIfSent) {
            outcome.complete(new Outcome.Withdrawn());
        }
    }

    void fail(Exception error) {
        if (preventSending()) {
            outcome.complete(new Outcome.Failure(new NotSentException(error.toString(), error)));
        } else {
            outcome.complete(new Outcome.Failure(error instanceof IOException io ? io : new IOException(error)));
        }
    }

    private boolean preventSending() {
        return state.compareAndExchange(State.WAITING, State.NEVER_SENT) != State.SENT;
    }
}
