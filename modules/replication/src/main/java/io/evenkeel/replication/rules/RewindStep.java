package io.evenkeel.replication.rules;

import org.jspecify.annotations.Nullable;

/** What a rewind does for one name. {@link RewindRules} choose it. */
public sealed interface RewindStep {

    /**
     * The target was the source of this index. Its unreplicated writes are saved, and it becomes the copy.
     *
     * @param back the link that the source has
     * @param source null if the source has deleted the index since
     */
    record Turn(Link back, @Nullable IndexMetadata source, IndexMetadata target) implements RewindStep {}

    /** The target has a copy. If that is stopped, the writes of other programs in it are saved. */
    record Resume(Link link, IndexMetadata source, IndexMetadata target) implements RewindStep {}

    /**
     * What the target has is kept as a hidden index. If the source has the name, it is filled again.
     *
     * @param isExpected whether a turn explains it. Otherwise a person must decide
     */
    record Refill(@Nullable IndexMetadata target, String reason, boolean isExpected) implements RewindStep {}

    /** Only links from an earlier direction are left. */
    record Forget() implements RewindStep {}
}
