package io.evenkeel.core.facts;

import io.evenkeel.core.cluster.ClusterId;
import org.jspecify.annotations.Nullable;

/**
 * Whether applications can use the indices of their service in one cluster. Each text names the first index that fails.
 *
 * @param unsearchable why a search has failed; null if all indices could be searched
 * @param writeBlock the setting that blocks writes, a {@linkplain #isForeign foreign} one first; null if there is none,
 *     or if the settings could not be read several times in a row
 */
public record IndexCheck(ClusterId cluster, @Nullable String unsearchable, @Nullable String writeBlock) {

    /** The only kind of block that Evenkeel sets. */
    public static final String PLAIN_BLOCK = "index.blocks.write";

    /** Returns whether a {@link #writeBlock} is of another kind, so that no move of the traffic removes it. */
    public static boolean isForeign(String writeBlock) {
        return !writeBlock.contains(PLAIN_BLOCK);
    }
}
