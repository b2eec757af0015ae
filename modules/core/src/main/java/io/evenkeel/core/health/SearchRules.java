package io.evenkeel.core.health;

import io.evenkeel.core.health.SearchWindow.Counts;
import io.evenkeel.core.health.event.Ballot;
import io.evenkeel.core.health.event.SearchQuality;
import io.evenkeel.core.health.event.SearchQuality.Finding;
import io.evenkeel.core.health.event.Vote;
import io.evenkeel.core.health.policy.SearchPolicy;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Derives the {@link SearchQuality} of a cluster from the search windows of its vantage points. Each condition needs a
 * majority, and the first matching row wins.
 *
 * <pre>
 * FAILING    more than maxBadPercent failed, and bad searches have lasted for a window. Ends at half of that rate
 * SLOW       the same, for failed and slow searches together
 * BAD_NODES  a node has the score of four consecutive bad searches. Ends when its score is 0
 * </pre>
 *
 * @param windows the windows of the vantage points that have a vote, by name
 * @param before the quality that was published last, or null if none was
 */
record SearchRules(Map<String, SearchWindow> windows, Ballot ballot, SearchPolicy policy,
        @Nullable SearchQuality before) {

    private static final int NAMED_NODES = 10;
    private static final int LATENCY_JITTER_MILLIS = 5;

    /** Returns the current search quality, or null unless a majority of the vantage points has sent test searches. */
    @Nullable
    SearchQuality measure() {
        if (!agreed(window -> window.total().searches() > 0)) {
            return null;
        }
        var nodes = badNodes();
        int failed = ofMajority(total -> total.percent(Counts::failed));
        return new SearchQuality(finding(nodes), failed, ofMajority(total -> total.percent(Counts::errors)),
                ofMajority(total -> total.percent(Counts::bad)) - failed,
                failed == 100 ? null : ofMajority(Counts::meanMillis), agreed(window -> window.recent().failed() > 0),
                nodes);
    }

    /** Returns whether {@code next} differs from the published quality by more than noise. */
    boolean isNews(@Nullable SearchQuality next) {
        if (before == null || next == null) {
            return !Objects.equals(before, next);
        }
        int was = Objects.requireNonNullElse(before.latencyMillis(), 0);
        int change = Math.abs(Objects.requireNonNullElse(next.latencyMillis(), 0) - was);
        return next.failedPercent() != before.failedPercent() || next.slowPercent() != before.slowPercent()
                || next.finding() != before.finding() || !next.badNodes().equals(before.badNodes())
                || next.errorPercent() != before.errorPercent() || next.stillFailing() != before.stillFailing()
                || change > Math.max(LATENCY_JITTER_MILLIS, was / 4);
    }

    /**
     * Returns a DOWN vote if too many test searches of the vantage point fail, so that the gates can check which
     * vantage points see the failures.
     */
    Vote voteOnFailures(Vote vote) {
        var window = windows.get(vote.vantage());
        return window != null && exceeds(window, Counts::failed, true)
                ? new Vote(vote.vantage(), vote.zone(), Vote.State.DOWN, window.badFor())
                : vote;
    }

    private Finding finding(List<String> badNodes) {
        var known = Finding.of(before);
        if (agreed(window -> exceeds(window, Counts::failed, known == Finding.FAILING))) {
            return Finding.FAILING;
        }
        if (agreed(window -> exceeds(window, Counts::bad, known.harmsClients()))) {
            return Finding.SLOW;
        }
        return badNodes.isEmpty() ? Finding.NONE : Finding.BAD_NODES;
    }

    private boolean exceeds(SearchWindow window, ToIntFunction<Counts> part, boolean already) {
        int percent = window.total().percent(part);
        return already ? 2 * percent > policy.maxBadPercent() : window.staysBad() && percent > policy.maxBadPercent();
    }

    private List<String> badNodes() {
        return windows.values()
                .stream()
                .flatMap(window -> window.suspects().keySet().stream())
                .distinct()
                .sorted()
                .filter(this::isBad)
                .limit(NAMED_NODES)
                .toList();
    }

    private boolean isBad(String node) {
        int needed = before != null && before.badNodes().contains(node) ? 1 : SearchWindow.BAD_NODE;
        return agreed(window -> window.score(node) >= needed);
    }

    /** Returns the highest value that a majority of the vantage points reaches. */
    private int ofMajority(ToIntFunction<Counts> number) {
        return windows.values()
                .stream()
                .map(SearchWindow::total)
                .mapToInt(number)
                .filter(value -> agreed(window -> number.applyAsInt(window.total()) >= value))
                .max()
                .orElse(0);
    }

    private boolean agreed(Predicate<SearchWindow> condition) {
        return ballot.decides(vote -> {
            var window = windows.get(vote.vantage());
            return window != null && condition.test(window);
        });
    }
}
