package io.evenkeel.replication.cluster;

import static java.util.Objects.requireNonNull;

import io.evenkeel.elasticsearch.ClusterCall;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.replication.rules.FailureCode;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Limits how much work one replication runs concurrently, which bounds its memory and the load on both clusters. Each
 * {@link Lane} has a fixed number of slots, which are granted in order of arrival. This class also signals shutdown to
 * running work. Thread-safe.
 */
public final class ConcurrencyLimits {

    private static final int MAX_PAUSED_BYTES = 48 << 20;
    /** The small pages take at most 4 MiB for each slot of a lane. */
    private static final int SMALL_PAGE_BYTES = 128 << 10;
    private static final int SMALL_PAGES_PER_SLOT = 32;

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
        /** A few new writes of a shard, in a slot of {@link #SYNC} while no sync needs one. */
        SPARE(Duration.ofSeconds(1)),

        /** The creation of a copy. */
        CREATE(Duration.ZERO),

        /** The seed of an index, from its snapshot to its hand-over. */
        SEED(Duration.ZERO),

        /**
         * The delete search of a small shard, or of one whose previous search was fast. It mostly waits for round
         * trips.
         */
        SEARCH(Duration.ZERO),
        /** Any other delete search. */
        LONG_SEARCH(Duration.ZERO);

        /** How long a shard may keep its slot while other shards are waiting. */
        private final Duration turn;

        Lane(Duration turn) {
            this.turn = turn;
        }
    }

    /** Work that may give up its slot before it ends. */
    @FunctionalInterface
    public interface SlotWork {
        void run(Slot slot) throws ClusterException, InterruptedException;
    }

    private final Map<Lane, Semaphore> permits = new EnumMap<>(Lane.class);
    private final Semaphore pausedBytes = new Semaphore(MAX_PAUSED_BYTES);
    private final Semaphore smallPages;
    /** How much work of the lane {@link Lane#SYNC} is running or waiting. */
    private final AtomicInteger syncs = new AtomicInteger();
    private volatile boolean isStopping;

    /** @param parallel the number of slots in each lane, except for those of the delete searches */
    public ConcurrencyLimits(int parallel) {
        for (var lane : Lane.values()) {
            permits.put(lane, switch (lane) {
                case FOLLOW, SYNC, CREATE, SEED -> new Semaphore(parallel, true);
                case SPARE -> permits(Lane.SYNC);
                case SEARCH -> new Semaphore(2 * parallel, true);
                case LONG_SEARCH -> new Semaphore(Math.ceilDiv(parallel, 2), true);
            });
        }
        smallPages = new Semaphore(SMALL_PAGES_PER_SLOT * parallel);
    }

    /** Waits for a slot in the lane, and runs the work on the calling thread. */
    public void run(Lane lane, Work work) throws ClusterException, InterruptedException {
        runInSlot(lane, _ -> work.run());
    }

    /** Like {@link #run}, for work that has a result. */
    public <T> T call(Lane lane, ClusterCall<T> work) throws ClusterException, InterruptedException {
        var result = new AtomicReference<T>();
        run(lane, () -> result.set(work.send()));
        return requireNonNull(result.get());
    }

    /** Like {@link #run}, for work that needs its slot. */
    public void runInSlot(Lane lane, SlotWork work) throws ClusterException, InterruptedException {
        int asSync = lane == Lane.SYNC ? 1 : 0;
        syncs.addAndGet(asSync);
        try {
            permits(lane).acquire();
            new Slot(lane).run(work);
        } finally {
            syncs.addAndGet(-asSync);
        }
    }

    /** Runs the work only if the lane has a free slot, so that it delays no waiting work. */
    public void runIfFree(Lane lane, Work work) throws ClusterException, InterruptedException {
        if (permits(lane).tryAcquire(0, TimeUnit.SECONDS)) {
            new Slot(lane).run(_ -> work.run());
        }
    }

    /** Returns the lane in which a shard with few new writes waits least. */
    public Lane chooseForFewWrites() {
        var regular = permits(Lane.FOLLOW);
        boolean isSpareShorter =
                regular.availablePermits() == 0 && permits(Lane.SPARE).getQueueLength() <= regular.getQueueLength();
        return isSpareShorter && syncs.get() == 0 ? Lane.SPARE : Lane.FOLLOW;
    }

    /** The slot of some running work. One thread at a time may use it. */
    public final class Slot {

        private final Lane lane;
        private final Deadline turnEnds;
        private volatile boolean isTraded;

        private Slot(Lane lane) {
            this.lane = lane;
            turnEnds = Deadline.after(lane.turn);
        }

        private void run(SlotWork work) throws ClusterException, InterruptedException {
            try {
                requireRunning();
                work.run(this);
            } finally {
                (isTraded ? smallPages : permits(lane)).release();
            }
        }

        /** Returns whether the work should end, and wait for another slot if it has more to do. */
        public boolean isTurnOver() {
            return isTraded || isStopping || (turnEnds.hasPassed() && permits(lane).hasQueuedThreads());
        }

        /**
         * Passes the slot on if all that remains is one small page. Such a page mostly waits for round trips, and needs
         * little memory in the clusters and in this process.
         */
        public void tradeIfSmall(long bytes) {
            if (!isTraded && bytes <= SMALL_PAGE_BYTES && smallPages.tryAcquire()) {
                isTraded = true;
                permits(lane).release();
            }
        }

        /**
         * Sleeps, and lends the slot to another shard in the meantime, unless the sleeping shards would then hold too
         * many documents in memory.
         *
         * @param bytes the size of the documents that this shard holds in memory
         */
        public void pause(Duration length, int bytes) throws InterruptedException {
            if (isTraded || !pausedBytes.tryAcquire(bytes)) {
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
