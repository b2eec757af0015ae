package io.evenkeel.replication;

import io.evenkeel.replication.IndexStatus.State;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Shows the generations of a data stream as one name. No I/O. */
final class StreamStatus {

    /** A stream has the first of these states that one of its generations has. */
    private static final List<State> WORST_FIRST = List.of(State.STOPPED, State.REFUSED, State.WAITING, State.SYNCING,
            State.INCOMPLETE, State.FOLLOWING, State.CLOSED, State.DELETED);

    private StreamStatus() {}

    /** Returns one status for each label, sorted by it. */
    static List<IndexStatus> merge(Collection<IndexStatus> indices, UnaryOperator<String> label) {
        var byLabel = indices.stream()
                .collect(Collectors.groupingBy(index -> label.apply(index.index()), TreeMap::new, Collectors.toList()));
        return byLabel.entrySet().stream().map(each -> merge(each.getKey(), each.getValue())).toList();
    }

    private static IndexStatus merge(String name, List<IndexStatus> generations) {
        var worst = Collections.min(generations, Comparator.comparingInt(index -> WORST_FIRST.indexOf(index.state())));
        if (worst.index().equals(name) && generations.size() == 1) {
            return worst;
        }
        var failure = worst.failure();
        if (failure != null
                && generations.stream().anyMatch(index -> !Objects.equals(index.failure(), worst.failure()))) {
            failure = failure.code().because(worst.index() + ": " + failure.message());
        }
        var differences = generations.stream()
                .flatMap(index -> index.differences().stream().map(difference -> index.index() + ": " + difference))
                .limit(IndexStatus.EXAMPLES);
        return new IndexStatus(name, worst.state(), sum(generations), failure, differences.toList());
    }

    /** A search of the stream finds nothing in a generation that is closed or deleted. */
    private static IndexStatus.Progress sum(List<IndexStatus> generations) {
        var all = generations.stream()
                .filter(index -> index.state() != State.CLOSED && index.state() != State.DELETED)
                .map(IndexStatus::progress)
                .toList();
        return new IndexStatus.Progress(all.stream().mapToLong(IndexStatus.Progress::documents).sum(),
                all.stream().mapToLong(IndexStatus.Progress::copiedWrites).sum(),
                all.stream().mapToLong(IndexStatus.Progress::writes).sum(),
                all.stream().flatMap(each -> each.shards().stream()).toList(),
                all.stream().mapToLong(IndexStatus.Progress::rejected).sum(),
                all.stream().flatMap(each -> each.examples().stream()).limit(IndexStatus.EXAMPLES).toList(), false);
    }
}
