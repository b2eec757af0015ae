package io.evenkeel.replication.rules;

import io.evenkeel.core.time.Durations;
import java.time.Duration;
import java.util.Optional;

/**
 * The refresh interval of the indices that name none. In OpenSearch, that is a setting of the cluster.
 *
 * @param minimum the shortest interval that the cluster accepts for an index
 */
public record RefreshDefaults(String interval, String minimum) {

    public static final RefreshDefaults BUILT_IN = new RefreshDefaults("1s", "0ms");

    /**
     * Returns the interval that a copy must name to show writes as early as an index of this cluster. Returns empty if
     * the target has the same default, or would reject the interval.
     */
    public Optional<String> findForCopyIn(RefreshDefaults target) {
        var own = Durations.parse(interval);
        var shortest = Durations.parse(target.minimum).orElse(Duration.ZERO);
        if (own.equals(Durations.parse(target.interval)) || own.orElse(Duration.ZERO).compareTo(shortest) < 0) {
            return Optional.empty();
        }
        return Optional.of(interval);
    }
}
