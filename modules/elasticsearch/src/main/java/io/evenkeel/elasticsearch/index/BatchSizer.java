package io.evenkeel.elasticsearch.index;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.UnreadableResponseException;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Chooses how many documents the next request reads with their content, so that its response has about 2 MiB. Every
 * reader of documents uses it. For one thread.
 *
 * <p>
 * A cluster builds the whole response in its heap before it sends the first byte, and no API tells the size of a
 * document. So a limit on our side comes too late, and the previous batch says nothing about large documents that
 * follow small ones. Before a request for more than {@value #STRIDE} documents, the sizer therefore reads one random
 * document of every {@value #STRIDE}. A run of large documents that is twice as long cannot escape this sample.
 */
public final class BatchSizer {

    static final int STRIDE = 32;

    private static final int BATCH_BYTES = 2 << 20;
    /** The most that a batch may have if all its documents turn out to be as large as the largest one seen. */
    private static final int WORST_BYTES = 32 << 20;
    private static final int GROWTH = 4;
    /** The first batch is small, because nothing is known about the documents yet. */
    private static final int FIRST_SIZE = STRIDE / GROWTH;

    /** Lists the next documents without reading their content. */
    @FunctionalInterface
    public interface Lister<K> {
        /** Returns the keys of at most {@code limit} documents, in the order in which they will be read. */
        List<K> list(int limit) throws ClusterException;
    }

    /** Reads the content of a few documents. */
    @FunctionalInterface
    public interface Sampler<K> {
        /** Returns the size in bytes of each document that exists. */
        List<Integer> measure(List<K> keys) throws ClusterException;
    }

    private final int maxSize;
    private int size;

    /** @param maxSize the most documents in one batch; at least 1 */
    public BatchSizer(int maxSize) {
        this.maxSize = maxSize;
        size = Math.min(FIRST_SIZE, maxSize);
    }

    /** Returns the size of the next batch, which is at least 1. It may exceed the number of remaining documents. */
    public <K> int next(Lister<K> lister, Sampler<K> sampler) throws ClusterException {
        if (size <= STRIDE) {
            return size;
        }
        var keys = lister.list(size);
        // One more than there are, so that the caller can tell from the result that nothing follows.
        size = Math.clamp(keys.size() + 1L, STRIDE, size);
        try {
            if (size > STRIDE) {
                size = Math.min(size, fitting(sampler.measure(sample(keys))));
            }
        } catch (UnreadableResponseException _) {
            size = FIRST_SIZE;
        }
        return size;
    }

    /** Random, so that no regular pattern of large documents can hide. The last key finds a run that begins late. */
    private static <K> List<K> sample(List<K> keys) {
        var strides = keys.stream().gather(Gatherers.windowFixed(STRIDE));
        return Stream
                .concat(strides.map(stride -> stride.get(ThreadLocalRandom.current().nextInt(stride.size()))),
                        Stream.of(keys.getLast()))
                .distinct()
                .toList();
    }

    /** Learns from a batch that was read. After a batch of few documents, the next one needs no sample. */
    public void record(List<Integer> bytes) {
        int grown =
                bytes.isEmpty() ? Math.min(size, STRIDE) : GROWTH * Math.max(bytes.size(), Math.min(size, FIRST_SIZE));
        size = Math.min(fitting(bytes), grown);
    }

    /** Call it after a batch was unreadable, or a cluster was too busy for it. */
    public void shrink() {
        size = Math.max(1, size / (2 * GROWTH));
    }

    private int fitting(List<Integer> bytes) {
        var sizes = bytes.stream().mapToInt(Integer::intValue).summaryStatistics();
        double documents =
                Math.min(BATCH_BYTES / (sizes.getAverage() + 1), WORST_BYTES / (Math.max(0, sizes.getMax()) + 1.0));
        return Math.clamp((long) documents, 1, maxSize);
    }
}
