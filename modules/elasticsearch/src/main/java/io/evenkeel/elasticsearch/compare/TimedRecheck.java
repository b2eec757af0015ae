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
 * Waits for a replication that it knows nothing about. A difference is real if one side has kept its document for
 * {@code maxLag}, and the other side still has something else. For one thread.
 */
final class TimedRecheck implements Recheck {

    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(8);
    private static final Duration LONGEST_REFRESH = Duration.ofMinutes(1);

    private final IndexPair pair;
    private final Duration maxLag;
    private final Progress progress;
    private double undecided;
    /** After a whole chunk of real differences, waiting for each further one would only cost hours. */
    private boolean isClearlyDifferent;

    TimedRecheck(IndexPair pair, Duration maxLag, Progress progress) {
        this.pair = pair;
        this.maxLag = maxLag;
        this.progress = progress;
    }

    /** How many documents have kept changing on both sides, so that nothing is known about them. */
    long undecided() {
        return Math.round(undecided);
    }

    @Override
    public void begin() {
        // The wait begins when the suspects are known.
    }

    @Override
    public List<Difference> confirm(List<Difference> suspects) throws ClusterException, InterruptedException {
        var confirmed = confirm(suspects, Deadline.after(isClearlyDifferent ? Duration.ZERO : maxLag));
        isClearlyDifferent |= confirmed.size() > FullPass.CHUNK / 2;
        return confirmed;
    }

    /** @param deadline {@code maxLag} after the suspects were read */
    List<Difference> confirm(List<Difference> suspects, Deadline deadline)
            throws ClusterException, InterruptedException {
        var open = suspects.stream().collect(Collectors.toMap(Difference::id, first -> first));
        var moving = new HashSet<DocumentId>();
        // Several indices can only be read by a search.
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
     * How many more documents the left side had all the time; negative if the right side had more. A copy that follows
     * passes through the counts that its source had before, so their ranges overlap.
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

    /** Unlike a get, a search sees a write only after a refresh. */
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

    /** Pauses that grow. The last one ends at the deadline. */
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
