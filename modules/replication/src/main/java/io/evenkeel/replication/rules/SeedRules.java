package io.evenkeel.replication.rules;

import org.jspecify.annotations.Nullable;

/** Chooses the next step of a {@link Seed}. When in doubt, it leaves the index of the target alone. */
public final class SeedRules {

    /** After this many discarded snapshots, the index is copied by documents. */
    public static final int MAX_ATTEMPTS = 3;

    /** The steps, with the regular ones first and in their order. */
    public enum Action {
        /** Store the checkpoints, terms and histories of the source shards. */
        NOTE,
        /** Take the snapshot, and confirm that the source shards have kept their terms and histories. */
        UPLOAD,
        /** Start the restore, with a write block and a mark. */
        RESTORE,
        /** Wait for the restore, and store the positions under the block. */
        STORE_POSITIONS,
        /** Remove the block, enter the copy in the registry, and end. */
        HAND_OVER,
        /** Delete the index that a discarded attempt has restored. */
        DELETE_RESTORED,
        /** End, because all attempts have failed. */
        GIVE_UP,
        /** End, because the seed is no longer wanted, or the name belongs to another index. */
        END
    }

    /**
     * The index that the target has under the name of the seed.
     *
     * @param mark the snapshot from which replication has restored it; null for any other index
     * @param isBlocked whether it has a write block. Together with the marker, that shows that nothing has written to
     *     it
     */
    public record Occupant(IndexMetadata index, @Nullable String mark, boolean isBlocked) {}

    private SeedRules() {}

    /** @param link the registry entry of the index, if any */
    public static Action next(Seed seed, @Nullable FollowedIndex link, @Nullable Occupant occupant) {
        if (seed.copyUuid() != null) {
            return Action.HAND_OVER;
        }
        if (occupant != null) {
            if (!seed.has(occupant.mark()) || !occupant.isBlocked()) {
                return Action.END;
            }
            return seed.snapshot().equals(occupant.mark()) ? Action.STORE_POSITIONS : Action.DELETE_RESTORED;
        }
        if (!awaitsCopy(seed, link)) {
            return Action.END;
        }
        if (seed.noted() == null) {
            return seed.attempts().size() > MAX_ATTEMPTS ? Action.GIVE_UP : Action.NOTE;
        }
        return seed.end() == null ? Action.UPLOAD : Action.RESTORE;
    }

    /** Returns whether this registry entry is that of the seeded index, and has no copy yet. */
    public static boolean awaitsCopy(Seed seed, @Nullable FollowedIndex link) {
        return link != null && link.targetUuid() == null && link.sourceUuid().equals(seed.sourceUuid())
                && link.sourceCluster().equals(seed.sourceCluster());
    }
}
