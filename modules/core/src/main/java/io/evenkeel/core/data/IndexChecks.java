package io.evenkeel.core.data;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.facts.IndexCheck;
import io.evenkeel.core.state.Table;
import io.evenkeel.core.state.Tables;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The results of the agents' test searches in the indices of each service. The median of the vantage points decides.
 */
public final class IndexChecks {

    /**
     * A vantage point's index check is ignored once another vantage point has checked the same cluster this much later.
     */
    private static final Duration OUTDATED_AFTER = Duration.ofMinutes(2);
    private static final int CHECKS_KEPT = 4;

    /**
     * The recent checks of one cluster by one vantage point.
     *
     * @param failed one bit for each recent check, with the newest in the lowest bit. A set bit is a failure
     * @param failure the error of the last failed search; null if no bit is set
     */
    public record Known(Instant at, int failed, @Nullable String failure, @Nullable String writeBlock) {

        Known after(IndexCheck check, Instant time) {
            boolean hasFailed = check.unsearchable() != null;
            int next = ((failed << 1) | (hasFailed ? 1 : 0)) & ((1 << CHECKS_KEPT) - 1);
            String lastFailure = hasFailed ? check.unsearchable() : failure;
            // After a failed search, keep the known write block: the agent may have stopped before it reached the
            // blocked index.
            String block = hasFailed && check.writeBlock() == null ? writeBlock : check.writeBlock();
            return new Known(time, next, next == 0 ? null : lastFailure, block);
        }

        boolean hasJustFailed() {
            return (failed & 1) != 0;
        }

        /**
         * Returns whether at least two of the recent checks have failed, and the last two have not both succeeded. A
         * single failure is not enough, because it may come from a relocating shard.
         */
        boolean keepsFailing() {
            return Integer.bitCount(failed) > 1 && (failed & 0b11) != 0;
        }
    }

    /** The recent checks, by {@code service@cluster/vantage}. The rows are kept while the cluster does not respond. */
    private final Table<Known> checks;

    IndexChecks(Tables tables) {
        checks = tables.table("index-check", Known.class);
    }

    void add(ServiceId service, String vantage, IndexCheck check, Instant at) {
        String key = service + "@" + check.cluster() + "/" + vantage;
        var known = checks.get(key);
        if (known == null || !at.isBefore(known.at())) {
            checks.put(key, Objects.requireNonNullElse(known, new Known(at, 0, null, null)).after(check, at));
        }
    }

    /** Describes why searches of the service's indices keep failing in this cluster. Empty if they do not. */
    public Optional<String> describeOutage(Service service, ClusterId cluster) {
        return median(service, cluster, known -> known.keepsFailing() ? known.failure() : null);
    }

    /** Like {@link #describeOutage}, but also describes a failure of only the last search. */
    public Optional<String> describeFailure(Service service, ClusterId cluster) {
        return median(service, cluster,
                known -> known.keepsFailing() || known.hasJustFailed() ? known.failure() : null);
    }

    Optional<String> describeWriteBlock(Service service, ClusterId cluster) {
        return median(service, cluster, Known::writeBlock);
    }

    /** Describes a block of the passive cluster, unless it may be the one that Evenkeel knows as its own. */
    public Optional<String> describeUnexpectedBlock(Service service, ClusterId passive, boolean hasOwnBlock) {
        return describeWriteBlock(service, passive).filter(block -> !hasOwnBlock || IndexCheck.isForeign(block));
    }

    /** Returns whether the agents have recently checked all indices of the service, and have seen no write block. */
    public boolean showsNoWriteBlock(Service service, ClusterId cluster, Instant now) {
        return describeWriteBlock(service, cluster).isEmpty() && rows(service, cluster).stream()
                .anyMatch(known -> !known.hasJustFailed() && !known.at().plus(OUTDATED_AFTER).isBefore(now));
    }

    private Collection<Known> rows(Service service, ClusterId cluster) {
        // '0' is the character after '/', so this range selects all keys with the prefix.
        return checks.rows().subMap(service.id() + "@" + cluster + "/", service.id() + "@" + cluster + "0").values();
    }

    private Optional<String> median(Service service, ClusterId cluster, Function<Known, @Nullable String> finding) {
        var all = rows(service, cluster);
        var current = all.stream()
                .filter(known -> all.stream().noneMatch(other -> known.at().plus(OUTDATED_AFTER).isBefore(other.at())))
                .toList();
        var found = current.stream().map(finding).filter(Objects::nonNull).toList();
        if (!service.checksData() || 2 * found.size() < current.size()) {
            return Optional.empty();
        }
        return found.stream().findFirst();
    }
}
