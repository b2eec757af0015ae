package io.evenkeel.replication.rules;

import java.time.Instant;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * How many documents an index or an alias has had in the source, and so how many it must find in the target.
 *
 * @param old the lowest number during the last {@code maxLag}. No permitted lag explains why one of them is missing
 * @param kept the highest number that the name has kept for a whole {@code maxLag}, within the last hour
 * @param last the number at the last poll
 * @param rolledOverFrom the creation time of the last index that this alias has left by a rollover; null if none
 */
public record NameCounts(long old, long kept, long last, boolean isAlias, @Nullable Instant rolledOverFrom) {

    /** The two clusters are not counted at the same moment, so small differences prove nothing. */
    private static final long OLD_TOLERATED = 100;
    private static final long USUAL_TOLERATED = 10;

    /** Returns how many of these old documents a name may lack. */
    static long tolerate(long old) {
        return Math.max(OLD_TOLERATED, old / 100);
    }

    /** Returns the numbers of a name that has lost this many documents since the last poll. */
    public NameCounts afterDeletes(long deleted) {
        return new NameCounts(Math.clamp(last - deleted, 0, old), kept, last, isAlias, rolledOverFrom);
    }

    /**
     * Returns how many documents the name should find, or empty if it finds enough.
     *
     * @param found null if a search of the name fails
     */
    public OptionalLong findExpected(@Nullable Long found) {
        long documents = found == null ? 0 : found;
        long usual = Math.min(kept, last);
        if (documents * 2 < usual && (found == null || usual - documents > USUAL_TOLERATED)) {
            return OptionalLong.of(usual);
        }
        if (old - documents > tolerate(old)) {
            return OptionalLong.of(old);
        }
        return OptionalLong.empty();
    }
}
