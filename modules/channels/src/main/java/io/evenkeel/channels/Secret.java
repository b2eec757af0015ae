package io.evenkeel.channels;

import java.util.function.Supplier;

/**
 * A key, a token or a secret URL. It is read at each use, so that a new one counts at once. Messages show its source,
 * never its value.
 *
 * @param source such as {@code environment variable PAGER_KEY}
 * @param reader reads it, or throws an {@link IllegalStateException} that names the source
 */
public record Secret(String source, Supplier<String> reader) {

    public String value() {
        return reader.get();
    }

    @Override
    public String toString() {
        return "secret from " + source;
    }
}
