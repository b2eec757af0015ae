package io.evenkeel.elasticsearch.compare;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.decision.policy.IndexPattern;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.elasticsearch.compare.DirectComparison.Names;
import io.evenkeel.elasticsearch.definition.IndexGroup;
import io.evenkeel.elasticsearch.definition.IndexMatch;
import io.evenkeel.elasticsearch.index.IndexClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link DirectComparison} for each of many indices. A failure of one index does not stop the others.
 *
 * @param maxLag returns the maximum lag for the name or pattern that matched an index
 * @param keepVersions by that name or pattern without its exclusions, whether the versions must be equal. For the
 *     others, they must be if they are external
 */
public record DirectComparisons(Names names, Function<String, Duration> maxLag, Map<String, Boolean> keepVersions,
        Progress progress) {

    /**
     * How many indices are sampled before their differences are confirmed, so that they share one wait for writes in
     * flight.
     */
    private static final int AT_ONCE = 32;

    /**
     * The result of comparing one index between the clusters.
     *
     * @param error null unless the index could not be compared
     */
    public record Row(String index, @Nullable IndexResult result, @Nullable String error) {}

    public List<Row> compare(List<IndexMatch> matches, boolean isFull) throws InterruptedException {
        var rows = new ArrayList<Row>();
        for (var window : matches.stream().gather(Gatherers.windowFixed(AT_ONCE)).toList()) {
            var pending = new LinkedHashMap<String, DirectComparison.Pending>();
            for (var match : window) {
                pending.put(match.name(), begin(match, isFull));
                if (!isFull && matches.size() > 1) {
                    progress.report("sampling", rows.size() + (long) pending.size(), matches.size());
                }
            }
            for (var each : pending.entrySet()) {
                try {
                    rows.add(new Row(each.getKey(), each.getValue().finish(), null));
                } catch (ClusterException failed) {
                    rows.add(new Row(each.getKey(), null, failed.getMessage()));
                }
            }
        }
        return rows;
    }

    private DirectComparison.Pending begin(IndexMatch match, boolean isFull) {
        var primary = match.primary();
        var standby = match.standby();
        if (primary == null || standby == null) {
            return () -> DirectComparison.ofMissing(requireNonNull(primary == null ? standby : primary).index(),
                    standby == null, names);
        }
        try {
            if (primary.settings().path("uuid").equals(standby.settings().path("uuid"))) {
                throw ClusterException.Kind.REFUSED
                        .exception("both addresses lead to the same index. Name two different clusters");
            }
            var pair = IndexPair.read(target(primary, match), target(standby, match), IndexPair.UNKNOWN_ORIGIN);
            var isKept = keepVersions.get(IndexPattern.parse(match.asked()).inclusion());
            if (isKept == null ? pair.hasExternalVersions() : isKept) {
                pair = pair.comparingVersions();
            }
            var comparison = new DirectComparison(pair, names, maxLag.apply(match.asked()), progress);
            return isFull ? comparison::compareAll : comparison.sample();
        } catch (ClusterException failed) {
            return () -> {
                throw failed;
            };
        }
    }

    private static IndexClient target(IndexGroup group, IndexMatch match) {
        return new IndexClient(group.index().cluster(), group.index().name(), match.rollsOver());
    }
}
