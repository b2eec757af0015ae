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
 * @param awaitsSuccessor whether its name has returned, but not yet with half of its documents. It then outlasts any
 *     retention, even if the new index is deleted too
 */
public record RetiredCopy(String name, String uuid, Instant at, @Nullable Link deleted, boolean mayExpire,
        boolean awaitsSuccessor) {

    public static final String PREFIX = ReservedNames.RETIRED_PREFIX;

    /** The name of an index has at most 255 bytes, and a character up to 4. */
    private static final int LONGEST_NAME = 55;

    public RetiredCopy {
        requireNonNull(name);
        requireNonNull(uuid);
        requireNonNull(at);
    }

    /** A copy that has just been retired, and is not yet known to be expendable. */
    public static RetiredCopy of(IndexMetadata index, Instant now, @Nullable Link deleted) {
        return new RetiredCopy(index.name(), index.uuid(), now, deleted, false, false);
    }

    public RetiredCopy expiring() {
        return new RetiredCopy(name, uuid, at, deleted, true, awaitsSuccessor);
    }

    public RetiredCopy awaitingSuccessor(boolean next) {
        return new RetiredCopy(name, uuid, at, deleted, mayExpire, next);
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
