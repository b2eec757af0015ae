package io.evenkeel.core.data;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.state.Table;
import io.evenkeel.core.state.Tables;
import io.evenkeel.core.time.Gaps;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The most recent periods in which each cluster was FAILED, QUORUM_LOST or OVERLOADED. */
public final class Outages {

    private static final int KEPT = 60;

    /**
     * A period in one state. It begins at the first failed probe, because the HEALTH application needs some time to
     * confirm a failure.
     *
     * @param to null while it lasts
     */
    public record Outage(ClusterState state, Instant from, @Nullable Instant to) {}

    /**
     * The outages of one cluster, oldest first.
     *
     * @param at the time of the newest transition
     * @param changedAt the time of the newest transition into or out of FAILED or QUORUM_LOST; null if there was none
     */
    public record Known(Instant at, List<Outage> outages, @Nullable Instant changedAt) {}

    /** By cluster id. */
    private final Table<Known> clusters;

    Outages(Tables tables) {
        clusters = tables.table("outages", Known.class);
    }

    void note(ClusterTransition transition) {
        var known = clusters.get(transition.cluster().value());
        if (known != null && transition.at().isBefore(known.at())) {
            return;
        }
        var outages = new ArrayList<>(list(transition.cluster()));
        var current = current(transition.cluster());
        if (current != null && current.state() != transition.to()) {
            outages.set(outages.size() - 1, new Outage(current.state(), current.from(), transition.at()));
        }
        boolean isOutage = transition.to().isLost() || transition.to() == ClusterState.OVERLOADED;
        if (isOutage && (current == null || current.state() != transition.to())) {
            outages.add(new Outage(transition.to(), transition.firstFailureAt(), null));
        }
        clusters.put(transition.cluster().value(),
                new Known(transition.at(),
                        List.copyOf(outages.subList(Math.max(0, outages.size() - KEPT), outages.size())),
                        transition.from().isLost() || transition.to().isLost()
                                ? transition.at()
                                : changedAt(transition.cluster())));
    }

    /** Returns when the cluster was last lost or found again. It may have come back with different data. */
    @Nullable
    Instant changedAt(ClusterId cluster) {
        var known = clusters.get(cluster.value());
        return known == null ? null : known.changedAt();
    }

    /** Returns since when the cluster has been in this state, or null if it is in another one. */
    public @Nullable Instant since(ClusterId cluster, ClusterState state) {
        var current = current(cluster);
        return current != null && current.state() == state ? current.from() : null;
    }

    /** Returns since when the cluster has been FAILED or OVERLOADED, or null if it is neither. */
    @Nullable
    Instant unusableSince(ClusterId cluster) {
        var current = current(cluster);
        return current == null || current.state() == ClusterState.QUORUM_LOST ? null : current.from();
    }

    Gaps periods(ClusterId cluster, ClusterState state, Instant now) {
        return toGaps(list(cluster).stream().filter(outage -> outage.state() == state), now);
    }

    /** Returns the periods of all outages of the cluster, whatever their state. */
    Gaps periods(ClusterId cluster, Instant now) {
        return toGaps(list(cluster).stream(), now);
    }

    private static Gaps toGaps(Stream<Outage> outages, Instant now) {
        return new Gaps(outages.map(outage -> new Gaps.Gap(outage.from(), Objects.requireNonNullElse(outage.to(), now)))
                .toList());
    }

    /** Returns how often the cluster has recovered from FAILED after this time. */
    public long countRecoveries(ClusterId cluster, Instant after) {
        return list(cluster).stream()
                .filter(outage -> outage.state() == ClusterState.FAILED && outage.to() != null
                        && outage.to().isAfter(after))
                .count();
    }

    private @Nullable Outage current(ClusterId cluster) {
        var outages = list(cluster);
        return outages.isEmpty() || outages.getLast().to() != null ? null : outages.getLast();
    }

    private List<Outage> list(ClusterId cluster) {
        var known = clusters.get(cluster.value());
        return known == null ? List.of() : known.outages();
    }
}
