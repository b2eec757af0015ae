package io.evenkeel.core.text;

import java.util.Collection;

/** Formats a count with a singular or plural noun, or a list of names. */
public final class Plural {

    private Plural() {}

    /** Returns, for example, {@code 1 document} or {@code 2 documents}. */
    public static String of(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    /** Returns a text such as {@code a, b and 3 more}, with at most {@code limit} names. */
    public static String list(Collection<String> names, int limit) {
        return String.join(", ", names.stream().limit(limit).toList())
                + (names.size() > limit ? " and " + (names.size() - limit) + " more" : "");
    }
}
