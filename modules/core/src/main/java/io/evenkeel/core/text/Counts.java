package io.evenkeel.core.text;

import java.util.Locale;

/** Formats counts and sizes for display. */
public final class Counts {

    private static final long MILLION = 1_000_000;

    private Counts() {}

    /** Formats a count with thousands separators, such as {@code 2,010}. */
    public static String exact(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    /** Formats a count with its noun, such as {@code 1 document} or {@code 2,010 documents}. */
    public static String exact(long count, String noun) {
        return exact(count) + " " + noun + (count == 1 ? "" : "s");
    }

    /** Formats a size, such as {@code 310 MiB} or {@code 1.2 GiB}. */
    public static String bytes(long bytes) {
        if (bytes >= 1L << 30) {
            return String.format(Locale.ROOT, "%,.1f GiB", (double) bytes / (1L << 30));
        }
        return bytes >= 1L << 20 ? exact(bytes >> 20) + " MiB" : exact(bytes >> 10) + " KiB";
    }

    /** Formats a count exactly below a million, and otherwise rounded, such as {@code 5.2 million}. */
    public static String rounded(long count) {
        return count < MILLION
                ? exact(count)
                : String.format(Locale.ROOT, "%,.1f million", (double) count / MILLION).replace(".0 ", " ");
    }
}
