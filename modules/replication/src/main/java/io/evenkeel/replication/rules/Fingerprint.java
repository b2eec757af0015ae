package io.evenkeel.replication.rules;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.core.facts.ReplicatedData.Cause;
import io.evenkeel.core.facts.ReplicatedData.Flaw;
import io.evenkeel.elasticsearch.index.ShardStats;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What the statistics of an index show about its contents. After a planned switch, the positions that prove the old
 * cluster complete are stored in the new one. If the new cluster dies, only a fingerprint reveals a later loss.
 *
 * @param histories a digest of the UUID of the index and the {@code history_uuid} of each shard; null if a shard has no
 *     active primary
 * @param writes the number of sequence numbers that all shards have used
 */
public record Fingerprint(@Nullable String histories, boolean isOpen, long writes, long documents) {

    /** @param shards the active primary shards, by number */
    public static Fingerprint of(IndexMetadata index, Map<Integer, ShardStats> shards) {
        String histories = index.uuid() + new TreeMap<>(shards).values().stream().map(ShardStats::history).toList();
        return new Fingerprint(
                shards.size() < index.shards() ? null : UUID.nameUUIDFromBytes(histories.getBytes(UTF_8)).toString(),
                index.isOpen(), ShardStats.countWrites(shards.values()),
                shards.values().stream().mapToLong(ShardStats::documents).sum());
    }

    /**
     * Returns what the index has lost since this fingerprint was taken.
     *
     * @param now null if the index no longer exists
     */
    public Optional<Flaw> findLoss(String name, @Nullable Fingerprint now) {
        if (now == null) {
            return Optional.of(new Flaw(Cause.DELETED, name));
        }
        if (now.histories == null || histories == null) {
            return Optional.of(new Flaw(Cause.UNKNOWN, name));
        }
        if (!now.histories.equals(histories) || now.writes < writes) {
            return Optional.of(new Flaw(Cause.HISTORY_CHANGED, name));
        }
        if (isOpen && !now.isOpen) {
            return Optional.of(new Flaw(Cause.CLOSED, name));
        }
        if (now.writes > writes && now.documents < documents) {
            return Optional.of(new Flaw(Cause.FOREIGN_WRITES, name, documents - now.documents, documents));
        }
        return Optional.empty();
    }
}
