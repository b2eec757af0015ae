package io.evenkeel.core.health;

import io.evenkeel.core.health.event.Ballot;
import io.evenkeel.core.health.event.Vote;
import io.evenkeel.core.health.policy.Consequence;
import io.evenkeel.core.health.policy.NodePolicy;
import java.util.function.Predicate;

/**
 * Distinguishes a JOINING node that has run and failed from one that is still starting. Both fail their probes, but
 * only the first needs an alert.
 */
record Startup(NodeHealth node, Ballot ballot, NodePolicy policy) {

    /**
     * Returns whether a majority votes the node dead, although it has run. It has run if it has responded to a probe,
     * or if it has joined its cluster and left it again. Without a list of members, a restarted node is dead once its
     * scheduled probes reach the threshold. Re-probes are not enough then, because a node may open its HTTP port
     * shortly after it has joined.
     */
    boolean hasDied() {
        if (node.downSince() == null || !majority(this::isDead)) {
            return false;
        }
        boolean diedAfterResponse = ballot.votes()
                .stream()
                .anyMatch(votes(tally -> ResultHistory.hasSuccess(tally.history()) && isDead(tally)));
        if (diedAfterResponse) {
            return true;
        }
        for (var life : node.lifeSigns()) {
            if (life.kind() == LifeSign.Kind.MEMBERSHIP) {
                return !life.alive() && (node.hasFlapped() || node.target().member().id() != null);
            }
        }
        return node.hasFlapped()
                && majority(tally -> ResultHistory.allowed(tally.history(), policy) == Consequence.REPLACE);
    }

    /** Returns whether the node alternates so quickly that it reaches neither the threshold for UP nor for DOWN. */
    boolean keepsFailing() {
        return majority(tally -> ResultHistory.deaths(tally.history(), policy) >= policy.flapping().high());
    }

    private boolean isDead(NodeTally tally) {
        return tally.allowed(policy) == Consequence.REPLACE;
    }

    private boolean majority(Predicate<NodeTally> wanted) {
        return ballot.decides(votes(wanted));
    }

    /** Matches the votes that count and whose tally is wanted. */
    private Predicate<Vote> votes(Predicate<NodeTally> wanted) {
        return vote -> {
            var tally = node.tally(vote.vantage());
            return vote.isCounted() && tally != null && wanted.test(tally);
        };
    }
}
