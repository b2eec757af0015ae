package io.evenkeel.core.health;

import io.evenkeel.core.health.ClusterTally.Exclusion;
import io.evenkeel.core.health.event.Evidence;
import io.evenkeel.core.health.event.Vote;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeResult.ClusterProbed;
import io.evenkeel.core.probe.Proof;
import org.jspecify.annotations.Nullable;

/** Adds the results of cluster probes to the state of the cluster. */
final class ClusterResults {

    private ClusterResults() {}

    /** Adds a cluster probe result, unless it is a duplicate, is late, or comes from an unexpected vantage point. */
    static ClusterLevelHealth counted(ClusterHealth health, ClusterProbed result, HealthPolicy policy,
            EvaluationTime moment) {
        var cluster = health.clusterLevel();
        var source = result.source();
        if (!cluster.expects(source.vantage())) {
            return cluster;
        }
        var observed = moment.now().minus(result.timing().ageAtSend());
        var known = cluster.tallies().get(source.vantage());
        if (known != null && known.knows(source, observed)) {
            return cluster;
        }
        var limits = policy.cluster().searches();
        var view = health.interpret(known == null
                ? result.view()
                : known.interpretProgress(known.interpret(result.view()), observed, limits.stalledAfter()));
        var evidence = new Evidence(source, observed, result.purpose(), view.healthy(),
                summary(view, known == null ? null : known.newest().summary()));
        var before = known == null ? ClusterTally.none(evidence) : known;
        // If the vantage point was silent, start again, because its earlier probe results are too old to count.
        if (known != null && known.isSilent(moment, policy.staleAfter())) {
            before = known.restarted(evidence);
        }
        var exclusion = exclusion(result, view);
        if (result.purpose() == ProbeResult.Purpose.CONFIRMATION) {
            return cluster.with(source.vantage(),
                    before.confirmed(exclusion == null && view.canary() == Proof.GONE, evidence));
        }
        boolean replaced = result.view().canary() == Proof.REPLACED;
        if (exclusion != null) {
            return cluster.with(source.vantage(), before.excluded(exclusion, replaced, evidence));
        }
        var window = new ClientSearches(health, limits, moment.now()).add(before, view);
        return cluster.with(source.vantage(), before.plus(view, replaced, window, evidence));
    }

    private static @Nullable Exclusion exclusion(ClusterProbed result, ClusterView view) {
        String ownProblem = view.healthy() ? null : Reliability.findProblem(result.source(), result.timing());
        if (ownProblem != null) {
            return new Exclusion(Vote.State.UNRELIABLE, ownProblem);
        }
        return view.canary().isInconclusive() ? new Exclusion(Vote.State.CANNOT_JUDGE, view.detail()) : null;
    }

    /**
     * Reuses the previous summary if it is equal. This saves memory, since one is kept per vantage point and cluster.
     */
    private static String summary(ClusterView view, @Nullable String last) {
        String next = view.summary();
        return last != null && next.equals(last) ? last : next;
    }
}
