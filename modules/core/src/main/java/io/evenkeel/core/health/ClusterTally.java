package io.evenkeel.core.health;

import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.Evidence;
import io.evenkeel.core.health.event.Vote;
import io.evenkeel.core.health.policy.ClusterPolicy;
import io.evenkeel.core.health.policy.HealthDefaults;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.probe.AuthProblem;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.ProbeSource;
import io.evenkeel.core.probe.Proof;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The accumulated results of one vantage point for one cluster.
 *
 * @param counts the streaks of consecutive results
 * @param streakSince when the current {@code healthy} or {@code unhealthy} streak began
 * @param failingSince when the current {@code failing} or {@code gone} streak began, or null if there is none
 * @param stuckSince since when no node has completed a search according to the results, or null if one may have
 * @param answered whether this cluster has ever responded to the vantage point. Until it has, the vantage point has no
 *     vote
 * @param provenEndpoint the last endpoint URL through which a search succeeded, or null if there is none
 * @param authProblem the authentication problem in the newest scheduled result that counts
 * @param replaced whether an unknown cluster responded to the newest scheduled probe
 * @param exclusion why the newest result does not count, or null if it does
 * @param newest the newest result
 */
public record ClusterTally(ClusterCounts counts, Instant streakSince, @Nullable Instant failingSince,
        @Nullable Instant stuckSince, boolean answered, @Nullable String provenEndpoint, AuthProblem authProblem,
        boolean replaced, SearchWindow searches, @Nullable Exclusion exclusion, Evidence newest) {

    /**
     * Why the newest probe result of a vantage point does not count.
     *
     * @param vote the vote that the vantage point casts instead
     */
    public record Exclusion(Vote.State vote, String reason) {}

    /** Returns the tally before the first result that counts. */
    static ClusterTally none(Evidence evidence) {
        return new ClusterTally(ClusterCounts.NONE, evidence.observedAt(), null, null, false, null, AuthProblem.NONE,
                false, SearchWindow.EMPTY, null, evidence);
    }

    /**
     * Discards the probe results, but remembers that the cluster and its load balancer endpoint have responded before.
     */
    ClusterTally restarted(Evidence evidence) {
        return new ClusterTally(ClusterCounts.NONE, evidence.observedAt(), null, null, answered, provenEndpoint,
                AuthProblem.NONE, false, SearchWindow.EMPTY, null, evidence);
    }

    /**
     * Evaluates the probe through the cluster's load balancer endpoint, but only if that endpoint has worked from this
     * vantage point before. Otherwise it may be misspelled or firewalled, so the result of the nodes is used.
     */
    ClusterView interpret(ClusterView view) {
        var endpoint = view.endpoint();
        return endpoint != null && endpoint.url().equals(provenEndpointAfter(view)) ? view.throughEndpoint() : view;
    }

    /**
     * Distinguishes overload from a stall when test searches time out or are rejected. A stalled disk also fills the
     * search queues, so rejections count as overload only for {@code stalledAfter}.
     */
    ClusterView interpretProgress(ClusterView view, Instant observed, Duration stalledAfter) {
        boolean rejected = view.canary() == Proof.OVERLOADED;
        if (!rejected && !view.canary().isOutage()) {
            return view;
        }
        boolean wasOverloaded = counts.failing() > 0 && counts.unusable() == 0;
        boolean hasStalled = stuckSince != null && !observed.isBefore(stuckSince.plus(stalledAfter));
        var stuck = view.withCanary(hasStalled ? Proof.FAILED : Proof.OVERLOADED);
        return switch (view.progress()) {
            case UNKNOWN, WAITING -> view;
            case COMPLETING -> view.withCanary(Proof.OVERLOADED);
            case REJECTING -> stuck;
            case STALLED -> rejected || wasOverloaded ? stuck : view;
        };
    }

    @Nullable
    String provenEndpointAfter(ClusterView view) {
        var endpoint = view.endpoint();
        return endpoint != null && endpoint.canary() == Proof.SERVED ? endpoint.url() : provenEndpoint;
    }

    /**
     * Returns whether a probe result must be ignored: it is a duplicate, or it comes from another agent process and is
     * older than the newest result.
     */
    boolean knows(ProbeSource source, Instant observed) {
        return source.bootId().equals(newest.source().bootId())
                ? source.counter() <= newest.source().counter()
                : observed.isBefore(newest.observedAt());
    }

    boolean isSilent(EvaluationTime moment, Duration staleAfter) {
        return moment.isSilent(newest.observedAt(), staleAfter);
    }

    ClusterTally plus(ClusterView view, boolean isReplaced, SearchWindow window, Evidence evidence) {
        boolean same = view.healthy() == counts.healthy() > 0;
        var next = counts.plus(view);
        boolean known = answered || view.isOwnAnswer();
        return new ClusterTally(next, same ? streakSince : evidence.observedAt(), failingSince(next, evidence),
                stuckSince(next.unusable() > 0 || view.progress().isStuck(), evidence), known,
                provenEndpointAfter(view), view.authProblem(), isReplaced, window,
                known ? null : new Exclusion(Vote.State.UNRELIABLE, "has never had a response from this cluster"),
                evidence);
    }

    /** Adds a confirmation probe. See {@link ClusterCounts#plusConfirmation}. */
    ClusterTally confirmed(boolean refused, Evidence evidence) {
        var next = counts.plusConfirmation(refused);
        boolean stuck = refused || (stuckSince != null && next.failing() > 0);
        return new ClusterTally(next, streakSince, failingSince(next, evidence), stuckSince(stuck, evidence), answered,
                provenEndpoint, authProblem, replaced, searches, exclusion, evidence);
    }

    private @Nullable Instant stuckSince(boolean stuck, Evidence evidence) {
        return stuck ? Objects.requireNonNullElse(stuckSince, evidence.observedAt()) : null;
    }

    private @Nullable Instant failingSince(ClusterCounts next, Evidence evidence) {
        if (next.failing() == 0 && next.gone() == 0) {
            return null;
        }
        return Objects.requireNonNullElse(failingSince, evidence.observedAt());
    }

    /**
     * Returns whether the failed probes span at least this time. Their number is not enough, because probe results that
     * Kafka has delayed arrive together.
     */
    boolean hasFailedFor(Duration time) {
        return failingSince != null && !newest.observedAt().isBefore(failingSince.plus(time));
    }

    /** Returns the time of the first probe result that leads to this cluster state, or null if there is none. */
    @Nullable
    Instant since(ClusterState state) {
        return switch (state) {
            case FAILED -> stuckSince;
            case OVERLOADED -> failingSince;
            case HEALTHY, DEGRADED, QUORUM_LOST, UNKNOWN, RETIRED -> counts.unhealthy() > 0 ? streakSince : null;
        };
    }

    /** Records a probe result that does not count, because the problem may be local to the agent. */
    ClusterTally excluded(Exclusion why, boolean isReplaced, Evidence evidence) {
        return new ClusterTally(counts, streakSince, failingSince, stuckSince, answered, provenEndpoint, authProblem,
                isReplaced, searches, why, evidence);
    }

    Vote vote(Vantage vantage, HealthPolicy policy, EvaluationTime moment) {
        return new Vote(vantage.name(), vantage.zone(), voteState(policy, moment),
                Math.max(counts.healthy(), counts.unhealthy()));
    }

    private Vote.State voteState(HealthPolicy policy, EvaluationTime moment) {
        if (isSilent(moment, policy.staleAfter())) {
            return Vote.State.SILENT;
        }
        if (exclusion != null) {
            return exclusion.vote();
        }
        if (counts.gone() >= HealthDefaults.CONFIRMATIONS) {
            return Vote.State.CONFIRMED_DOWN;
        }
        if (counts.healthy() > 0) {
            return counts.healthy() >= policy.cluster().successThreshold() ? Vote.State.UP : Vote.State.RECOVERING;
        }
        return counts.unhealthy() >= policy.cluster().failureThreshold() ? Vote.State.DOWN : Vote.State.FAILING;
    }

    /**
     * Returns whether the new tally {@code other} can skip the write to the state store. Streaks above their thresholds
     * may be lost in a crash.
     */
    boolean survivesAs(ClusterTally other, ClusterPolicy policy) {
        // Store streaks up to successThreshold + 1, because ClusterRules.isContested tests for that length.
        int most = Math.max(policy.failureThreshold(), policy.successThreshold() + 1);
        return counts.upTo(most).equals(other.counts.upTo(most)) && streakSince.equals(other.streakSince)
                && Objects.equals(failingSince, other.failingSince) && Objects.equals(stuckSince, other.stuckSince)
                && replaced == other.replaced && searches.survivesAs(other.searches) && answered == other.answered
                && Objects.equals(provenEndpoint, other.provenEndpoint) && authProblem == other.authProblem
                && (exclusion == null
                        ? other.exclusion == null
                        : other.exclusion != null && exclusion.vote() == other.exclusion.vote());
    }
}
