package io.evenkeel.dashboard.api;

import java.util.function.Supplier;

/**
 * A token of a person or a program.
 *
 * @param name recorded as the author of everything that is done with it
 * @param source where its text comes from, such as {@code file /etc/evenkeel/ann.token}
 * @param text reads it, or throws an {@link IllegalStateException} whose message does not contain it
 */
public record Token(String name, String source, Permission access, Supplier<String> text) {}
