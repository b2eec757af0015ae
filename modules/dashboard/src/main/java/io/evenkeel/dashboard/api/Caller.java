package io.evenkeel.dashboard.api;

import io.evenkeel.core.action.Author;
import java.util.Locale;
import java.util.function.BooleanSupplier;

/**
 * A person or program whose login is verified.
 *
 * @param stillValid asked again and again by a response that lasts
 */
record Caller(String name, Permission access, Login login, BooleanSupplier stillValid) {

    enum Login {
        TOKEN, SESSION, PROXY;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    Author author() {
        return Author.verified(name);
    }
}
