package io.evenkeel.client;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/** One request to one address. It knows for certain whether the request has left the client. Thread-safe. */
final class Exchange {
    private enum State {
        WAITING, SENT, NEVER_SENT
    }

    private final AtomicReference<State> state = new AtomicReference<>(State.WAITING);
    private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    private final BooleanSupplier isStillWanted;

    /** @param isStillWanted the last check before sending. The request may have waited long for its connection */
    Exchange(BooleanSupplier isStillWanted) {
        this.isStillWanted = isStillWanted;
    }

    /** Completes once, and never exceptionally. */
    CompletableFuture<Outcome> outcome() {
        return outcome;
    }

    /** Returns whether the request may now go out on its connection. */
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
