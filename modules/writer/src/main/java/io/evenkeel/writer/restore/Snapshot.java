package io.evenkeel.writer.restore;

import io.evenkeel.elasticsearch.index.Rollover;
import io.evenkeel.writer.QueuedCopy;
import io.evenkeel.writer.checkpoint.Checkpoint;
import io.evenkeel.writer.checkpoint.CheckpointLog;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * A complete snapshot. Its times come from the clock of the cluster that took it.
 *
 * @param indices the names of its indices and data streams
 */
public record Snapshot(String name, String uuid, Instant startedAt, Instant endedAt, List<String> indices) {

    private static final String ROLLOVERS = "-*";

    /**
     * Returns the names under which a snapshot of either cluster may list a queued index. {@code logs-*} stands for the
     * rollover indices of {@code logs}.
     */
    static List<String> namesOf(QueuedCopy copy, CheckpointLog checkpoints) throws InterruptedException {
        var names = new ArrayList<String>();
        for (var each : List.of(copy.peer(), copy)) {
            checkpoints.last(each)
                    .map(Checkpoint::index)
                    .filter(index -> !index.startsWith(".ds-") && !index.equals(copy.index().name()))
                    .map(index -> copy.index().appends() ? Rollover.stem(index) + ROLLOVERS : index)
                    .ifPresent(names::add);
        }
        names.add(copy.index().name());
        return names;
    }

    /** Returns the snapshot's indices for the first of these names that matches, or an empty list if none does. */
    List<String> select(List<String> names) {
        return names.stream()
                .map(name -> indices.stream()
                        .filter(index -> name.equals(index) || name.equals(Rollover.stem(index) + ROLLOVERS))
                        .toList())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
    }
}
