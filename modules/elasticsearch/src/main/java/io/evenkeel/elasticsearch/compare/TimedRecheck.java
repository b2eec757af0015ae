package io.evenkeel.elasticsearch.compare;

import static java.util.Objects.requireNonNull;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.elasticsearch.index.DocumentId;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Confirms differences by waiting, for a replication whose progress is unknown. A difference is real if one index has
 * kept its version of the document for {@code maxLag}, and the other index still differs. Not thread-safe.
 */
final class TimedRecheck implements Recheck {

    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(8);
    private static final Duration LONGEST_REFRESH = Duration.ofMinutes(1);

    private final IndexPair pair;
    private final Duration maxLag;
    private final Progress progress;
    private double undecided;
    /**
     * Whether more than half of a full chunk of suspects was confirmed. Later chunks are then rechecked without waiting
     * for {@code maxLag}, because the waits could add up to hours.
     */
    private boolean isClearlyDifferent;

    TimedRecheck(IndexPair pair, Duration maxLag, Progress progress) {
        this.pair = pair;
        this.maxLag = maxLag;
        this.progress = progress;
    }

    /** Returns the number of documents that could not be judged, because they kept changing in both indices. */
    long undecided() {
        return Math.round(undecided);
    }

    @Override
    public void begin() {
        // Nothing to record, because the wait begins only when the suspects are known.
    }

    @Override
    public List<Difference> confirm(List<Difference> suspects) throws ClusterException, InterruptedException {
        var confirmed = confirm(suspects, Deadline.after(isClearlyDifferent ? Duration.ZERO : maxLag));
        isClearlyDifferent |= confirmed.size() > FullPass.CHUNK / 2;
        return confirmed;
    }

    /**
     * Rereads the suspected documents until the deadline, and returns the differences that are confirmed.
     *
     * @param deadline {@code maxLag} after the suspects were read
     */
    List<Difference> confirm(List<Difference> suspects, Deadline deadline)
            throws ClusterException, InterruptedException {
        var open = suspects.stream().collect(Collectors.toMap(Difference::id, first -> first));
        var moving = new HashSet<DocumentId>();
        // An alias or a data stream with several indices can only be read with a search, so also wait for a refresh.
        for (var wait = new Wait(pair.left().index().appends() ? afterRefresh(deadline) : deadline); !open.isEmpty()
                && wait.next();) {
            var now = pair.findSuspects(List.copyOf(open.keySet()));
            open.keySet().retainAll(Set.copyOf(Difference.ids(now)));
            now.stream()
                    .filter(again -> hasMoved(requireNonNull(open.get(again.id())), again))
                    .forEach(again -> moving.add(again.id()));
        }
        undecided += open.values()
                .stream()
                .filter(first -> moving.contains(first.id()))
                .mapToDouble(Difference::weight)
                .sum();
        open.keySet().removeAll(moving);
        return List.copyOf(open.values());
    }

    private static boolean hasMoved(Difference first, Difference again) {
        return !Objects.equals(first.left(), again.left()) && !Objects.equals(first.right(), again.right());
    }

    /**
     * Returns how many more documents the left index had throughout the wait, or a negative number if the right index
     * had more. A lagging copy passes through the counts that its source had earlier, so the result is 0 as soon as
     * their ranges overlap.
     *
     * @param deadline {@code maxLag} after the first counts were read
     */
    long confirmSurplus(IndexPair.Sizes first, Deadline deadline) throws ClusterException, InterruptedException {
        var left = LongStream.of(first.left()).summaryStatistics();
        var right = LongStream.of(first.right()).summaryStatistics();
        var wait = new Wait(afterRefresh(deadline));
        while (distance(left, right) != 0 && wait.next()) {
            var now = pair.count();
            left.accept(now.left());
            right.accept(now.right());
        }
        return distance(left, right);
    }

    /** Extends a deadline by the refresh interval. Unlike a get, a search sees a write only after a refresh. */
    private Deadline afterRefresh(Deadline deadline) {
        var longer = Stream.of(pair.left(), pair.right())
                .flatMap(side -> Stream.ofNullable(side.storage().refreshInterval()))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        return deadline.plus(Collections.min(List.of(longer, LONGEST_REFRESH)));
    }

    private static long distance(LongSummaryStatistics left, LongSummaryStatistics right) {
        return Math.clamp(0, left.getMin() - right.getMax(), left.getMax() - right.getMin());
    }

    /** An exponential backoff whose last pause ends at the deadline. */
    private final class Wait {

        private final Deadline deadline;
        private Duration pause = FIRST_PAUSE;
        private boolean hasEnded;

        Wait(Deadline deadline) {
            this.deadline = deadline;
        }

        boolean next() throws InterruptedException {
            if (hasEnded) {
                return false;
            }
            Thread.sleep(Collections.min(List.of(pause, deadline.left())));
            if (pause.compareTo(Duration.ofSeconds(1)) >= 0) {
                progress.report(pair.left().index().name() + ": waiting for writes in flight",
                        maxLag.minus(deadline.left()).toMillis(), maxLag.toMillis() + 1);
            }
            pause = Collections.min(List.of(pause.multipliedBy(2), LONGEST_PAUSE));
            hasEnded = deadline.hasPassed();
            return true;
        }
    }
}
