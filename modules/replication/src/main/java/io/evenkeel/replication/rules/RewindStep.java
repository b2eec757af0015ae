package io.evenkeel.replication.rules;

import org.jspecify.annotations.Nullable;

/** What a rewind does with one index name. {@link RewindRules} chooses the step. */
public sealed interface RewindStep {

    /**
     * Reverses replication of an index that used to be copied from what is now the target cluster. The unreplicated
     * writes of that cluster are saved, and its index becomes the copy.
     *
     * @param back the entry in the registry of the new source
     * @param source null if the new source has deleted the index since
     */
    record Turn(FollowedIndex back, @Nullable IndexMetadata source, IndexMetadata target) implements RewindStep {}

    /**
     * Keeps the direction, because the target already has a copy. If that copy is stopped, its foreign writes are
     * saved.
     */
    record Resume(FollowedIndex link, IndexMetadata source, IndexMetadata target) implements RewindStep {}

    /**
     * Keeps the index of the target as a hidden clone. If the source has an index with this name, that index is copied
     * from scratch.
     *
     * @param isExpected whether a reversal explains the situation. Otherwise an operator must confirm the step
     */
    record Resync(@Nullable IndexMetadata target, String reason, boolean isExpected) implements RewindStep {}

    /**
     * Carries the lines of a log index over to the new source, because the index was never copied there. A generation
     * of a data stream is then emptied, and any other index is retired.
     *
     * @param isExpected whether a reversal explains the lines. Otherwise an operator must confirm the step
     */
    record Drain(IndexMetadata target, boolean isExpected) implements RewindStep {}

    /** Removes the registry entries that are left over from an earlier direction. */
    record Forget() implements RewindStep {}
}
