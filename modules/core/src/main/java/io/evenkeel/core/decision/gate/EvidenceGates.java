package io.evenkeel.core.decision.gate;

import static io.evenkeel.core.decision.event.GateAnswer.no;
import static io.evenkeel.core.decision.event.GateAnswer.notYet;
import static io.evenkeel.core.decision.event.GateAnswer.yes;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.Regions;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.state.RuleClock;
import io.evenkeel.core.health.event.Ballot;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.VantageState;
import io.evenkeel.core.health.event.Vote;
import io.evenkeel.core.health.policy.Consequence;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Gates that check whether the failure persists, and whether a majority of the trusted vantage points confirms it. */
final class EvidenceGates {

    private static final Set<VantageState> MUTE = EnumSet.of(VantageState.UNRELIABLE, VantageState.SILENT);

    private EvidenceGates() {}

    static GateAnswer nodeIsDown(GateContext.Replacement context) {
        var node = context.node();
        return node.state() == NodeState.DOWN
                ? yes(GateName.EVIDENCE, "DOWN since " + node.since())
                : notYet(GateName.EVIDENCE, "the node is " + node.state() + ", not DOWN");
    }

    static GateAnswer clusterHasFailed(GateContext.Failover context) {
        var cluster = context.cluster();
        var searches = cluster.searches();
        if (searches != null && context.isForShare()) {
            return searches.stillFailing()
                    ? yes(GateName.EVIDENCE,
                            searches.failedPercent() + " % of searches fail, and failOverAtPercent is "
                                    + context.failover().atFailedPercent())
                    : notYet(GateName.EVIDENCE, "the newest searches have worked");
        }
        return switch (cluster.state()) {
            case FAILED -> yes(GateName.EVIDENCE, "FAILED since " + cluster.since());
            case QUORUM_LOST -> context.failover().onQuorumLost()
                    ? yes(GateName.EVIDENCE,
                            "QUORUM_LOST since " + cluster.since() + ", and decision.failOverOnQuorumLost is set")
                    : no(GateName.EVIDENCE, "master quorum lost: " + cluster.voters()
                            + "; searches still work, and decision.failOverOnQuorumLost is not set");
            case OVERLOADED -> context.failover().onOverload()
                    ? yes(GateName.EVIDENCE,
                            "OVERLOADED since " + cluster.since() + ", and decision.failOverOnOverload is set")
                    : no(GateName.EVIDENCE, "the cluster is overloaded, and " + context.to()
                            + " would be overloaded next; decision.failOverOnOverload is not set");
            case HEALTHY, DEGRADED, UNKNOWN, RETIRED ->
                notYet(GateName.EVIDENCE, "the cluster is " + cluster.state() + ", not FAILED");
        };
    }

    /**
     * Passes only if the failure proves that the node is dead. Overload, a full disk or a wrong certificate do not
     * justify a replacement, because the process may be healthy.
     */
    static GateAnswer failureClass(GateContext.Replacement context) {
        var cause = context.node().cause();
        String seen = cause.reasons().stream().map(Enum::name).collect(Collectors.joining(", "))
                + (cause.confirmed() ? ", confirmed" : "");
        return cause.mayFollow() == Consequence.REPLACE
                ? yes(GateName.FAILURE_CLASS, seen)
                : no(GateName.FAILURE_CLASS, seen + " does not prove that the node is dead");
    }

    static GateAnswer nodeVotes(GateContext.NodeAction context) {
        return votes(nodeBallot(context), context.cluster().vantages());
    }

    static Ballot nodeBallot(GateContext.NodeAction context) {
        return ballot(context, context.node().votes(), context.cluster().vantages());
    }

    /**
     * Checks that a majority of the vantage points sees the cluster's searches fail. QUORUM_LOST needs no check here,
     * because the HEALTH application decides it from different votes: those of vantage points that see no master.
     */
    static GateAnswer clusterVotes(GateContext.Failover context) {
        var cluster = context.cluster();
        return cluster.state().failsSearches() || context.isForShare()
                ? votes(ballot(context, cluster.votes(), cluster.vantages()), cluster.vantages())
                : yes(GateName.VOTES, "not needed while the cluster is " + cluster.state());
    }

    /**
     * Defers a failover if all vantage points that see the failure are in one Region other than the cluster's own. From
     * there, a network partition looks like a dead cluster.
     */
    static GateAnswer witness(GateContext.Failover context) {
        var cluster = context.cluster();
        var seenFrom = Ballot.regions(cluster.votes().stream().filter(countsAsDown(cluster.vantages())).toList());
        if ((cluster.state() != ClusterState.FAILED && !context.isForShare()) || seenFrom.isEmpty()) {
            return yes(GateName.WITNESS, "not needed without votes for FAILED");
        }
        String own = context.service().region(cluster.cluster());
        if (Ballot.regions(cluster.votes()).size() == 1 && (own == null || seenFrom.contains(Regions.OUTSIDE_OF_AWS))) {
            return yes(GateName.WITNESS, "the zones and aws.region name no other Region");
        }
        String from =
                seenFrom.stream().sorted(Comparator.comparing(Regions::isRegion)).collect(Collectors.joining(" and "));
        if (seenFrom.size() > 1 || (own != null && seenFrom.contains(own))) {
            return yes(GateName.WITNESS, "seen from " + from);
        }
        return context.fault().judgement().overridden() == GateName.WITNESS || isApprovedAndUndisputed(context)
                ? yes(GateName.WITNESS, "seen only from " + from + ", but a person has approved it")
                : notYet(GateName.WITNESS,
                        "the failure is seen only from " + from + ", so the network may be partitioned")
                        .endedBy(ModeGates.approve(context.fault()));
    }

    /**
     * Returns whether the failover has the approval that the policy requires, and every vantage point that reports sees
     * the failure. Such an approval also applies if the witness falls silent afterwards.
     */
    private static boolean isApprovedAndUndisputed(GateContext.Failover context) {
        var vantages = context.cluster().vantages();
        return context.safety().approval().contains(context.action()) && ModeGates.isApproved(context)
                && context.cluster().votes().stream().filter(reports(vantages)).allMatch(countsAsDown(vantages));
    }

    /** Returns the ballot with the majority that must confirm a failure before this action. */
    private static Ballot ballot(GateContext context, List<Vote> votes, Map<String, VantageState> vantages) {
        return Ballot.of(votes, context.safety().quorumFor(context.action()), reports(vantages));
    }

    private static Predicate<Vote> reports(Map<String, VantageState> vantages) {
        return vote -> vote.isCounted() && !isMuted(vote.vantage(), vantages);
    }

    private static Predicate<Vote> countsAsDown(Map<String, VantageState> vantages) {
        return vote -> Ballot.DOWN.contains(vote.state()) && !isMuted(vote.vantage(), vantages);
    }

    private static boolean isMuted(String vantage, Map<String, VantageState> vantages) {
        return MUTE.contains(vantages.getOrDefault(vantage, VantageState.VOTING));
    }

    /**
     * Counts the votes of the HEALTH application's newest transition, without the vantage points that have since become
     * SILENT or UNRELIABLE. HEALTH repeats the transition if other vantage points vote in their place.
     */
    private static GateAnswer votes(Ballot ballot, Map<String, VantageState> vantages) {
        var votes = ballot.votes();
        var muted = votes.stream().map(Vote::vantage).filter(vantage -> isMuted(vantage, vantages)).toList();
        var down = countsAsDown(vantages);
        String numbers = votes.stream().filter(down).count() + " of " + votes.size() + " vantage points see it DOWN, "
                + ballot.majority() + " needed; from " + votes.stream().filter(down).map(Vote::zone).distinct().count()
                + " zones, " + ballot.zonesNeeded() + " needed"
                + (muted.isEmpty() ? "" : "; not counted, silent or unreliable: " + String.join(", ", muted));
        return ballot.decides(down) ? yes(GateName.VOTES, numbers) : notYet(GateName.VOTES, numbers);
    }

    /**
     * Defers while the HEALTH application is behind, because an unprocessed probe result may show a recovery. It also
     * defers during a clock fault, because the lag is then unknown.
     */
    static GateAnswer inputLag(GateContext context) {
        var fault = context.state().clock().fault();
        if (fault.isPresent()) {
            return notYet(GateName.INPUT_LAG, String.join(". ", fault.get().lines()));
        }
        for (var cluster : context.clusters()) {
            var answer = inputLag(context, cluster);
            if (!answer.isYes()) {
                return answer;
            }
        }
        return yes(GateName.INPUT_LAG, "up to date");
    }

    private static GateAnswer inputLag(GateContext context, ClusterId cluster) {
        var upTo = context.state().watermarks().of(cluster);
        if (upTo.isEmpty()) {
            return notYet(GateName.INPUT_LAG, "the probe results of " + cluster + " have not been evaluated yet");
        }
        var lag = Duration.between(upTo.get(), context.now());
        return lag.compareTo(RuleClock.TOLERANCE) > 0
                ? notYet(GateName.INPUT_LAG, "health of " + cluster + " is " + lag.toSeconds() + " s old, from "
                        + upTo.get().truncatedTo(ChronoUnit.SECONDS) + "; at most " + RuleClock.TOLERANCE.toSeconds()
                        + " s are allowed. Newer probe results have not been evaluated yet")
                : yes(GateName.INPUT_LAG, "up to date");
    }

    static GateAnswer ruleError(GateContext context) {
        for (var cluster : context.clusters()) {
            var isolation = context.state().isolations().get(cluster.value());
            if (isolation != null) {
                return no(GateName.RULE_ERROR,
                        "a rule of Evenkeel failed for " + isolation.cluster() + ": " + isolation.error())
                        .endedBy(isolation.remedy());
            }
        }
        return yes(GateName.RULE_ERROR, "no rule has failed");
    }
}
