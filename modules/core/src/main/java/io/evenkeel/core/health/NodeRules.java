package io.evenkeel.core.health;

import io.evenkeel.core.health.event.Ballot;
import io.evenkeel.core.health.event.Cause;
import io.evenkeel.core.health.event.Evidence;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.health.event.Versions;
import io.evenkeel.core.health.event.Vote;
import io.evenkeel.core.health.policy.Consequence;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.health.policy.NodePolicy;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeResult.NodeProbed;
import io.evenkeel.core.time.Instants;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Derives the state of a single node from the votes of its vantage points. A <em>sign of life</em> is evidence other
 * than those probes: the master's member list, or a report from the agent on the node's host. An instance evaluates one
 * point in time.
 *
 * <pre>
 * target EXPECTED:
 *   JOINING    -> UP          a majority votes UP; failures do not count until the startup grace period ends
 *   JOINING    -> FLAPPING    a new node has run and failed; see {@link Startup}. This only causes an alert: the node
 *                             keeps its grace period, collects no flaps, and leaves FLAPPING as it would leave JOINING
 *   UP         -> SUSPECT     a vantage point sees failures, or fewer than a majority report
 *   SUSPECT    -> UP          no vantage point sees failures, and a majority reports
 *   any        -> DOWN        a majority votes DOWN. From JOINING, only after the grace period; from FLAPPING, only
 *                             after overrideFlappingAfter. If there was a sign of life since the first failure and the
 *                             failures are not confirmed, only after the next sign or after contradictionAfter
 *   DOWN       -> DOWN        the failures of a majority allow a different action than before, or are now confirmed;
 *                             or another vantage point votes DOWN in place of one that has lost its vote
 *   any        -> UNREACHABLE a majority votes DOWN, but a sign of life is newer than first failure + contradictionAfter
 *   DOWN, UNREACHABLE -> RECOVERING  no majority votes DOWN any more, and a vantage point gets responses again
 *   RECOVERING -> UP          a majority has voted UP for minimumHealthy
 *   UP, SUSPECT, RECOVERING -> FLAPPING  the flap score reaches its high threshold; takes precedence over DOWN
 *   FLAPPING   -> UP          the score is below its low threshold, and a majority has voted UP for minimumHealthy
 *   any        -> UNKNOWN     the node has no address to probe; no vantage point reports; or fewer than a majority
 *                             report and the node was not UP or SUSPECT
 *   UNKNOWN    -> UP          a majority votes UP
 * target RETIRING: any -> DRAINING.   target RETIRED: any -> RETIRED.
 * A new incarnation starts in JOINING. If it is a restarted process ({@link NodeHealth#expecting}), the restart is a
 * flap, the node can be FLAPPING at once, and it loses its grace period when it dies again.
 * </pre>
 */
public final class NodeRules {

    private static final int EVIDENCE_KEPT = 20;

    private final NodeHealth node;
    private final HealthPolicy policy;
    private final NodePolicy nodePolicy;
    private final EvaluationTime moment;
    private final Instant now;
    private final Ballot ballot;
    /** The state that the rules start from. A new node that is FLAPPING without a flap score is still JOINING. */
    private final NodeState state;

    private NodeRules(NodeHealth node, HealthPolicy policy, EvaluationTime moment) {
        this.policy = policy;
        this.nodePolicy = policy.node();
        this.moment = moment;
        this.now = moment.now();
        this.ballot = ballot(node, policy, moment);
        this.state = node.state() == NodeState.FLAPPING && !node.hasFlapped() ? NodeState.JOINING : node.state();
        this.node = withBallot(node);
    }

    /** A state and the reason for it. */
    private record Verdict(NodeState state, String reason) {}

    /**
     * The result of evaluating a node: its health, and the transition to publish, if any.
     *
     * @param nextCheck the earliest time at which the state could change without new input, or null if it cannot
     */
    record Judged(NodeHealth node, Optional<NodeTransition> transition, @Nullable Instant nextCheck) {}

    /**
     * Adds a node probe result, unless it is a duplicate, is late, or belongs to another incarnation of the node, such
     * as its previous EC2 instance.
     */
    static NodeHealth counted(NodeHealth node, NodeProbed result, AgentRun sender, HealthPolicy policy,
            EvaluationTime moment) {
        var source = result.source();
        if (!node.isExpectedFrom(source.vantage()) || !result.incarnation().equals(node.target().incarnation())) {
            return node;
        }
        var observed = moment.now().minus(result.timing().ageAtSend());
        var known = node.tally(source.vantage());
        if (known != null && known.knows(source, observed)) {
            return node;
        }
        // If the vantage point was silent, start again, because its earlier probe results are too old to count.
        var tally = known == null || known.isSilent(moment, policy.staleAfter())
                ? NodeTally.empty(sender, observed)
                : known;
        return node.with(tally.plus(result, sender, observed, policy.node(), Reliability.findProblem(result)));
    }

    /** Evaluates the current votes. The result includes a transition if the state has changed. */
    static Judged judge(NodeHealth node, HealthPolicy policy, EvaluationTime moment) {
        return new NodeRules(node, policy, moment).judged();
    }

    /** Evaluates the current votes, and returns a transition even if the state is unchanged. */
    static Judged repeat(NodeHealth node, HealthPolicy policy, EvaluationTime moment) {
        var rules = new NodeRules(node, policy, moment);
        var verdict = rules.verdict();
        return rules.moved(verdict, rules.cause(verdict.state()));
    }

    static Ballot ballot(NodeHealth node, HealthPolicy policy, EvaluationTime moment) {
        var nodePolicy = policy.node();
        var votes = new ArrayList<Vote>();
        for (var vantage : node.target().vantages()) {
            var tally = node.tally(vantage.name());
            votes.add(tally == null
                    ? new Vote(vantage.name(), vantage.zone(), Vote.State.SILENT, 0)
                    : new Vote(vantage.name(), vantage.zone(), tally.voteState(nodePolicy, moment), tally.streak()));
        }
        return Ballot.of(votes, policy.quorum(), Vote::isCounted);
    }

    private NodeHealth withBallot(NodeHealth before) {
        boolean down = ballot.decides(Ballot.DOWN);
        var downSince = down ? Instants.earlier(before.downSince(), now) : null;
        boolean counts = state != NodeState.JOINING || (before.hasFlapped() && before.hasResponded());
        var flaps = before.flaps().next(ballot.decides(Ballot.FAILING), counts, nodePolicy.flapping(), now);
        return Objects.equals(downSince, before.downSince()) && flaps.equals(before.flaps())
                ? before
                : before.with(downSince, flaps);
    }

    private Judged judged() {
        var verdict = verdict();
        var cause = cause(verdict.state());
        boolean hasOtherVoters = node.state() == NodeState.DOWN && ballot.replacesOneOf(node.current().downVoters());
        if (verdict.state() == node.state() && cause.equals(node.current().cause()) && !hasOtherVoters) {
            return new Judged(node, Optional.empty(), nextCheck());
        }
        return moved(verdict, cause);
    }

    private Judged moved(Verdict verdict, Cause cause) {
        var transition = new NodeTransition(node.target(), node.state(), verdict.state(), now,
                Versions.next(node.version(), now), node.version(), firstFailure(), cause, verdict.reason(),
                ballot.votes(), evidence(), policy.revision());
        // The same votes may lead to a further transition from the new state, so evaluate the node again soon.
        return new Judged(node.moved(transition), Optional.of(transition), now);
    }

    /**
     * Returns why the node is DOWN or UNREACHABLE. The cause is not updated for every new failure reason, but only when
     * the allowed action changes or the failure is confirmed.
     */
    private Cause cause(NodeState next) {
        if (next != NodeState.DOWN && next != NodeState.UNREACHABLE) {
            return Cause.NONE;
        }
        if (!ballot.decides(Ballot.DOWN)) {
            return node.current().cause();
        }
        var allowed = Consequence.NOTHING;
        for (var candidate : Consequence.values()) {
            if (ballot.decides(vote -> allows(vote, candidate))) {
                allowed = candidate;
            }
        }
        boolean confirmed = confirmed();
        boolean same = next == node.state() && allowed == node.current().cause().mayFollow()
                && confirmed == node.current().cause().confirmed();
        return same ? node.current().cause() : new Cause(reasons(), confirmed, allowed);
    }

    /** Returns whether the re-probes of a majority were refused. */
    private boolean confirmed() {
        return ballot.decides(vote -> vote.state() == Vote.State.CONFIRMED_DOWN);
    }

    private boolean allows(Vote vote, Consequence wanted) {
        var tally = node.tally(vote.vantage());
        return Ballot.DOWN.contains(vote.state()) && tally != null && tally.allowed(nodePolicy).compareTo(wanted) >= 0;
    }

    private List<FailureReason> reasons() {
        return ballot.votes()
                .stream()
                .filter(vote -> Ballot.DOWN.contains(vote.state()))
                .map(vote -> node.tally(vote.vantage()))
                .filter(Objects::nonNull)
                .map(tally -> tally.failures().reason())
                .distinct()
                .sorted()
                .toList();
    }

    private Verdict verdict() {
        return switch (node.target().phase()) {
            case RETIRED -> new Verdict(NodeState.RETIRED, "no longer part of the cluster");
            case RETIRING -> new Verdict(NodeState.DRAINING, "a planned termination is in progress");
            case EXPECTED -> state == NodeState.JOINING ? joining() : expected();
        };
    }

    private Verdict joining() {
        if (ballot.decides(Ballot.UP)) {
            return flaps() ? flappingVerdict() : new Verdict(NodeState.UP, ballot.tally(Ballot.UP, "UP"));
        }
        var startup = new Startup(node, ballot, nodePolicy);
        boolean hasGrace = now.isBefore(graceEnd()) && !(node.hasFlapped() && startup.hasDied());
        var verdict = hasGrace ? new Verdict(NodeState.JOINING, "start-up grace") : expected();
        if (verdict.state() != NodeState.JOINING) {
            return verdict;
        }
        if (node.hasFlapped()) {
            return flaps() ? flappingVerdict() : verdict;
        }
        return node.state() == NodeState.FLAPPING || startup.hasDied() || startup.keepsFailing()
                ? new Verdict(NodeState.FLAPPING, "it has run, but has failed before it was UP: " + newestFailure())
                : verdict;
    }

    private Verdict expected() {
        if (!ballot.liveMajority()) {
            return withoutMajority();
        }
        if (node.downSince() != null) {
            return down(node.downSince());
        }
        return switch (state) {
            case FLAPPING -> flapping();
            case DOWN, UNREACHABLE, RECOVERING -> recovering();
            case JOINING -> upOr(NodeState.JOINING);
            case UNKNOWN, DRAINING, RETIRED -> upOr(NodeState.UNKNOWN);
            case UP, SUSPECT -> upOrSuspect();
        };
    }

    private Verdict upOr(NodeState otherwise) {
        return ballot.decides(Ballot.UP)
                ? new Verdict(NodeState.UP, ballot.tally(Ballot.UP, "UP"))
                : new Verdict(otherwise, "no majority for UP or DOWN");
    }

    private Verdict upOrSuspect() {
        if (flaps()) {
            return flappingVerdict();
        }
        return ballot.count(Ballot.FAILING) > 0
                ? new Verdict(NodeState.SUSPECT, ballot.tally(Ballot.FAILING, "see failures") + ": " + newestFailure())
                : new Verdict(NodeState.UP,
                        ballot.live() + " of " + ballot.votes().size() + " vantages report it healthy");
    }

    private Verdict down(Instant downSince) {
        boolean downLongEnough = !now.isBefore(downSince.plus(nodePolicy.overrideFlappingAfter()));
        boolean wasDown = state == NodeState.DOWN || state == NodeState.UNREACHABLE;
        boolean damped = state == NodeState.FLAPPING || (!wasDown && flaps());
        if (damped && !downLongEnough) {
            return flappingVerdict();
        }
        String seen = ballot.tally(Ballot.DOWN, "DOWN") + ": " + newestFailure();
        var other = new LifeSigns(node.lifeSigns(), failingSince(), nodePolicy, moment);
        var life = other.contradiction();
        if (life.isPresent()) {
            return new Verdict(NodeState.UNREACHABLE, seen + "; but " + LifeSigns.described(life.get()));
        }
        var unclear = other.unclear(downSince);
        if (unclear.isPresent() && !wasDown && !confirmed()) {
            return new Verdict(state == NodeState.UP ? NodeState.SUSPECT : state,
                    seen + "; but " + LifeSigns.described(unclear.get()) + "; waiting for the next sign of life");
        }
        return new Verdict(NodeState.DOWN, seen);
    }

    private Verdict withoutMajority() {
        if (state == NodeState.FLAPPING && node.target().autoScalingGroup() == null && now.isBefore(graceEnd())) {
            // The process has restarted, and the vantage points have yet to probe the new one.
            return flappingVerdict();
        }
        if (!node.target().isWatched()) {
            return new Verdict(NodeState.UNKNOWN, "it cannot be probed: " + node.target().member().problem());
        }
        if (ballot.live() == 0) {
            return new Verdict(NodeState.UNKNOWN, ballot.reporting());
        }
        return switch (state) {
            case UP, SUSPECT -> new Verdict(NodeState.SUSPECT, ballot.reporting());
            default -> new Verdict(NodeState.UNKNOWN, ballot.reporting());
        };
    }

    private Verdict recovering() {
        if (flaps() && ballot.decides(Ballot.ANSWERING)) {
            return flappingVerdict();
        }
        if (ballot.decides(Ballot.UP)) {
            return healthyLongEnough()
                    ? new Verdict(NodeState.UP,
                            ballot.tally(Ballot.UP, "UP") + " for at least " + nodePolicy.minimumHealthy().toSeconds()
                                    + " s")
                    : new Verdict(NodeState.RECOVERING, "healthy, but not yet for long enough");
        }
        if (ballot.count(Ballot.ANSWERING) > 0) {
            return new Verdict(NodeState.RECOVERING, ballot.tally(Ballot.ANSWERING, "get responses again"));
        }
        return new Verdict(state, "no majority for UP or DOWN");
    }

    private Verdict flapping() {
        boolean calm = node.flaps().decayed(nodePolicy.flapping(), now) < nodePolicy.flapping().low();
        return calm && ballot.decides(Ballot.UP) && healthyLongEnough()
                ? new Verdict(NodeState.UP, "stable again: " + ballot.tally(Ballot.UP, "UP"))
                : flappingVerdict();
    }

    private boolean flaps() {
        return node.flaps().decayed(nodePolicy.flapping(), now) >= nodePolicy.flapping().high();
    }

    private Verdict flappingVerdict() {
        return new Verdict(NodeState.FLAPPING,
                String.format(Locale.ROOT,
                        "it keeps failing: flap score %.1f. FLAPPING ends when the score is below %.1f",
                        node.flaps().decayed(nodePolicy.flapping(), now), nodePolicy.flapping().low()));
    }

    private boolean healthyLongEnough() {
        for (var tally : node.tallies()) {
            var since = tally.streakSince();
            if (tally.voteState(nodePolicy, moment) == Vote.State.UP && since != null
                    && now.isBefore(since.plus(nodePolicy.minimumHealthy()))) {
                return false;
            }
        }
        return true;
    }

    private Instant graceEnd() {
        var grace = node.expectedSince().plus(nodePolicy.startupGrace());
        // A node that no agent probes gets a short grace period. No agent can see it start, and no other node on its
        // host may be replaced until its state is known. After a restart it gets none, or it would never be reported.
        if (node.target().isWatched()) {
            return grace;
        }
        return node.hasFlapped()
                ? node.expectedSince()
                : Collections.min(List.of(grace, node.expectedSince().plus(nodePolicy.staleAfter())));
    }

    private Instant firstFailure() {
        return Objects.requireNonNullElse(failingSince(), now);
    }

    /**
     * Returns since when a majority has seen failures, or null if no vantage point does. Only counted votes are
     * considered.
     */
    private @Nullable Instant failingSince() {
        var begun = new ArrayList<Instant>();
        for (var vote : ballot.votes()) {
            var tally = node.tally(vote.vantage());
            if (vote.isCounted() && tally != null && tally.failures().since() != null) {
                begun.add(tally.failures().since());
            }
        }
        Collections.sort(begun);
        return ballot.sinceMajority(begun).orElse(null);
    }

    private String newestFailure() {
        for (var evidence : evidence().reversed()) {
            if (!evidence.healthy()) {
                return evidence.summary();
            }
        }
        return "no failure on record";
    }

    /** Collects the evidence for a transition. A vantage point without failures contributes its newest result. */
    private List<Evidence> evidence() {
        var all = new ArrayList<Evidence>();
        for (var tally : node.tallies()) {
            if (tally.failures().evidence().isEmpty()) {
                all.add(new Evidence(tally.observer().source(tally.counter()), tally.observedAt(),
                        ProbeResult.Purpose.SCHEDULED, !tally.failing(),
                        tally.failing() ? Objects.requireNonNullElse(tally.exclusion(), "failing") : "healthy"));
            } else {
                all.addAll(tally.failures().evidence());
            }
        }
        all.sort(Comparator.comparing(Evidence::observedAt));
        return List.copyOf(all.subList(Math.max(0, all.size() - EVIDENCE_KEPT), all.size()));
    }

    static NodeExplanation explain(NodeHealth node, HealthPolicy policy, EvaluationTime moment) {
        return new NodeRules(node, policy, moment).explained();
    }

    private NodeExplanation.View view(Vote vote) {
        var tally = node.tally(vote.vantage());
        if (tally == null) {
            return new NodeExplanation.View(vote, null, List.of(), 0, null, null);
        }
        String threshold = tally.inTrouble() ? nodePolicy.of(tally.failures().reason()).threshold().toString() : null;
        return new NodeExplanation.View(vote, tally.observedAt(), ResultHistory.described(tally.history()),
                tally.failures().confirmations(), tally.exclusion(), threshold);
    }

    private NodeExplanation explained() {
        var views = ballot.votes().stream().map(this::view).toList();
        return new NodeExplanation(node.target(), NodeRole.of(node.target()), node.state(), node.current().since(),
                node.current().cause(), node.flaps().decayed(nodePolicy.flapping(), now), ballot.majority(),
                ballot.zonesNeeded(), views, node.lifeSigns(), evidence(), nextCheck(), nodePolicy, policy.revision());
    }

    private @Nullable Instant nextCheck() {
        Instant next = null;
        for (var tally : node.tallies()) {
            next = moment.sooner(next, moment.silentFrom(tally.observedAt(), nodePolicy.staleAfter()));
            if (tally.streakSince() != null) {
                next = moment.sooner(next, tally.streakSince().plus(nodePolicy.minimumHealthy()));
            }
        }
        for (var life : node.lifeSigns()) {
            next = moment.sooner(next, moment.silentFrom(life.observedAt(), nodePolicy.staleAfter()));
        }
        next = moment.sooner(next, graceEnd());
        if (node.downSince() != null) {
            next = moment.sooner(next, node.downSince().plus(nodePolicy.overrideFlappingAfter()));
            next = moment.sooner(next, node.downSince().plus(nodePolicy.contradictionAfter()));
        }
        return moment.sooner(next, node.flaps().calmAt(nodePolicy.flapping()));
    }
}
