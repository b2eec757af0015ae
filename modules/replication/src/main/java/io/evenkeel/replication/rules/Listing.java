package io.evenkeel.replication.rules;

import io.evenkeel.elasticsearch.ClusterException;
import java.util.List;
import java.util.Map;

/**
 * The ids and sequence numbers of one shard, at one point in time. Ranges are in ascending order, and do not overlap.
 */
public interface Listing {

    @FunctionalInterface
    interface Visitor {

        void visit(List<Hit> page) throws ClusterException, InterruptedException;
    }

    /** So few ranges are cheap to count, however many documents they have. More should be small together. */
    int CHEAP_RANGES = 8;

    /** The number of documents up to this sequence number. It is cheap if few documents are newer. */
    long countUpTo(long seqNo) throws ClusterException, InterruptedException;

    /** The number of documents in each range. */
    List<Long> count(List<SeqNoRange> ranges) throws ClusterException, InterruptedException;

    /**
     * Up to {@code size} documents that are spread over the ranges.
     *
     * @param documents about how many the ranges have; at least 1
     */
    List<Hit> sample(List<SeqNoRange> ranges, long documents, int size) throws ClusterException, InterruptedException;

    /** The sequence numbers of those that exist. */
    Map<String, Long> lookUp(List<String> ids) throws ClusterException, InterruptedException;

    void list(List<SeqNoRange> ranges, Visitor visitor) throws ClusterException, InterruptedException;
}
