package io.evenkeel.probe.http;

import java.util.Optional;

/** How to log in to a cluster. Logins from the same place must be equal, also if the secret has changed. */
@FunctionalInterface
public interface Login {

    /** Sends no header. */
    Login NONE = Optional::empty;

    /**
     * Value of the header {@code Authorization}, read for each request, because secrets change. Empty for none.
     *
     * @throws IllegalStateException when the secret can't be read
     */
    Optional<String> header();
}
