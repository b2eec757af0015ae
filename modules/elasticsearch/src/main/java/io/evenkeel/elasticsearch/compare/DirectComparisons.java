package io.evenkeel.elasticsearch.compare;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.decision.policy.IndexPattern;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Concurrently;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.elasticsearch.compare.DirectComparison.Names;
import io.evenkeel.elasticsearch.definition.IndexGroup;
import io.evenkeel.elasticsearch.definition.IndexMatch;
import io.evenkeel.elasticsearch.index.IndexClient;
import java.time.Duration;
import java.util.ArrayList;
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
    /** A full pass of an index with more documents runs alone, and shows its own progress. */
    private static final int SMALL_INDEX = 10_000;

    /**
     * The result of comparing one index between the clusters.
     *
     * @param error null unless the index could not be compared
     */
    public record Row(String index, @Nullable IndexResult result, @Nullable String error) {}

    public List<Row> compare(List<IndexMatch> matches, boolean isFull) throws ClusterException, InterruptedException {
        var rows = new ArrayList<Row>();
        for (var window : matches.stream().gather(Gatherers.windowFixed(AT_ONCE)).toList()) {
            var pending = Concurrently.map(window,
                    isFull ? Concurrently.READS / ParallelScroll.READERS_PER_SIDE : Concurrently.READS,
                    match -> begin(match, isFull, matches.size() == 1));
            for (int i = 0; i < window.size(); i++) {
                try {
                    rows.add(new Row(window.get(i).name(), pending.get(i).finish(), null));
                } catch (ClusterException failed) {
                    rows.add(new Row(window.get(i).name(), null, failed.getMessage()));
                }
            }
            if (matches.size() > 1) {
                progress.report(isFull ? "comparing the indices" : "sampling", rows.size(), matches.size());
            }
        }
        return rows;
    }

    /** Runs beside the same step of other indices. The second steps run one after the other. */
    private DirectComparison.Pending begin(IndexMatch match, boolean isFull, boolean isAlone)
            throws InterruptedException {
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
            var lag = maxLag.apply(match.asked());
            if (isFull && !isAlone && pair.count().larger() <= SMALL_INDEX) {
                var result = new DirectComparison(pair, names, lag, Progress.NONE).compareAll();
                return () -> result;
            }
            var comparison = new DirectComparison(pair, names, lag, progress);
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
