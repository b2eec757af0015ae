package io.evenkeel.elasticsearch.snapshot;

import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** Parses the engines' limits of bytes per second. */
public final class ByteRate {

    /** The default of the limits on snapshots and on recoveries, per node. */
    public static final long DEFAULT_LIMIT = 40L << 20;

    private static final Pattern SIZE = Pattern.compile("(\\d+(?:\\.\\d+)?) *([kmgtp]?)b?");

    private ByteRate() {}

    /** Returns the bytes per second of a value such as {@code 40mb}, or empty if the value sets no limit. */
    public static OptionalLong parse(String text) {
        var size = SIZE.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            return OptionalLong.empty();
        }
        int power = size.group(2).isEmpty() ? 0 : "kmgtp".indexOf(size.group(2)) + 1;
        long bytes = (long) (Double.parseDouble(size.group(1)) * Math.pow(1024, power));
        return bytes > 0 ? OptionalLong.of(bytes) : OptionalLong.empty();
    }
}
