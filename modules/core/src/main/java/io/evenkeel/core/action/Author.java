package io.evenkeel.core.action;

import java.util.regex.Pattern;

/**
 * Who has given or ended an order. Every text shows it with {@link #toString}: {@code ann}, or
 * {@code ann (not verified)}.
 *
 * @param name one short word, so that it cannot hide the remark after it or read as several names. Other characters
 *     become underscores, because an odd name must not keep a hold from working
 * @param verified whether {@code serve} has checked a login. A client that may write orders to Kafka can claim this
 */
public record Author(String name, boolean verified) {

    private static final Pattern ODD = Pattern.compile("[^\\p{L}\\p{N}._@+-]");
    private static final int MAX_LENGTH = 64;

    /** Of the orders that Evenkeel gives itself. */
    public static final Author EVENKEEL = verified("evenkeel");
    /** Of a record that names no author. */
    public static final Author UNKNOWN = typed("unknown");

    public Author {
        if (name.isBlank()) {
            throw new IllegalArgumentException("the name is empty. Say who gives this order");
        }
        name = ODD.matcher(name.strip().substring(0, Math.min(name.strip().length(), MAX_LENGTH))).replaceAll("_");
    }

    /** The name of a token, or the name that a trusted proxy has sent. */
    public static Author verified(String name) {
        return new Author(name, true);
    }

    /** A name from the command line or from the operating system. */
    public static Author typed(String name) {
        return new Author(name, false);
    }

    /** Whether a login with this name could pass for {@link #EVENKEEL}. */
    public static boolean isReserved(String name) {
        return name.strip().equalsIgnoreCase(EVENKEEL.name());
    }

    @Override
    public String toString() {
        return verified ? name : name + " (not verified)";
    }
}
