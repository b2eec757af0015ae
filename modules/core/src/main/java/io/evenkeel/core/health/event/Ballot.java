package io.evenkeel.core.health.event;

import io.evenkeel.core.cluster.Regions;
import io.evenkeel.core.health.event.Vote.State;
import io.evenkeel.core.health.policy.Quorum;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The votes of all expected vantage points on one node or cluster, and the majority rule that applies to them.
 *
 * @param votes one vote per expected vantage point; SILENT if it has not reported
 * @param majority the number of votes needed for a decision
 * @param zonesNeeded the number of zones that those votes must come from: two if the vantage points span two or more
 */
public record Ballot(List<Vote> votes, int majority, int zonesNeeded) {

    public static final Set<State> DOWN = EnumSet.of(State.DOWN, State.CONFIRMED_DOWN);
    public static final Set<State> FAILING = EnumSet.of(State.FAILING, State.DOWN, State.CONFIRMED_DOWN);
    public static final Set<State> UP = EnumSet.of(State.UP);
    public static final Set<State> ANSWERING = EnumSet.of(State.UP, State.RECOVERING);
    static final Set<State> MUTE = EnumSet.of(State.SILENT, State.UNRELIABLE, State.CANNOT_JUDGE);

    /**
     * Creates a ballot, and computes how many votes and zones a decision needs.
     *
     * @param votes one vote per expected vantage point
     * @param reports selects the vantage points that have a vote
     */
    public static Ballot of(List<Vote> votes, Quorum quorum, Predicate<Vote> reports) {
        var eligible = quorum == Quorum.REPORTING ? votes.stream().filter(reports).toList() : votes;
        int majority = quorum.majority(votes.size(), eligible.size());
        long zones = eligible.stream().map(Vote::zone).distinct().count();
        return new Ballot(List.copyOf(votes), majority, majority > 1 && zones > 1 ? 2 : 1);
    }

    public int count(Set<State> wanted) {
        return (int) votes.stream().filter(vote -> wanted.contains(vote.state())).count();
    }

    /** Returns the number of votes that count. */
    public int live() {
        return votes.size() - count(MUTE);
    }

    public boolean liveMajority() {
        return !votes.isEmpty() && live() >= majority;
    }

    /**
     * Returns since when a majority has seen the failure or, without a majority, since when the first vantage point
     * has. This keeps one vantage point that has been cut off for hours from backdating a failure that all of them see
     * now.
     *
     * @param begun when the failure began for each vantage point that sees it, in ascending order
     */
    public Optional<Instant> sinceMajority(List<Instant> begun) {
        if (begun.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(begun.size() < majority ? begun.getFirst() : begun.get(majority - 1));
    }

    /** Returns whether a majority has cast one of these votes. */
    public boolean decides(Set<State> wanted) {
        return decides(vote -> wanted.contains(vote.state()));
    }

    /** Returns whether enough vantage points, from enough zones, match. This is the only definition of a majority. */
    public boolean decides(Predicate<Vote> wanted) {
        var zones = new HashSet<String>();
        int count = 0;
        for (var vote : votes) {
            if (wanted.test(vote)) {
                count++;
                zones.add(vote.zone());
            }
        }
        return count >= majority && zones.size() >= zonesNeeded;
    }

    /** Returns the Regions that these votes come from. {@link Regions#OUTSIDE_OF_AWS} counts as one Region. */
    public static SortedSet<String> regions(List<Vote> votes) {
        return votes.stream().map(vote -> Regions.ofZone(vote.zone())).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the names of the vantage points that vote DOWN. */
    public static List<String> downVoters(List<Vote> votes) {
        return votes.stream().filter(vote -> DOWN.contains(vote.state())).map(Vote::vantage).toList();
    }

    /**
     * Returns whether the majority for DOWN now depends on other vantage points than before: a majority votes DOWN, but
     * too few of the {@code earlier} voters still have a vote to form a majority.
     */
    public boolean replacesOneOf(List<String> earlier) {
        return decides(DOWN) && !decides(vote -> vote.isCounted() && earlier.contains(vote.vantage()));
    }

    /** Returns whether a majority votes DOWN from a different set of Regions than the {@code earlier} voters. */
    public boolean differsInRegionsFrom(List<String> earlier) {
        return decides(DOWN) && !regionsOf(downVoters(votes)).equals(regionsOf(earlier));
    }

    private SortedSet<String> regionsOf(List<String> vantages) {
        return regions(votes.stream().filter(vote -> vantages.contains(vote.vantage())).toList());
    }

    /** Formats a count of votes, such as {@code 2 of 3 vantages DOWN}. */
    public String tally(Set<State> wanted, String called) {
        return count(wanted) + " of " + votes.size() + " vantages " + called;
    }

    /** Describes how many vantage points report, such as {@code 1 of 3 vantages report, 2 needed}. */
    public String reporting() {
        int unreliable = count(EnumSet.of(State.UNRELIABLE));
        int blind = count(EnumSet.of(State.CANNOT_JUDGE));
        return live() + " of " + votes.size() + " vantages report, " + majority + " needed"
                + (unreliable == 0 ? "" : "; " + unreliable + " unreliable")
                + (blind == 0 ? "" : "; " + blind + " cannot evaluate it");
    }
}
