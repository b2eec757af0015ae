package io.evenkeel.core.health;

import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.health.event.Cause;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.health.policy.Consequence;
import io.evenkeel.core.health.policy.Flapping;
import io.evenkeel.core.health.policy.NodePolicy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The stored state of one node, which {@link NodeRules} evaluates.
 *
 * @param expectedSince when this incarnation was first expected, which starts the startup grace period
 * @param downSince since when a majority has voted DOWN, or null if no majority does
 * @param lifeSigns other evidence, at most one of each kind; empty while no probe fails
 * @param tallies one tally per vantage point that has reported, sorted by name
 */
public record NodeHealth(NodeTarget target, Instant expectedSince, CurrentState current, @Nullable Instant downSince,
        FlapScore flaps, List<LifeSign> lifeSigns, List<NodeTally> tallies) {

    public NodeHealth {
        lifeSigns = List.copyOf(lifeSigns);
        tallies = List.copyOf(tallies);
    }

    static NodeHealth joining(NodeTarget target, long version, Instant now) {
        return new NodeHealth(target, now, new CurrentState(NodeState.JOINING, now, version, Cause.NONE, List.of()),
                null, FlapScore.NONE, List.of(), List.of());
    }

    /**
     * Returns this node with its next target. A new incarnation starts without probe results. If the node is in no Auto
     * Scaling group, a new incarnation is normally a restarted process, so the node keeps its flap score and stays
     * FLAPPING. An instance that Evenkeel could replace inherits nothing.
     */
    NodeHealth expecting(NodeTarget next, Flapping flapping, Instant now) {
        if (target.incarnation().equals(next.incarnation())) {
            return with(next);
        }
        var fresh = joining(next, version(), now);
        if (target.autoScalingGroup() != null || next.autoScalingGroup() != null) {
            return fresh;
        }
        boolean isFirstJoin = target.incarnation().equals(NodeTarget.UNSEEN);
        return new NodeHealth(next, now, state() == NodeState.FLAPPING && hasFlapped() ? current : fresh.current, null,
                isFirstJoin ? flaps : flaps.restarted(expectedSince, flapping, now), List.of(), List.of());
    }

    /** Returns whether a flap was ever counted. A JOINING node with a flap is a restarted node, not a new one. */
    boolean hasFlapped() {
        return flaps.at() != null;
    }

    /** Returns whether a recent scheduled probe of this incarnation has succeeded. */
    boolean hasResponded() {
        return tallies.stream().anyMatch(tally -> ResultHistory.hasSuccess(tally.history()));
    }

    public NodeState state() {
        return current.state();
    }

    public long version() {
        return current.version();
    }

    @Nullable
    NodeTally tally(String vantage) {
        for (var tally : tallies) {
            if (tally.observer().vantage().equals(vantage)) {
                return tally;
            }
        }
        return null;
    }

    boolean isExpectedFrom(String vantage) {
        return target.vantages().stream().anyMatch(expected -> expected.name().equals(vantage));
    }

    NodeHealth with(NodeTarget next) {
        return new NodeHealth(next, expectedSince, current, downSince, flaps, lifeSigns, tallies);
    }

    /** Replaces the tally of the same vantage point. */
    NodeHealth with(NodeTally tally) {
        var next = new ArrayList<NodeTally>(tallies.size() + 1);
        for (var known : tallies) {
            if (!known.observer().vantage().equals(tally.observer().vantage())) {
                next.add(known);
            }
        }
        next.add(tally);
        next.sort(Comparator.comparing(one -> one.observer().vantage()));
        var noted = next.stream().anyMatch(NodeTally::inTrouble) ? lifeSigns : List.<LifeSign>of();
        return new NodeHealth(target, expectedSince, current, downSince, flaps, noted, next);
    }

    /** Returns whether the sign is at least as new as the stored sign of the same kind. */
    boolean isNews(LifeSign life) {
        return lifeSigns.stream()
                .noneMatch(known -> known.kind() == life.kind() && known.observedAt().isAfter(life.observedAt()));
    }

    NodeHealth with(LifeSign life) {
        var next = new ArrayList<>(lifeSigns);
        next.removeIf(known -> known.kind() == life.kind());
        next.add(life);
        return new NodeHealth(target, expectedSince, current, downSince, flaps, next, tallies);
    }

    NodeHealth moved(NodeTransition transition) {
        return new NodeHealth(target, expectedSince, current.after(transition), downSince, flaps, lifeSigns, tallies);
    }

    /** Updates the fields that are derived from the votes: since when a majority has voted DOWN, and the flap score. */
    NodeHealth with(@Nullable Instant down, FlapScore score) {
        return new NodeHealth(target, expectedSince, current, down, score, lifeSigns, tallies);
    }

    /** Returns whether the node is DOWN or UNREACHABLE and a majority gets no response at all. */
    boolean isVotedDead() {
        return current.cause().mayFollow() == Consequence.REPLACE;
    }

    boolean inTrouble() {
        for (var tally : tallies) {
            if (tally.inTrouble()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether the new state {@code other} can skip the write to the state store, because it differs from this
     * state only in data that may be lost in a crash.
     */
    boolean survivesAs(NodeHealth other, NodePolicy policy) {
        return current.equals(other.current) && target.equals(other.target) && expectedSince.equals(other.expectedSince)
                && Objects.equals(downSince, other.downSince) && flaps.equals(other.flaps)
                && lifeSigns.size() == other.lifeSigns.size()
                && ((isNew() && other.isNew()) || sameTallies(other.tallies, policy));
    }

    /**
     * Returns whether the node is JOINING and has never failed a probe. Its probe results need not be stored, because
     * its successes would be observed again after a crash.
     */
    private boolean isNew() {
        return state() == NodeState.JOINING && tallies.stream().allMatch(NodeTally::isClean);
    }

    private boolean sameTallies(List<NodeTally> others, NodePolicy policy) {
        if (tallies.size() != others.size()) {
            return false;
        }
        for (int i = 0; i < tallies.size(); i++) {
            if (!tallies.get(i).observer().vantage().equals(others.get(i).observer().vantage())
                    || !tallies.get(i).survivesAs(others.get(i), policy)) {
                return false;
            }
        }
        return true;
    }
}
