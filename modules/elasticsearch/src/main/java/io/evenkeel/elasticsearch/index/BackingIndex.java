package io.evenkeel.elasticsearch.index;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The name of one generation of a data stream on OpenSearch, such as {@code .ds-logs-000007}. Elasticsearch also puts a
 * date into these names, which only {@link Rollover#stem} removes.
 */
public record BackingIndex(String stream, long generation) {

    public static final String PREFIX = ".ds-";

    private static final Pattern NAME = Pattern.compile("\\.ds-(.+)-(\\d{6,18})");

    /** Returns null for the name of any other index. */
    public static @Nullable BackingIndex parse(String index) {
        if (!index.startsWith(PREFIX)) {
            return null;
        }
        var parts = NAME.matcher(index);
        return parts.matches() ? new BackingIndex(parts.group(1), Long.parseLong(parts.group(2))) : null;
    }

    public static boolean isName(String index) {
        return parse(index) != null;
    }

    /** Returns the name by which clients, patterns and templates know an index. */
    public static String streamOrIndex(String index) {
        var backing = parse(index);
        return backing == null ? index : backing.stream();
    }
}
