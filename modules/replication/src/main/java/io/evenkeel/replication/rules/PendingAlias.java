package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Map;

/**
 * An alias that the source has moved, and that waits in the target until its new indices have caught up. It has
 * everything that is needed to finish the move if the source dies.
 *
 * @param indices the indices of the alias in the source, by name
 */
public record PendingAlias(String alias, Map<String, Index> indices) {

    /**
     * @param definition the filter, the routing and the other properties of the alias on this index, as JSON
     * @param seqNos the highest sequence number of each shard when a poll first saw the alias there
     */
    public record Index(String uuid, String definition, List<Long> seqNos) {

        public Index {
            requireNonNull(uuid);
            requireNonNull(definition);
            seqNos = List.copyOf(seqNos);
        }

        /** Returns whether a copy with these positions has everything that the index had at that poll. */
        public boolean isCopied(Map<Integer, Position> positions) {
            for (int shard = 0; shard < seqNos.size(); shard++) {
                var position = positions.get(shard);
                if (position == null || position.stopped() != null || position.needsRewind()
                        || position.source().completeUpTo() < seqNos.get(shard)) {
                    return false;
                }
            }
            return true;
        }
    }

    public PendingAlias {
        requireNonNull(alias);
        indices = Map.copyOf(indices);
    }
}
