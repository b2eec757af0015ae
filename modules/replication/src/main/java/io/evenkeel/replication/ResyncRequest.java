package io.evenkeel.replication;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.cluster.ConcurrencyLimits;

/** An operator's request to resync one name. The generations of a data stream share it. Thread-safe. */
final class ResyncRequest {

    private boolean isDone;

    /** Runs the resync, unless it has succeeded before. */
    synchronized void runOnce(ConcurrencyLimits.Work resync) throws ClusterException, InterruptedException {
        if (!isDone) {
            resync.run();
            isDone = true;
        }
    }
}
