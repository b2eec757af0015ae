package io.evenkeel.replication.cluster;

import static java.util.Objects.requireNonNull;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.replication.rules.FailureCode;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Limits how much work one replication runs concurrently, which bounds its memory and the load on both clusters. Each
 * {@link Lane} has a fixed number of slots, which are granted in order of arrival. This class also signals shutdown to
 * running work. Thread-safe.
 */
public final class ConcurrencyLimits {

    private static final int MAX_PAUSED_BYTES = 48 << 20;

    /** A unit of work that sends requests to a cluster. */
    @FunctionalInterface
    public interface Work {
        void run() throws ClusterException, InterruptedException;
    }

    /**
     * A class of work with its own queue and slots, so that long work such as an initial sync never delays short work
     * such as copying new writes.
     */
    public enum Lane {
        /** Copying new documents for shards that have caught up before, and checking or changing indices. */
        FOLLOW(Duration.ofSeconds(1)),
        /** The initial sync or the rewind of a shard. */
        SYNC(Duration.ofSeconds(5)),
        /** The delete search of a shard. */
        SEARCH(Duration.ZERO),
        /** The delete search of a shard whose previous search was slow. */
        LONG_SEARCH(Duration.ZERO);

        /** How long a shard may keep its slot while other shards are waiting. */
        private final Duration turn;

        Lane(Duration turn) {
            this.turn = turn;
        }
    }

    private final Map<Lane, Semaphore> permits = new EnumMap<>(Lane.class);
    private final Semaphore pausedBytes = new Semaphore(MAX_PAUSED_BYTES);
    private volatile boolean isStopping;

    /** @param parallel the number of slots in each lane that copies. Each lane for delete searches has half as many */
    public ConcurrencyLimits(int parallel) {
        for (var lane : Lane.values()) {
            permits.put(lane, new Semaphore(switch (lane) {
                case FOLLOW, SYNC -> parallel;
                case SEARCH, LONG_SEARCH -> Math.ceilDiv(parallel, 2);
            }, true));
        }
    }

    /** Waits for a slot in the lane, and runs the work on the calling thread. */
    public void run(Lane lane, Work work) throws ClusterException, InterruptedException {
        permits(lane).acquire();
        runInSlot(lane, work);
    }

    /** Runs the work only if the lane has a free slot, so that it delays no waiting work. */
    public void runIfFree(Lane lane, Work work) throws ClusterException, InterruptedException {
        if (permits(lane).tryAcquire(0, TimeUnit.SECONDS)) {
            runInSlot(lane, work);
        }
    }

    private void runInSlot(Lane lane, Work work) throws ClusterException, InterruptedException {
        try {
            requireRunning();
            work.run();
        } finally {
            permits(lane).release();
        }
    }

    /**
     * Starts a time slice. Call this inside {@link #run}. The returned supplier becomes true when the work should yield
     * its slot.
     */
    public BooleanSupplier startTurn(Lane lane) {
        var end = Deadline.after(lane.turn);
        return () -> isStopping || (end.hasPassed() && permits(lane).hasQueuedThreads());
    }

    /**
     * Sleeps inside {@link #run}, and releases the slot to another shard in the meantime. The slot is not released if
     * the sleeping shards would then hold too many documents in memory.
     *
     * @param bytes the size of the documents that this shard holds in memory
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

    /** Signals shutdown. Running work stops after its current batch, and closes its search contexts. */
    public void stop() {
        isStopping = true;
    }

    public void requireRunning() throws ClusterException {
        if (isStopping) {
            throw FailureCode.TRANSIENT.exception("the process is stopping");
        }
    }
}
