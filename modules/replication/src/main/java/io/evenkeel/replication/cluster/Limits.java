package io.evenkeel.replication.cluster;

import static java.util.Objects.requireNonNull;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.replication.rules.FailureCode;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;

/** How much of the clusters' time all indices may take together, and whether they must stop. Thread-safe. */
public final class Limits {

    private static final int MAX_PAUSED_BYTES = 48 << 20;

    @FunctionalInterface
    public interface Work {
        void run() throws ClusterException, InterruptedException;
    }

    /** Each kind of work waits in its own queue, so that long work never delays short work. */
    public enum Lane {
        /** The new documents of shards that have caught up before, and the checks and changes of indices. */
        FOLLOW(Duration.ofSeconds(1)),
        /** The initial sync or the rewind of a shard. */
        SYNC(Duration.ofSeconds(5)),
        /** The search for deletes in a shard. */
        SEARCH(Duration.ZERO),
        /** The same, if it took long the last time. */
        LONG_SEARCH(Duration.ZERO);

        /** For how long a shard may continue to copy while others wait. */
        private final Duration turn;

        Lane(Duration turn) {
            this.turn = turn;
        }
    }

    private final Map<Lane, Semaphore> permits = new EnumMap<>(Lane.class);
    private final Semaphore pausedBytes = new Semaphore(MAX_PAUSED_BYTES);
    private volatile boolean isStopping;

    /** @param parallel how many shards copy at a time in each lane. Half as many search for deletes in each lane */
    public Limits(int parallel) {
        for (var lane : Lane.values()) {
            permits.put(lane, new Semaphore(switch (lane) {
                case FOLLOW, SYNC -> parallel;
                case SEARCH, LONG_SEARCH -> Math.ceilDiv(parallel, 2);
            }, true));
        }
    }

    /** Waits for a place in the lane, in the order of arrival. */
    public void run(Lane lane, Work work) throws ClusterException, InterruptedException {
        permits(lane).acquire();
        try {
            requireRunning();
            work.run();
        } finally {
            permits(lane).release();
        }
    }

    /** Call it inside {@link #run}. The result says whether the work should give way to another shard by now. */
    public BooleanSupplier startTurn(Lane lane) {
        var end = Deadline.after(lane.turn);
        return () -> isStopping || (end.hasPassed() && permits(lane).hasQueuedThreads());
    }

    /**
     * Sleeps inside {@link #run}, and lets another shard work meanwhile, unless paused batches hold too much memory.
     *
     * @param bytes the size of the documents that this shard holds
     */
    public void pause(Lane lane, Duration length, int bytes) throws InterruptedException {
        if (!pausedBytes.tryAcquire(bytes)) {
            Thread.sleep(length);
            return;
        }
        permits(lane).release();
        try {
            Thread.sleep(length);
        } finally {
            permits(lane).acquireUninterruptibly();
            pausedBytes.release(bytes);
        }
    }

    private Semaphore permits(Lane lane) {
        return requireNonNull(permits.get(lane));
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
