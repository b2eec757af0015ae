package io.evenkeel.core.health.event;

import io.evenkeel.core.cluster.Regions;
import io.evenkeel.core.health.event.Vote.State;
import io.evenkeel.core.health.policy.HealthPolicy;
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
 * The votes of all expected vantages on one target.
 *
 * @param votes one for each expected vantage; SILENT if it has not reported
 * @param majority votes that are needed for a decision
 * @param zonesNeeded zones that these must come from: two if the vantages are in two or more
 */
public record Ballot(List<Vote> votes, int majority, int zonesNeeded) {

    public static final Set<State> DOWN = EnumSet.of(State.DOWN, State.CONFIRMED_DOWN);
    public static final Set<State> FAILING = EnumSet.of(State.FAILING, State.DOWN, State.CONFIRMED_DOWN);
    public static final Set<State> UP = EnumSet.of(State.UP);
    public static final Set<State> ANSWERING = EnumSet.of(State.UP, State.RECOVERING);
    static final Set<State> MUTE = EnumSet.of(State.SILENT, State.UNRELIABLE, State.CANNOT_JUDGE);

    /** @param votes one per expected vantage */
    public static Ballot of(List<Vote> votes) {
        long zones = votes.stream().map(Vote::zone).distinct().count();
        int majority = HealthPolicy.majority(votes.size());
        return new Ballot(List.copyOf(votes), majority, majority > 1 && zones > 1 ? 2 : 1);
    }

    public int count(Set<State> wanted) {
        return (int) votes.stream().filter(vote -> wanted.contains(vote.state())).count();
    }

    /** Votes that are neither silent nor doubted. */
    public int live() {
        return votes.size() - count(MUTE);
    }

    public boolean liveMajority() {
        return !votes.isEmpty() && live() >= majority;
    }

    /**
     * Since when a majority sees the failure, or the first vantage if there is no majority. So one vantage that has
     * been cut off for hours does not date a failure that all see now.
     *
     * @param begun start of the failure for each vantage that sees it, sorted
     */
    public Optional<Instant> sinceMajority(List<Instant> begun) {
        if (begun.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(begun.size() < majority ? begun.getFirst() : begun.get(majority - 1));
    }

    /** Whether a majority has one of these votes. */
    public boolean decides(Set<State> wanted) {
        return decides(vote -> wanted.contains(vote.state()));
    }

    /** The one rule for majorities: enough vantages, from enough zones. */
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

    /** The Regions that these votes come from. {@link Regions#OUTSIDE_OF_AWS} counts as one. */
    public static SortedSet<String> regions(List<Vote> votes) {
        return votes.stream().map(vote -> Regions.ofZone(vote.zone())).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Names of the vantages that vote DOWN. */
    public static List<String> downVoters(List<Vote> votes) {
        return votes.stream().filter(vote -> DOWN.contains(vote.state())).map(Vote::vantage).toList();
    }

    /** Whether a majority votes DOWN, but too few of these vantages still have a vote to make one. */
    public boolean replacesOneOf(List<String> earlier) {
        return decides(DOWN) && !decides(vote -> vote.isCounted() && earlier.contains(vote.vantage()));
    }

    /** Whether a majority votes DOWN, and from other Regions than these vantages are in. */
    public boolean differsInRegionsFrom(List<String> earlier) {
        return decides(DOWN) && !regionsOf(downVoters(votes)).equals(regionsOf(earlier));
    }

    private SortedSet<String> regionsOf(List<String> vantages) {
        return regions(votes.stream().filter(vote -> vantages.contains(vote.vantage())).toList());
    }

    /** Such as {@code 2 of 3 vantages DOWN}. */
    public String tally(Set<State> wanted, String called) {
        return count(wanted) + " of " + votes.size() + " vantages " + called;
    }

    /** Such as {@code 1 of 3 vantages report, 2 needed}. */
    public String reporting() {
        int doubted = count(EnumSet.of(State.UNRELIABLE));
        int blind = count(EnumSet.of(State.CANNOT_JUDGE));
        return live() + " of " + votes.size() + " vantages report, " + majority + " needed"
                + (doubted == 0 ? "" : "; " + doubted + " unreliable")
                + (blind == 0 ? "" : "; " + blind + " cannot judge it");
    }
}
