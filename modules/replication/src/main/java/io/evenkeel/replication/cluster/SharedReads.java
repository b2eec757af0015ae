package io.evenkeel.replication.cluster;

import static java.util.Objects.requireNonNull;

import io.evenkeel.elasticsearch.ClusterCall;
import io.evenkeel.elasticsearch.ClusterException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Lets threads that need the same read at the same time share one request. Each shard reads the statistics of its whole
 * index, so without this, a round would cost the square of the number of shards. Thread-safe.
 *
 * <p>
 * <b>A thread gets only the result of a request that began after its call.</b> The proofs of replication depend on that
 * order.
 */
final class SharedReads<T> {

    private final Map<String, Turns<T>> byKey = new ConcurrentHashMap<>();

    private static final class Turns<T> {

        /** It is fair, so that a thread takes its result before a later one begins the next request. */
        private final ReentrantLock lock = new ReentrantLock(true);
        private final AtomicLong begun = new AtomicLong();
        /** How many threads use this object. Only the map's own lock guards it. */
        private int users;
        private @Nullable T result;
        private @Nullable ClusterException failure;

        T read(ClusterCall<T> request) throws ClusterException {
            long earlier = begun.get();
            lock.lock();
            try {
                if (begun.get() == earlier || (result == null && failure == null)) {
                    send(request);
                }
                if (failure != null) {
                    throw failure;
                }
                return requireNonNull(result);
            } finally {
                lock.unlock();
            }
        }

        private void send(ClusterCall<T> request) {
            result = null;
            failure = null;
            begun.incrementAndGet();
            try {
                result = request.send();
            } catch (ClusterException failed) {
                failure = failed;
            }
        }
    }

    /** @param key equal keys must mean equal requests */
    T read(String key, ClusterCall<T> request) throws ClusterException {
        var turns = byKey.compute(key, (_, known) -> {
            var own = known == null ? new Turns<T>() : known;
            own.users++;
            return own;
        });
        try {
            return turns.read(request);
        } finally {
            byKey.compute(key, (_, _) -> --turns.users == 0 ? null : turns);
        }
    }
}
