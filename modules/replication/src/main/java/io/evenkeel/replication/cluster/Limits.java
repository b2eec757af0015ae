package io.evenkeel.replication.cluster;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.rules.FailureCode;
import java.time.Duration;
import java.util.concurrent.Semaphore;

/** How much of the clusters' time all indices may take together, and whether they must stop. Thread-safe. */
public final class Limits {

    private static final int MAX_PAUSED_BYTES = 48 << 20;

    @FunctionalInterface
    public interface Work {

        void run() throws ClusterException, InterruptedException;
    }

    /** Fair, so that a long fill takes turns with the indices that only follow. */
    private final Semaphore batches;
    /** Of their own, so that a long search never delays new documents. */
    private final Semaphore searches;
    private final Semaphore pausedBytes = new Semaphore(MAX_PAUSED_BYTES);
    private volatile boolean isStopping;

    /** @param parallel how many shards copy a batch at a time. Half as many search for deletes */
    public Limits(int parallel) {
        batches = new Semaphore(parallel, true);
        searches = new Semaphore(Math.ceilDiv(parallel, 2), true);
    }

    public void runBatch(Work work) throws ClusterException, InterruptedException {
        run(batches, work);
    }

    /**
     * Sleeps inside {@link #runBatch}, and lets another shard work meanwhile, unless paused batches hold too much
     * memory.
     *
     * @param bytes the size of the documents that this batch holds
     */
    public void pauseBatch(Duration length, int bytes) throws InterruptedException {
        if (!pausedBytes.tryAcquire(bytes)) {
            Thread.sleep(length);
            return;
        }
        batches.release();
        try {
            Thread.sleep(length);
        } finally {
            batches.acquireUninterruptibly();
            pausedBytes.release(bytes);
        }
    }

    public void runSearch(Work work) throws ClusterException, InterruptedException {
        run(searches, work);
    }

    private void run(Semaphore permits, Work work) throws ClusterException, InterruptedException {
        permits.acquire();
        try {
            requireRunning();
            work.run();
        } finally {
            permits.release();
        }
    }

    /** Running work ends after its current batch, and closes its search contexts. */
    public void stop() {
        isStopping = true;
    }

    public void requireRunning() throws ClusterException {
        if (isStopping) {
            throw FailureCode.TRANSIENT.exception("the process is stopping");
        }
    }
}
