package io.evenkeel.elasticsearch.compare;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.elasticsearch.index.DocumentReader;
import io.evenkeel.elasticsearch.index.Storage;
import io.evenkeel.elasticsearch.index.StoredDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Scrolls through all shards of two indices concurrently, and passes the pages to the calling thread through a bounded
 * queue. Not reusable.
 */
final class ParallelScroll {

    /**
     * How many shards of each index are scrolled at a time. Each of these scrolls holds one search context in the
     * cluster.
     */
    static final int READERS_PER_SIDE = 2;
    private static final long POLL_MILLIS = 50;

    /**
     * One batch of documents from a shard of the left or the right index.
     *
     * @param hasContent false if only the ids and versions were read
     */
    record Page(boolean isLeft, boolean hasContent, List<Map.Entry<DocumentId, StoredDocument>> documents) {}

    @FunctionalInterface
    interface Visitor {
        void visit(Page page) throws ClusterException, InterruptedException;
    }

    private final IndexPair pair;
    private final boolean withContent;
    private final BlockingQueue<Page> pages = new ArrayBlockingQueue<>(2 * READERS_PER_SIDE);
    /** Signals the reader threads to stop. An interrupt would prevent them from closing their search contexts. */
    private volatile boolean stopped;

    ParallelScroll(IndexPair pair, boolean withContent) {
        this.pair = pair;
        this.withContent = withContent;
    }

    void read(Visitor visitor) throws ClusterException, InterruptedException {
        try (var threads =
                Executors.newThreadPerTaskExecutor(Thread.ofPlatform().name("compare-", 0).daemon().factory())) {
            try {
                var readers = new ArrayList<Future<Boolean>>();
                for (var side : List.of(pair.left(), pair.right())) {
                    var shards = new ConcurrentLinkedQueue<>(side.storage().shards());
                    IntStream.range(0, READERS_PER_SIDE)
                            .forEach(_ -> readers.add(threads.submit(() -> read(side, shards))));
                }
                while (isReading(readers) || !pages.isEmpty()) {
                    var page = pages.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
                    if (page != null) {
                        visitor.visit(page);
                    }
                }
            } finally {
                stopped = true;
            }
        }
    }

    private static boolean isReading(List<Future<Boolean>> readers) throws ClusterException {
        // Check for completion before checking for failures, so that no failure goes unnoticed.
        boolean isReading = !readers.stream().allMatch(Future::isDone);
        for (var reader : readers) {
            if (reader.state() == Future.State.FAILED) {
                if (reader.exceptionNow() instanceof ClusterException failed) {
                    throw failed;
                }
                throw new IllegalStateException("failed to read a shard: " + reader.exceptionNow(),
                        reader.exceptionNow());
            }
        }
        return isReading;
    }

    private boolean read(DocumentReader side, Queue<Storage.Shard> shards)
            throws ClusterException, InterruptedException {
        for (var shard = shards.poll(); shard != null && !stopped; shard = shards.poll()) {
            scroll(side, shard);
        }
        return !stopped;
    }

    private void scroll(DocumentReader side, Storage.Shard shard) throws ClusterException, InterruptedException {
        side.scroll(shard, pair.scope(), withContent, (documents, hasContent) -> {
            var page = new Page(side.equals(pair.left()), hasContent, documents);
            boolean isTaken = false;
            while (!isTaken && !stopped) {
                isTaken = pages.offer(page, POLL_MILLIS, TimeUnit.MILLISECONDS);
            }
            return !stopped;
        });
    }
}
