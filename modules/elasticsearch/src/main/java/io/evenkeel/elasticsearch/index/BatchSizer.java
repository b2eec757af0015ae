package io.evenkeel.elasticsearch.index;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.UnreadableResponseException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses how many documents the next request reads with their content, aiming at a response of about 2 MiB. Every
 * reader of documents uses it. Not thread-safe.
 *
 * <p>
 * A cluster builds the whole response in its heap before it sends the first byte. So a limit in the client comes too
 * late, and the previous batch says nothing about large documents that follow small ones. The sizer therefore looks
 * ahead. Where the {@link SizeScript} runs, it knows the size of every document. Elsewhere it reads samples, each
 * denser than the one before, until the last has one of any {@value #FEW} consecutive documents. So no request, not
 * even a sample, reads more than {@value #FEW} documents of a run of large ones before the sizer has seen one of them.
 */
public final class BatchSizer {

    /** How many documents a request may read without a sample. The samples read about a sixth more than the batches. */
    static final int FEW = 8;
    static final int BATCH_BYTES = 2 << 20;
    /**
     * The maximum number of bytes in a batch, assuming that all of its documents are as large as the largest one seen.
     */
    static final int WORST_BYTES = 32 << 20;

    /** Replaces {@link #FEW} until a batch was readable, because all documents of an index may be large. */
    private static final int FEW_AT_FIRST = 2;
    /** The gap in a sample that only needs to find vectors. A vector has less than 100 KB. */
    private static final int GAP_FOR_VECTORS = 128;
    /** The limit of the first batch. It is small, because measuring a document costs about as much as reading it. */
    private static final int FIRST_LIMIT = 64;
    private static final int GROWTH = 4;
    /** The room for documents that become searchable after the listing, so that a busy shard reaches its end. */
    private static final int LATE_DOCUMENTS = 32;

    /** The documents that remain to be read, in the order in which they will be read. */
    public interface Remaining<K> {

        /** Returns whether {@link #list} may know the sizes. If not, a few documents are read without a listing. */
        boolean canMeasure();

        /** Lists the first documents without reading their content. */
        Listing<K> list(int limit) throws ClusterException;

        /** Reads the content of these documents, and returns the size in bytes of each one that exists. */
        List<Integer> sample(List<K> keys) throws ClusterException;
    }

    /**
     * What the next request may read.
     *
     * @param size the maximum number of documents. It is 0 if none remains, and may exceed the remaining ones
     * @param last the last document to read, because those after it may be large; null if none is known to follow
     * @param bytes the expected size of the response; 0 if it is unknown
     */
    public record Batch<K>(int size, @Nullable K last, long bytes) {}

    private final int maxSize;
    private final RandomGenerator random;
    /** The maximum number of documents in the next batch. */
    private int limit;
    private int few = FEW_AT_FIRST;
    private int lastSize;
    private long lastAverage;
    private boolean isLastMeasured;

    /** @param maxSize the maximum number of documents per batch; at least 1 */
    public BatchSizer(int maxSize) {
        this(maxSize, new SplittableRandom());
    }

    BatchSizer(int maxSize, RandomGenerator random) {
        this.maxSize = maxSize;
        this.random = random;
        limit = Math.min(FIRST_LIMIT, maxSize);
    }

    /**
     * Chooses the next batch. Afterwards, call {@link #record} or {@link #shrink}.
     *
     * @param expected about how many documents remain at most
     * @param maxHits the maximum number of documents per request
     */
    public <K> Batch<K> next(Remaining<K> documents, long expected, int maxHits) throws ClusterException {
        while (true) {
            limit = Math.min(limit, maxHits);
            isLastMeasured = false;
            if (!documents.canMeasure() && (limit <= few || expected < few)) {
                lastSize = Math.min(limit, few);
                return new Batch<>(lastSize, null, lastSize * lastAverage);
            }
            var listing = documents.list(limit);
            try {
                return choose(listing, documents);
            } catch (UnreadableResponseException _) {
                shrink();
            }
        }
    }

    private <K> Batch<K> choose(Listing<K> listing, Remaining<K> documents) throws ClusterException {
        var keys = listing.keys();
        if (keys.isEmpty()) {
            return new Batch<>(0, null, 0);
        }
        lastSize = countFitting(listing.bytes());
        long average = 0;
        for (var sample : planSamples(listing.accuracy())) {
            var inBatch = sample.stream().filter(position -> position < lastSize).map(keys::get).toList();
            if (lastSize > few && !inBatch.isEmpty()) {
                var sizes = documents.sample(inBatch);
                lastSize = Math.min(lastSize, fitting(sizes));
                average = average(sizes);
            }
        }
        long bytes = Math.max(lastSize * average, listing.bytes().stream().limit(lastSize).mapToLong(b -> b).sum());
        var batch = lastSize == keys.size() && lastSize < limit && bytes <= BATCH_BYTES
                ? new Batch<K>(Math.min(limit, lastSize + LATE_DOCUMENTS), null, bytes)
                : new Batch<>(lastSize, keys.get(lastSize - 1), bytes);
        isLastMeasured = listing.accuracy() == Listing.Accuracy.EXACT;
        if (isLastMeasured) {
            // List about as many documents as will fit, so that few are measured twice.
            limit = Math.clamp(BATCH_BYTES / (average(listing.bytes()) + 1), 1, Math.min(GROWTH * limit, maxSize));
        } else if (lastSize < keys.size()) {
            limit = lastSize;
        }
        return batch;
    }

    /** Returns how many of the first documents fit into a batch. The first one always does. */
    private static int countFitting(List<Integer> bytes) {
        long total = bytes.getFirst();
        int count = 1;
        while (count < bytes.size() && total + bytes.get(count) <= BATCH_BYTES) {
            total += bytes.get(count);
            count++;
        }
        return count;
    }

    /** Returns the positions of the documents in each sample, starting with the sparsest sample. */
    private List<List<Integer>> planSamples(Listing.Accuracy accuracy) {
        int gap = switch (accuracy) {
            case EXACT -> Integer.MAX_VALUE;
            case WITHOUT_VECTORS -> GAP_FOR_VECTORS;
            case UNKNOWN -> FEW;
        };
        var samples = new ArrayList<List<Integer>>();
        if (accuracy == Listing.Accuracy.UNKNOWN || lastSize > gap) {
            samples.add(thin(IntStream.range(0, lastSize).boxed().toList(), gap));
            while (samples.getFirst().size() > few) {
                samples.addFirst(thin(samples.getFirst(), FEW));
            }
        }
        return samples;
    }

    /**
     * Keeps at least one of any {@code gap} consecutive positions. The steps vary, so that no regular pattern of large
     * documents can evade the sample.
     */
    private List<Integer> thin(List<Integer> positions, int gap) {
        int shortest = gap - gap / 4;
        var kept = new ArrayList<Integer>();
        int next = random.nextInt(Math.min(shortest, positions.size()));
        while (next < positions.size()) {
            kept.add(positions.get(next));
            next += random.nextInt(shortest, gap + 1);
        }
        return kept;
    }

    /** Returns whether the size of each document in the last batch was measured. */
    public boolean isLastMeasured() {
        return isLastMeasured;
    }

    /** Adjusts the next batch to the byte sizes of the documents in the batch that was read. */
    public void record(List<Integer> bytes) {
        few = FEW;
        lastAverage = average(bytes);
        if (!isLastMeasured) {
            limit = Math.min(fitting(bytes), GROWTH * limit);
        }
    }

    /**
     * Reduces the number of documents per batch. Call this after a batch was unreadable, or a cluster was too busy to
     * handle it.
     */
    public void shrink() {
        few = FEW_AT_FIRST;
        limit = Math.max(1, Math.min(limit, lastSize) / (2 * GROWTH));
    }

    /** Returns how many documents fit into a batch, if they are like these. */
    private int fitting(List<Integer> bytes) {
        long largest = bytes.stream().mapToLong(size -> size).max().orElse(0);
        return Math.clamp(Math.min(BATCH_BYTES / (average(bytes) + 1), WORST_BYTES / (largest + 1)), 1, maxSize);
    }

    private static long average(List<Integer> bytes) {
        return (long) bytes.stream().mapToInt(size -> size).average().orElse(0);
    }
}
