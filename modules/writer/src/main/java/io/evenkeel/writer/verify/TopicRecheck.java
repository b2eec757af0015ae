package io.evenkeel.writer.verify;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.compare.Difference;
import io.evenkeel.elasticsearch.compare.IndexPair;
import io.evenkeel.elasticsearch.compare.Recheck;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Asks the topic which writes are in flight, so it never waits for a side that lags. It notes which offsets both sides
 * have applied before their documents are read. A document that differs is in flight if the topic has a record of it
 * from these offsets on. For one thread.
 */
public final class TopicRecheck implements Recheck {

    @FunctionalInterface
    public interface Applied {
        /** Offsets below which both indices have all records. */
        List<Long> read() throws ClusterException, InterruptedException;
    }

    private final TopicLookup topic;
    private final IndexPair pair;
    private final Applied applied;
    private List<Long> offsets = List.of();
    private long excused;

    public TopicRecheck(TopicLookup topic, IndexPair pair, Applied applied) {
        this.topic = topic;
        this.pair = pair;
        this.applied = applied;
    }

    /** Those of the last {@link #begin}. */
    List<Long> offsets() {
        return offsets;
    }

    @Override
    public void begin() throws ClusterException, InterruptedException {
        offsets = applied.read();
        pair.left().index().refresh();
        pair.right().index().refresh();
    }

    @Override
    public List<Difference> confirm(List<Difference> suspects) throws ClusterException, InterruptedException {
        var open = suspects.stream().map(suspect -> suspect.id().id()).collect(Collectors.toCollection(HashSet::new));
        if (!open.isEmpty()) {
            topic.readFrom(offsets, (id, _) -> open.remove(id));
        }
        var confirmed = suspects.stream().filter(suspect -> open.contains(suspect.id().id())).toList();
        excused += Difference.count(suspects) - Difference.count(confirmed);
        return confirmed;
    }

    /** How many documents were in flight, since the last call. */
    long takeExcused() {
        long count = excused;
        excused = 0;
        return count;
    }
}
