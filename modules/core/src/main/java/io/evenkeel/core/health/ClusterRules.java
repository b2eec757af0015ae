package io.evenkeel.core.health;

import io.evenkeel.core.health.event.Ballot;
import io.evenkeel.core.health.event.ClusterCause;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterStatus;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.Evidence;
import io.evenkeel.core.health.event.SearchQuality;
import io.evenkeel.core.health.event.SearchQuality.Finding;
import io.evenkeel.core.health.event.VantageState;
import io.evenkeel.core.health.event.Versions;
import io.evenkeel.core.health.event.Vote;
import io.evenkeel.core.health.policy.HealthDefaults;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.health.policy.Quorum;
import io.evenkeel.core.probe.AuthProblem;
import io.evenkeel.core.probe.Proof;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Derives the state of a cluster as a whole from the votes of its vantage points. Each condition needs a majority, and
 * the first matching row wins. {@link Proof} defines what a single result proves. An instance evaluates one point in
 * time.
 *
 * <pre>
 * RETIRED      no vantage point is expected to probe the cluster any more
 * UNKNOWN      a rule threw an exception within TRUSTED_AFTER
 * UNKNOWN      fewer than a majority report and can evaluate the cluster
 * FAILED       there are at least two vantage points, and all nodes refused or reset the connections of a majority
 *              three times within seconds
 * FAILED       failureThreshold times in a row, clients got errors or no response; or the test search failed that
 *              often, and all data nodes are DOWN
 * OVERLOADED   as above, but some of these searches were rejected, or timed out while nodes completed other searches
 *              or while a slow search could still complete
 * UNKNOWN      it was FAILED or OVERLOADED, no majority confirms that now, and one vantage point found it usable more
 *              than successThreshold times in a row; likewise for QUORUM_LOST and an elected master
 * no change    it was FAILED or OVERLOADED and has not been usable successThreshold times in a row; or it was
 *              QUORUM_LOST and no master has been seen that often
 * QUORUM_LOST  no elected master, failureThreshold times in a row
 * DEGRADED     usable but unhealthy (status red, test search rejected), failureThreshold times in a row
 * DEGRADED     {@link SearchRules} has a finding
 * HEALTHY      healthy successThreshold times in a row; after FAILED, OVERLOADED or QUORUM_LOST, also healthy for
 *              minimumHealthy
 * DEGRADED     it was FAILED, OVERLOADED or QUORUM_LOST until now, and is usable but not yet healthy for long enough
 * no change    otherwise
 * </pre>
 */
final class ClusterRules {

    /**
     * The minimum time between two publications of a cluster's search error rate and latency, which change with each
     * probe.
     */
    private static final Duration MEASURED_EVERY = Duration.ofSeconds(10);

    /**
     * A streak of failed probes must span this time before it starts an outage, so that results which arrive together
     * do not. Confirmation probes are a second apart, so three of them span more than this.
     */
    private static final Duration FAILING_FOR = Duration.ofMillis(1_500);

    private final ClusterHealth health;
    private final ClusterLevelHealth cluster;
    private final HealthPolicy policy;
    private final EvaluationTime moment;
    private final Ballot ballot;
    private final int failureThreshold;
    private final int successThreshold;
    private final SearchRules searchRules;
    private final @Nullable SearchQuality searches;

    ClusterRules(ClusterHealth health, HealthPolicy policy, EvaluationTime moment) {
        this.health = health;
        this.cluster = health.clusterLevel();
        this.policy = policy;
        this.moment = moment;
        this.failureThreshold = policy.cluster().failureThreshold();
        this.successThreshold = policy.cluster().successThreshold();
        this.ballot = ballot();
        var windows = new HashMap<String, SearchWindow>();
        for (String vantage : cluster.tallies().keySet()) {
            var tally = counted(vantage);
            if (tally != null) {
                windows.put(vantage, tally.searches());
            }
        }
        this.searchRules = new SearchRules(windows, ballot, policy.cluster().searches(),
                cluster.status().map(ClusterStatus::searches).orElse(null));
        this.searches = searchRules.measure();
    }

    /** A state and the reason for it. */
    private record Verdict(ClusterState state, ClusterCause cause, String reason) {
        Verdict(ClusterState state, String reason) {
            this(state, ClusterCause.NONE, reason);
        }
    }

    /**
     * Returns a transition if the current votes change the cluster's state, its cause, the vantage points that see its
     * outage, or its search quality.
     */
    Optional<ClusterTransition> judged() {
        if (cluster.vantages().isEmpty()) {
            return Optional.empty();
        }
        var verdict = verdict();
        if (verdict.state() == cluster.state() && verdict.cause() == cluster.cause() && !hasOtherVoters()
                && !hasOtherFinding()) {
            return Optional.empty();
        }
        return Optional.of(transition(verdict));
    }

    /**
     * Returns the current status with the new search error rate and latency, if they have changed and are due to be
     * published.
     */
    Optional<ClusterLevelHealth.Published> measured() {
        var next = searchesIn(cluster.state());
        var last = cluster.published();
        if (last == null || !searchRules.isNews(next) || moment.now().isBefore(last.at().plus(MEASURED_EVERY))) {
            return Optional.empty();
        }
        return Optional.of(new ClusterLevelHealth.Published(last.status().with(next), moment.now()));
    }

    private @Nullable SearchQuality searchesIn(ClusterState state) {
        return switch (state) {
            case HEALTHY, DEGRADED, QUORUM_LOST -> searches;
            case FAILED, OVERLOADED -> SearchQuality.OUTAGE;
            case UNKNOWN, RETIRED -> null;
        };
    }

    /**
     * Returns whether the search quality of a DEGRADED cluster has changed. Such a change needs a transition, because
     * the DECISION and ALERT applications consume only transitions and need its numbers.
     */
    private boolean hasOtherFinding() {
        var finding = Finding.of(searches);
        return cluster.state() == ClusterState.DEGRADED
                && (finding != Finding.of(searchRules.before()) || (finding != Finding.NONE && measured().isPresent()));
    }

    /**
     * Returns whether different vantage points now see the outage, so that the gates {@code votes} and {@code witness}
     * need a new transition to decide correctly.
     */
    private boolean hasOtherVoters() {
        return cluster.state().failsSearches() && (ballot.replacesOneOf(cluster.downVoters())
                || replacesAnUnreliableVoter() || ballot.differsInRegionsFrom(cluster.downVoters()));
    }

    /**
     * Returns whether the reliable vantage points are a majority for DOWN now, while the reliable voters of the last
     * transition are not. An unreliable result for any node or cluster makes a vantage point UNRELIABLE. Its vote still
     * counts here, but the gates exclude it.
     */
    private boolean replacesAnUnreliableVoter() {
        return ballot.decides(vote -> Ballot.DOWN.contains(vote.state()) && isReliable(vote))
                && !ballot.decides(vote -> cluster.downVoters().contains(vote.vantage()) && isReliable(vote));
    }

    private boolean isReliable(Vote vote) {
        var vantage = health.vantageTable().get(vote.vantage());
        return vantage != null && vantage.state() != VantageState.UNRELIABLE;
    }

    /** Returns a transition even if the state is unchanged. */
    ClusterTransition repeated() {
        return transition(verdict());
    }

    /** Returns the transition to RETIRED. Call this when no vantage point is expected to probe the cluster any more. */
    ClusterTransition retired() {
        return transition(new Verdict(ClusterState.RETIRED, "it is not probed any more"));
    }

    private ClusterTransition transition(Verdict verdict) {
        var now = moment.now();
        var quality = searchesIn(verdict.state());
        var votes = Finding.of(quality) == Finding.FAILING
                ? ballot.votes().stream().map(searchRules::voteOnFailures).toList()
                : ballot.votes();
        return new ClusterTransition(cluster.cluster(), cluster.state(), verdict.state(), verdict.cause(), now,
                Versions.next(cluster.version(), now), cluster.version(), firstFailure(verdict.state()),
                verdict.reason(), health.voters(), votes, evidence(), policy.revision(), null, quality);
    }

    private Ballot ballot() {
        var votes = new ArrayList<Vote>();
        for (var vantage : cluster.vantages()) {
            var tally = tally(vantage.name());
            votes.add(tally == null
                    ? new Vote(vantage.name(), vantage.zone(), Vote.State.SILENT, 0)
                    : tally.vote(vantage, policy, moment));
        }
        return Ballot.of(votes, policy.quorum(), Vote::isCounted);
    }

    private Verdict verdict() {
        if (cluster.isDistrusted(moment.now())) {
            return new Verdict(ClusterState.UNKNOWN,
                    "Evenkeel had an internal error less than " + ClusterHealth.TRUSTED_AFTER.toSeconds() + " s ago");
        }
        if (!ballot.liveMajority()) {
            return unjudged();
        }
        boolean dataNodesDead = health.dataNodesDeadSince() != null;
        if (isConfirmedDead()
                || agreedOverTime(ClusterState.FAILED, counts -> counts.failed(dataNodesDead), failureThreshold)) {
            return new Verdict(ClusterState.FAILED, isReplaced() ? ClusterCause.REPLACED : ClusterCause.NONE,
                    unusable() + newestSummary());
        }
        if (agreedOverTime(ClusterState.OVERLOADED, ClusterCounts::failing, failureThreshold)) {
            return new Verdict(ClusterState.OVERLOADED,
                    isOverloadProved() ? ClusterCause.NONE : ClusterCause.UNANSWERED, newestSummary());
        }
        boolean masterless = agreed(ClusterCounts::masterless, failureThreshold);
        if (!isBack()) {
            return !masterless && isContested()
                    ? new Verdict(ClusterState.UNKNOWN, "it was " + cluster.state() + ", and the vantages disagree now")
                    : unchanged();
        }
        return masterless ? new Verdict(ClusterState.QUORUM_LOST, "no elected master: " + health.voters()) : usable();
    }

    /** Returns whether any vantage point has observed overload since searches began to fail. */
    private boolean isOverloadProved() {
        return countedTallies().stream().anyMatch(tally -> tally.counts().failing() > tally.counts().unusable());
    }

    private String unusable() {
        long blocked = countedTallies().stream()
                .filter(tally -> Math.max(tally.counts().gone(), tally.counts().unserved()) > 0)
                .count();
        return blocked + " of " + cluster.vantages().size() + " vantages cannot use it: ";
    }

    /**
     * Returns whether all nodes keep refusing or resetting the connections of a majority. This requires more than one
     * vantage point, because a single one may have lost its own network.
     */
    private boolean isConfirmedDead() {
        return ballot.majority() > 1
                && agreedOverTime(ClusterState.FAILED, ClusterCounts::gone, HealthDefaults.CONFIRMATIONS);
    }

    private Verdict usable() {
        if (agreed(ClusterCounts::unhealthy, failureThreshold) && !agreed(ClusterCounts::failing, 1)) {
            return new Verdict(ClusterState.DEGRADED, degradedBy(), newestSummary());
        }
        if (searches != null && searches.finding() != Finding.NONE) {
            return new Verdict(ClusterState.DEGRADED, ClusterCause.SEARCHES,
                    "test searches: " + searches.describe()
                            + (searches.badNodes().isEmpty()
                                    ? ""
                                    : "; failed or slow on " + String.join(", ", searches.badNodes())));
        }
        if (agreed(ClusterCounts::healthy, successThreshold)) {
            return healthy();
        }
        return isLost(cluster.state())
                ? new Verdict(ClusterState.DEGRADED, "usable again, but not healthy for long enough")
                : unchanged();
    }

    private ClusterCause degradedBy() {
        if (agreed(ClusterCounts::serving, successThreshold)) {
            return ClusterCause.STATUS_REFUSED;
        }
        if (agreed(ClusterCounts::red, successThreshold)) {
            return ClusterCause.RED;
        }
        if (!agreed(ClusterCounts::unserved, successThreshold)) {
            return ClusterCause.NONE;
        }
        if (isSeenByMajority(AuthProblem.UNAVAILABLE)) {
            return ClusterCause.AUTHENTICATION_FAILS;
        }
        return isSeenByMajority(AuthProblem.REFUSED) ? ClusterCause.CREDENTIALS_REJECTED : ClusterCause.CANARY_REFUSED;
    }

    private boolean isSeenByMajority(AuthProblem problem) {
        return majority(tally -> tally.authProblem() == problem);
    }

    private boolean isReplaced() {
        return ballot.decides(vote -> seesUnknownCluster(vote.vantage()));
    }

    private boolean seesUnknownCluster(String vantage) {
        var tally = tally(vantage);
        return tally != null && tally.replaced();
    }

    private Verdict unchanged() {
        return new Verdict(cluster.state(), cluster.cause(), "no majority for a change");
    }

    private Verdict unjudged() {
        boolean blind = ballot.decides(EnumSet.of(Vote.State.CANNOT_JUDGE));
        String reason = ballot.reporting();
        if (blind) {
            return new Verdict(ClusterState.UNKNOWN, isReplaced() ? ClusterCause.REPLACED : ClusterCause.OBSERVERS,
                    reason + ": " + newestSummary());
        }
        return ballot.decides(vote -> hasNeverAnswered(vote.vantage()))
                ? new Verdict(ClusterState.UNKNOWN, ClusterCause.NEVER_ANSWERED, "no response yet: " + newestSummary())
                : new Verdict(ClusterState.UNKNOWN, reason);
    }

    private boolean hasNeverAnswered(String vantage) {
        var tally = tally(vantage);
        return tally != null && !tally.answered() && tally.counts().unserved() >= failureThreshold;
    }

    private static boolean isLost(ClusterState state) {
        return switch (state) {
            case FAILED, OVERLOADED, QUORUM_LOST -> true;
            case HEALTHY, DEGRADED, UNKNOWN, RETIRED -> false;
        };
    }

    /**
     * Returns whether a majority has seen the outage end {@code successThreshold} times in a row, or there was no
     * outage.
     */
    private boolean isBack() {
        return !isLost(cluster.state()) || agreed(this::over, successThreshold);
    }

    /** Returns how many consecutive results of a vantage point did not show the current outage. */
    private int over(ClusterCounts counts) {
        return cluster.state() == ClusterState.QUORUM_LOST ? counts.withMaster() : counts.usable();
    }

    /**
     * Returns whether one vantage point has seen the cluster usable for longer than a majority would need to end the
     * outage.
     */
    private boolean isContested() {
        return countedTallies().stream().anyMatch(tally -> over(tally.counts()) > successThreshold);
    }

    /** After an outage the cluster must be healthy for {@code minimumHealthy}. Until then it is DEGRADED. */
    private Verdict healthy() {
        boolean longEnough = cluster.tallies()
                .values()
                .stream()
                .filter(tally -> tally.counts().healthy() >= successThreshold)
                .noneMatch(tally -> moment.now().isBefore(tally.streakSince().plus(policy.cluster().minimumHealthy())));
        return !cluster.wasLost() || longEnough
                ? new Verdict(ClusterState.HEALTHY, ballot.tally(Ballot.UP, "UP"))
                : new Verdict(ClusterState.DEGRADED, "usable again, but not healthy for long enough");
    }

    private boolean agreed(ToIntFunction<ClusterCounts> streak, int threshold) {
        return majority(tally -> streak.applyAsInt(tally.counts()) >= threshold);
    }

    /** Returns whether a majority of the vantage points has a vote and a tally that matches. */
    private boolean majority(Predicate<ClusterTally> wanted) {
        return ballot.decides(vote -> {
            var tally = counted(vote.vantage());
            return tally != null && wanted.test(tally);
        });
    }

    /**
     * Like {@code agreed}, but the failed probes that start an outage must also span {@link #FAILING_FOR}. Once the
     * outage has begun, their times are ignored, because a probe result that the agent delayed can appear older than
     * its predecessor.
     */
    private boolean agreedOverTime(ClusterState outage, ToIntFunction<ClusterCounts> streak, int threshold) {
        if (threshold == 1 || cluster.state() == outage) {
            return agreed(streak, threshold);
        }
        return majority(tally -> streak.applyAsInt(tally.counts()) >= threshold
                && (tally.counts().failing() + tally.counts().gone() == 0 || tally.hasFailedFor(FAILING_FOR)));
    }

    /** Returns the tallies of the expected vantage points that have a vote. */
    private List<ClusterTally> countedTallies() {
        return cluster.vantages().stream().map(vantage -> counted(vantage.name())).filter(Objects::nonNull).toList();
    }

    /** Returns the tally of a vantage point, or null if it has no vote. */
    private @Nullable ClusterTally counted(String vantage) {
        var tally = tally(vantage);
        return tally == null || tally.isSilent(moment, policy.staleAfter()) || tally.exclusion() != null ? null : tally;
    }

    private @Nullable ClusterTally tally(String vantage) {
        return cluster.tallies().get(vantage);
    }

    /**
     * Returns when the cluster's failure began: since when a majority has seen it or, without a majority, since when
     * the first vantage point has.
     *
     * <p>
     * Time spent in DEGRADED does not count toward an outage, and overload does not count toward FAILED. If no probe
     * fails any more, the earlier time is kept, so that the same incident continues until the cluster is HEALTHY.
     */
    private Instant firstFailure(ClusterState next) {
        boolean outage = next.failsSearches();
        if (outage && next == cluster.state()) {
            return Objects.requireNonNull(cluster.lostSince());
        }
        var begun =
                countedTallies().stream().map(tally -> tally.since(next)).filter(Objects::nonNull).sorted().toList();
        var dataNodesDead = health.dataNodesDeadSince();
        var since = outage && begun.size() < ballot.majority() && dataNodesDead != null
                ? dataNodesDead
                : ballot.sinceMajority(begun).orElse(Objects.requireNonNullElse(cluster.lostSince(), moment.now()));
        return outage && policy.quorum() == Quorum.REPORTING ? afterLostVotes(since) : since;
    }

    /**
     * Moves the start of an outage to the last time that the cluster served a vantage point which has since lost its
     * vote, if that is later. The remaining vantage points may have been cut off for hours, and the gate
     * {@code catch-up} would otherwise excuse all writes of that time.
     */
    private Instant afterLostVotes(Instant since) {
        var latest = since;
        for (var vote : ballot.votes()) {
            var served = vote.isCounted() ? null : findLastServedAt(vote.vantage());
            if (served != null && served.isAfter(latest)) {
                latest = served;
            }
        }
        return latest;
    }

    /** Returns until when the cluster has served a vantage point that has no vote now, or null if that is unknown. */
    private @Nullable Instant findLastServedAt(String vantage) {
        var tally = tally(vantage);
        if (tally == null || !tally.answered()) {
            return null;
        }
        if (tally.counts().usable() == 0) {
            return tally.failingSince();
        }
        var exclusion = tally.exclusion();
        if (exclusion == null) {
            return tally.newest().observedAt();
        }
        if (exclusion.vote() == Vote.State.CANNOT_JUDGE) {
            return hasAwaitedLostVote() ? tally.newest().observedAt() : null;
        }
        var known = health.vantageTable().get(vantage);
        if (known == null) {
            return null;
        }
        return switch (known.state()) {
            case UNRELIABLE -> known.since();
            case VOTING -> tally.newest().observedAt();
            case JOINING, SILENT -> null;
        };
    }

    /** Returns whether the remaining votes would have decided earlier, so that another one was lost only now. */
    private boolean hasAwaitedLostVote() {
        return agreed(ClusterCounts::failing, failureThreshold + 1);
    }

    private String newestSummary() {
        for (var evidence : evidence().reversed()) {
            if (!evidence.healthy()) {
                return evidence.summary();
            }
        }
        return "no failure on record";
    }

    private List<Evidence> evidence() {
        return cluster.tallies()
                .values()
                .stream()
                .map(ClusterTally::newest)
                .sorted(Comparator.comparing(Evidence::observedAt))
                .toList();
    }

    private ClusterExplanation.View view(Vote vote) {
        var tally = tally(vote.vantage());
        if (tally == null) {
            return new ClusterExplanation.View(vote, null, ClusterCounts.NONE, 0, null);
        }
        return new ClusterExplanation.View(vote, tally.newest().observedAt(), tally.counts(),
                tally.searches().total().percent(SearchWindow.Counts::bad), tally.newest().summary());
    }

    ClusterExplanation explained() {
        var views = ballot.votes().stream().map(this::view).toList();
        var watched = health.vantageTable()
                .rows()
                .entrySet()
                .stream()
                .map(entry -> new ClusterExplanation.Watched(entry.getKey(), entry.getValue().state(),
                        entry.getValue().since(), entry.getValue().lastReportAt(), entry.getValue().unreliableReason()))
                .toList();
        return new ClusterExplanation(cluster.cluster(), cluster.state(), cluster.since(), health.voters(),
                ballot.majority(), ballot.zonesNeeded(), views, watched, nextCheck(cluster, policy, moment),
                policy.cluster(), policy.revision());
    }

    /** Returns the earliest time at which the state could change without new input, or null if it cannot. */
    static @Nullable Instant nextCheck(ClusterLevelHealth cluster, HealthPolicy policy, EvaluationTime moment) {
        var next = moment.sooner(null, cluster.trustedFrom());
        for (var tally : cluster.tallies().values()) {
            next = moment.sooner(next, moment.silentFrom(tally.newest().observedAt(), policy.staleAfter()));
            next = moment.sooner(next, tally.streakSince().plus(policy.cluster().minimumHealthy()));
        }
        return next;
    }
}
