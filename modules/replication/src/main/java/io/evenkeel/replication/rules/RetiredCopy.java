package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import io.evenkeel.elasticsearch.definition.ReservedNames;
import java.time.Instant;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * An index that the target keeps as a hidden clone, so that its name is free.
 *
 * @param name that it had, and likewise {@code uuid}
 * @param deleted its link if the source has deleted it
 * @param mayExpire whether it is proved to have nothing but copies of that deleted index
 */
public record RetiredCopy(String name, String uuid, Instant at, @Nullable Link deleted, boolean mayExpire) {

    public static final String PREFIX = ReservedNames.RETIRED_PREFIX;

    /** The name of an index has at most 255 bytes, and a character up to 4. */
    private static final int LONGEST_NAME = 55;

    public RetiredCopy {
        requireNonNull(name);
        requireNonNull(uuid);
        requireNonNull(at);
    }

    public RetiredCopy expiring() {
        return new RetiredCopy(name, uuid, at, deleted, true);
    }

    /**
     * The name of the clone. If the clone can expire, its name has a hash of the pattern that has selected it. So a
     * forged entry of one selection cannot name the clone of another.
     */
    public String keptAs() {
        int[] start = name.codePoints().limit(LONGEST_NAME).toArray();
        String selection = deleted == null ? "" : HexFormat.of().toHexDigits(deleted.selectedBy().hashCode());
        return PREFIX + new String(start, 0, start.length) + "-" + selection
                + HexFormat.of().toHexDigits(uuid.hashCode());
    }
}
