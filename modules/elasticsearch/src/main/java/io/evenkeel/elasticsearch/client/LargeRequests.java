package io.evenkeel.elasticsearch.client;

import io.evenkeel.elasticsearch.ClusterCall;
import io.evenkeel.elasticsearch.ClusterException;
import java.util.concurrent.Semaphore;

/**
 * Limits the bytes of the large requests and responses that one cluster handles at a time. A document cannot be split,
 * so each shard that is copied or compared could otherwise hold one of 32 MiB in the heap of the same node. Ordinary
 * batches never wait, because their callers bound their number. Thread-safe.
 */
public final class LargeRequests {

    /** Twice the size that a batch aims at. */
    private static final int LARGEST_ORDINARY = 4 << 20;
    /** The size of the largest document that replication can read. */
    private static final int MAX_BYTES = 32 << 20;

    private final Semaphore free = new Semaphore(MAX_BYTES, true);

    /** Sends a request, after waiting for its turn if the request or its response has many bytes. */
    public <T> T send(long bytes, ClusterCall<T> request) throws ClusterException {
        if (bytes <= LARGEST_ORDINARY) {
            return request.send();
        }
        int share = (int) Math.min(bytes, MAX_BYTES);
        // The wait ends, because each request before this one has a timeout.
        free.acquireUninterruptibly(share);
        try {
            return request.send();
        } finally {
            free.release(share);
        }
    }
}
