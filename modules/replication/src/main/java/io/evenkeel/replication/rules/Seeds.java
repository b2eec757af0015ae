package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * All {@link Seed}s of a target, and the snapshots that are left to delete. It is a single document beside the
 * {@link Registry}, because an older version would drop it from the registry. Immutable.
 *
 * @param running by index name
 */
public record Seeds(Map<String, Seed> running, List<Leftover> leftovers) {

    public static final Seeds NONE = new Seeds(Map.of(), List.of());

    public Seeds {
        requireNonNull(running);
        requireNonNull(leftovers);
    }

    /**
     * A snapshot of a seed that has ended.
     *
     * @param cluster the UUID of the cluster that has taken it, and must delete it
     */
    public record Leftover(String cluster, String repository, UUID attempt, String index) {

        public Leftover {
            requireNonNull(cluster);
            requireNonNull(repository);
            requireNonNull(attempt);
            requireNonNull(index);
        }

        public String snapshot() {
            return Seed.snapshotOf(attempt);
        }

        public String describe() {
            return "the snapshot " + snapshot() + " of " + index + " is no longer needed, but is still in repository "
                    + repository;
        }
    }

    /** Replaces the seed of an index, unless it is no longer {@code expected}. Null means no seed. */
    public Seeds replace(String index, @Nullable Seed expected, Seed next) {
        if (!Objects.equals(running.get(index), expected)) {
            return this;
        }
        var changed = new TreeMap<>(running);
        changed.put(index, next);
        return new Seeds(changed, leftovers);
    }

    /** Removes a seed and lists its snapshots for deletion, unless it is no longer {@code expected}. */
    public Seeds end(String index, Seed expected) {
        if (!expected.equals(running.get(index))) {
            return this;
        }
        var changed = new TreeMap<>(running);
        changed.remove(index);
        var all = new ArrayList<>(leftovers);
        for (var attempt : expected.taken()) {
            all.add(new Leftover(expected.sourceCluster(), expected.repository(), attempt, index));
        }
        return new Seeds(changed, List.copyOf(all));
    }

    public Seeds forget(Leftover deleted) {
        return new Seeds(running, leftovers.stream().filter(each -> !each.equals(deleted)).toList());
    }
}
