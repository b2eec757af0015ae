package io.evenkeel.elasticsearch;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;

/** Reads several indices at a time, because a read of a small index mostly waits for round trips. */
public final class Concurrently {

    /** Replication keeps as many reads in a cluster with its defaults. */
    public static final int READS = 8;

    @FunctionalInterface
    public interface Read<T, R> {
        R apply(T item) throws ClusterException, InterruptedException;
    }

    private Concurrently() {}

    /**
     * Returns the results in the order of the items.
     *
     * @throws ClusterException the failure of the first item that has one. The remaining items are then skipped
     */
    public static <T, R> List<R> map(Collection<T> items, int atOnce, Read<T, R> read) throws ClusterException {
        try (var threads = Executors.newFixedThreadPool(atOnce, Thread.ofVirtual().factory())) {
            var futures = items.stream().map(item -> threads.submit(() -> read.apply(item))).toList();
            try {
                var results = new ArrayList<R>();
                for (var future : futures) {
                    results.add(future.get());
                }
                return results;
            } catch (ExecutionException failed) {
                if (failed.getCause() instanceof ClusterException cause) {
                    throw cause;
                }
                throw new IllegalStateException("a read has failed: " + failed.getCause(), failed);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                threads.shutdownNow();
                throw new ClusterException(ClusterException.Kind.UNAVAILABLE, "the read was interrupted", interrupted);
            } finally {
                futures.forEach(future -> future.cancel(false));
            }
        }
    }
}
