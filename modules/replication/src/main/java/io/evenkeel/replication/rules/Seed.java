package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored state of a copy that is being seeded: restored from a snapshot that replication takes for that purpose.
 * Each step follows from this record, so any process can continue. Immutable.
 *
 * <p>
 * A restored shard has sequence numbers without their operations, because a snapshot can contain a write and lack an
 * earlier one that was still in flight. Only the checkpoint from before the snapshot is known to be complete. That is
 * why replication never adopts another snapshot.
 *
 * @param sourceCluster the UUID of the cluster that takes the snapshots
 * @param sourceUuid the UUID of the source index
 * @param attempts one random id for each snapshot. The last one is current. Earlier snapshots are kept until the seed
 *     ends, so that the next one uploads only the difference
 * @param noted the source shards before the current snapshot, by number; null until they are noted
 * @param end the highest sequence number of each source shard after the snapshot. Null until it is confirmed that no
 *     replica promotion can roll back what the snapshot contains
 * @param copyUuid the UUID of the restored index; null until its positions are stored. It is never deleted afterward
 * @param discarded why the last attempt was discarded; null during the first one
 */
public record Seed(String sourceCluster, String sourceUuid, String repository, List<UUID> attempts,
        @Nullable List<Shard> noted, @Nullable List<Long> end, @Nullable String copyUuid, @Nullable String discarded) {

    public Seed {
        requireNonNull(sourceCluster);
        requireNonNull(sourceUuid);
        requireNonNull(repository);
        if (attempts.isEmpty()) {
            throw new IllegalArgumentException("a seed needs an attempt");
        }
    }

    /** @param checkpoint the global checkpoint, up to which the snapshot has every write and delete */
    public record Shard(String history, long term, long checkpoint) {

        public Shard {
            requireNonNull(history);
        }
    }

    public static Seed begin(FollowedIndex link, String repository, UUID attempt) {
        return new Seed(link.sourceCluster(), link.sourceUuid(), repository, List.of(attempt), null, null, null, null);
    }

    /** Returns the name of a snapshot. Only its id is stored, so that no forged state can name a user's snapshot. */
    public static String snapshotOf(UUID attempt) {
        return "evenkeel-seed-" + attempt;
    }

    /** Returns the name of the current snapshot. */
    public String snapshot() {
        return snapshotOf(attempts.getLast());
    }

    /** Returns whether one of the attempts has a snapshot with this name. */
    public boolean has(@Nullable String snapshot) {
        return attempts.stream().anyMatch(attempt -> snapshotOf(attempt).equals(snapshot));
    }

    /** Returns the attempts whose snapshot may exist. */
    public List<UUID> taken() {
        return noted == null ? attempts.subList(0, attempts.size() - 1) : attempts;
    }

    /** @param shards null if the current snapshot is known not to exist */
    public Seed withNoted(@Nullable List<Shard> shards) {
        return new Seed(sourceCluster, sourceUuid, repository, attempts, shards, null, null, discarded);
    }

    public Seed confirmed(List<Long> highest) {
        return new Seed(sourceCluster, sourceUuid, repository, attempts, noted, highest, null, discarded);
    }

    public Seed withCopy(IndexMetadata copy) {
        return new Seed(sourceCluster, sourceUuid, repository, attempts, noted, end, copy.uuid(), discarded);
    }

    /** Discards the current attempt, and begins another one. */
    public Seed retry(String reason, UUID attempt) {
        return new Seed(sourceCluster, sourceUuid, repository,
                Stream.concat(attempts.stream(), Stream.of(attempt)).toList(), null, null, null, reason);
    }
}
