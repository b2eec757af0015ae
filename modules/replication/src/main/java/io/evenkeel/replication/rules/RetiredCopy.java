package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import io.evenkeel.elasticsearch.definition.ReservedNames;
import io.evenkeel.elasticsearch.index.BackingIndex;
import io.evenkeel.elasticsearch.index.ShardStats;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An index that the target keeps as a hidden clone, so that its name can be reused without losing its documents.
 *
 * @param name the original name of the index
 * @param uuid the original UUID of the index
 * @param deleted the registry entry of the index if the source has deleted it; otherwise null
 * @param mayExpire whether the index is proven to contain only documents that were copied from the deleted index
 * @param awaitsSuccessor whether the name is in use again, but the new index does not yet have half as many documents.
 *     The copy then outlives any retention, even if the new index is deleted too
 */
public record RetiredCopy(String name, String uuid, Instant at, @Nullable FollowedIndex deleted, boolean mayExpire,
        boolean awaitsSuccessor) {

    public static final String PREFIX = ReservedNames.RETIRED_PREFIX;

    /**
     * How many characters of the original index name are kept in the name of the clone. An index name can have at most
     * 255 bytes, and one character takes up to 4.
     */
    private static final int LONGEST_NAME = 55;

    public RetiredCopy {
        requireNonNull(name);
        requireNonNull(uuid);
        requireNonNull(at);
    }

    /** Returns a copy that has just been retired, and is not yet known to be safe to expire. */
    public static RetiredCopy of(IndexMetadata index, Instant now, @Nullable FollowedIndex deleted) {
        return new RetiredCopy(index.name(), index.uuid(), now, deleted, false, false);
    }

    /** Returns the name by which patterns have selected the index. */
    String label() {
        return BackingIndex.streamOrIndex(name);
    }

    public RetiredCopy expiring() {
        return new RetiredCopy(name, uuid, at, deleted, true, awaitsSuccessor);
    }

    public RetiredCopy awaitingSuccessor(boolean next) {
        return new RetiredCopy(name, uuid, at, deleted, mayExpire, next);
    }

    /**
     * Returns the name of the clone. If the clone can expire, its name includes a hash of the pattern that selected it,
     * so that a forged entry in one selection cannot refer to a clone of another selection.
     */
    public String keptAs() {
        String selection = deleted == null ? "" : HexFormat.of().toHexDigits(deleted.selectedBy().hashCode());
        return nameOfClone(name, selection + HexFormat.of().toHexDigits(uuid.hashCode()));
    }

    /**
     * Returns the name of the clone that a rewind keeps of an index which stays in use. The name changes with each
     * write to the index. So a repeated rewind finds its clone again, and a clone of a later state never replaces it.
     * Such a clone has no entry in the registry, and so never expires.
     */
    public static String keptBeforeRewind(IndexMetadata index, List<ShardStats> shards) {
        var state = new StringBuilder(index.uuid());
        shards.forEach(shard -> state.append('/').append(shard.maxSeqNo()).append('/').append(shard.history()));
        return nameOfClone(index.name(), "rewind-" + HexFormat.of().toHexDigits(state.toString().hashCode()));
    }

    private static String nameOfClone(String index, String suffix) {
        int[] start = index.codePoints().limit(LONGEST_NAME).toArray();
        return PREFIX + new String(start, 0, start.length) + "-" + suffix;
    }

    /** Returns the aliases that the deleted index is known to have had. */
    public Stream<String> aliases() {
        return deleted == null
                ? Stream.empty()
                : Stream.concat(deleted.soleAliases().stream(), deleted.aliases().stream());
    }
}
