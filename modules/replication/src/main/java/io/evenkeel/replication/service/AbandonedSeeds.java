package io.evenkeel.replication.service;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.seed.SeedCleanup;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the seeds that were running in a cluster when it received the traffic, and deletes their snapshots once the
 * other cluster responds. It works in the background, because that cluster may hang. Thread-safe.
 */
final class AbandonedSeeds implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AbandonedSeeds.class);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(5);

    private final SeedCleanup cleanup;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile List<String> warnings = List.of();

    /** Starts at once. The target of the cleanup must be the active cluster. */
    AbandonedSeeds(SeedCleanup cleanup) {
        this.cleanup = cleanup;
        Thread.ofVirtual().name("abandoned-seeds").start(this::run);
    }

    /** Returns a message for each snapshot that could not be deleted. */
    List<String> warnings() {
        return warnings;
    }

    private void run() {
        try {
            boolean isDone = false;
            while (!isDone) {
                isDone = attempt() || closed.await(RETRY_AFTER.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean attempt() throws InterruptedException {
        try {
            cleanup.endAll();
            warnings = cleanup.deleteSnapshots(cleanup.clusters().store().readSeeds());
            return warnings.isEmpty();
        } catch (ClusterException failed) {
            LOG.atDebug()
                    .addKeyValue("error", failed.getMessage())
                    .log("failed to end the seeds of the active cluster");
            return false;
        }
    }

    @Override
    public void close() {
        cleanup.clusters().limits().stop();
        closed.countDown();
    }
}
