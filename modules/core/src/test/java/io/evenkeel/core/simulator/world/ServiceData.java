package io.evenkeel.core.simulator.world;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The true state of a service's data in both clusters. Applications write to the active cluster whenever it accepts
 * writes, and a copier brings them to the other one. Times and durations are milliseconds.
 */
public final class ServiceData {
    /** The model advances in steps of this length. */
    public static final long STEP = 10_000;
    private static final long MAX_LAG = DecisionPolicy.MAX_LAG.toMillis();
    private static final double REWIND_ENDS = 0.2;

    /** How the data gets to the passive cluster. */
    public enum Kind {
        EXTERNAL, UNCHECKED, REPLICATED, QUEUED
    }

    /** Something that replication reports, although the passive cluster lacks no data because of it. */
    public enum Flaw {
        NONE,
        STRAY_DOCUMENT,
        EMPTY_REFUSED_INDEX,
        CLOSED_INDEX,
        LOST_SHARD,
        /** A circuit breaker rejects the writes to one shard, and replication's reads of it. */
        FAILED_READS,
        /** An index without an alias is being rebuilt faster than replication copies it. */
        UNUSED_REBUILD;

        /** Whether the copy of one shard lacks the last write to it, and the source accepts no further one. */
        public boolean stallsShard() {
            return this == LOST_SHARD || this == FAILED_READS;
        }
    }

    /** @param newest when the last of the documents was written */
    public record Documents(long count, long newest) {}

    /** The data in one cluster. */
    public static final class Copy {
        private Documents documents = new Documents(1_000_000, EventQueue.START - 2 * MAX_LAG);
        private long caughtUpAt = EventQueue.START;
        private boolean isDamaged;
        private boolean needsRewind;

        public Documents documents() {
            return isDamaged ? new Documents(documents.count() / 2, documents.newest()) : documents;
        }

        public long caughtUpAt() {
            return caughtUpAt;
        }

        /** Whether it has lost half of its documents. */
        public boolean isDamaged() {
            return isDamaged;
        }

        public boolean needsRewind() {
            return needsRewind;
        }
    }

    private final World world;
    private final World.Service service;
    private final Kind kind;
    private final Map<ClusterId, Copy> copies;
    /** What the active cluster had after each of its last writes, the oldest first. */
    private final Deque<Documents> history = new ArrayDeque<>();
    private final Periods copierDead = new Periods();
    private Cluster active;
    private Flaw flaw = Flaw.NONE;
    private long flawSince;
    private long lacking;
    private long repairAt;

    ServiceData(World world, World.Service service, Kind kind) {
        this.world = world;
        this.service = service;
        this.kind = kind;
        copies = Map.of(service.primary().id(), new Copy(), service.standby().id(), new Copy());
        active = service.primary();
        history.add(copy(active).documents);
    }

    public Kind kind() {
        return kind;
    }

    public Cluster active() {
        return active;
    }

    public Cluster passive() {
        return active.equals(service.primary()) ? service.standby() : service.primary();
    }

    public Copy copy(Cluster cluster) {
        return requireNonNull(copies.get(cluster.id()));
    }

    /** Periods in which the writer, or the external program, does not run. */
    public Periods copierDead() {
        return copierDead;
    }

    public Flaw flaw() {
        return flaw;
    }

    public void flaw(Flaw next) {
        flaw = next;
        flawSince = world.now();
    }

    public long flawSince() {
        return flawSince;
    }

    /**
     * Deletes half of the documents in the passive cluster. An operator starts the repair after {@code repairAfter},
     * and it ends as soon as the documents can be copied from the active cluster.
     */
    public void damagePassive(long repairAfter) {
        copy(passive()).isDamaged = true;
        repairAt = world.now() + repairAfter;
    }

    /** For how long applications have made writes that the passive cluster lacks. */
    public long lacking() {
        return lacking;
    }

    /** Whether the passive cluster has the data to take over. */
    public boolean qualifies() {
        var copy = copy(passive());
        return lacking <= MAX_LAG && !copy.isDamaged && !copy.needsRewind;
    }

    /** The documents of a cluster that are older than {@code maxLag}. */
    public Documents due(Cluster cluster) {
        var own = copy(cluster).documents();
        return own.newest() < history.getFirst().newest() || own.count() < history.getFirst().count()
                ? own
                : history.getFirst();
    }

    public boolean acceptsWrites(Cluster cluster) {
        return cluster.works() && !cluster.restrictions().contains(service.id().value());
    }

    /** Whether applications can write to the active cluster. Without a master, nothing can copy those writes. */
    public boolean takesWrites() {
        return !active.unusable().isNow() && !active.blocksWrites()
                && !active.restrictions().contains(service.id().value());
    }

    /** Only a planned switch blocks writes and waits for them, so any other move leaves a cluster to be rewound. */
    public void moveTo(Cluster next) {
        if (!next.equals(active)) {
            copy(active).needsRewind =
                    kind == Kind.REPLICATED && (lacking > 0 || !active.restrictions().contains(service.id().value()));
            if (kind != Kind.QUEUED) {
                copy(active).caughtUpAt = world.now();
            }
            active = next;
            copy(next).isDamaged = false;
            copy(next).needsRewind = false;
            history.clear();
            history.add(new Documents(copy(next).documents.count(), world.now() - 2 * MAX_LAG));
            flaw = Flaw.NONE;
            lacking = 0;
        }
    }

    /** Lets one {@link #STEP} pass. */
    public void advance() {
        if (world.now() >= repairAt && canCopy()) {
            copy(passive()).isDamaged = false;
        }
        switch (kind) {
            case QUEUED -> applyQueue();
            case REPLICATED, EXTERNAL -> {
                write();
                copy();
            }
            case UNCHECKED -> {
                // Nothing is known about its data.
            }
        }
    }

    /** Applications write to Kafka, so a cluster lacks only what the other one has applied. */
    private void applyQueue() {
        Stream.of(active, passive())
                .filter(cluster -> !copierDead.isNow() && cluster.works())
                .forEach(cluster -> copy(cluster).caughtUpAt = world.now());
        lacking = Math.max(0, copy(active).caughtUpAt - copy(passive()).caughtUpAt);
    }

    private void write() {
        if (takesWrites()) {
            copy(active).documents = new Documents(copy(active).documents.count() + 1, world.now());
            history.add(copy(active).documents);
            lacking += STEP;
        }
        while (history.stream().skip(1).anyMatch(next -> next.newest() <= world.now() - MAX_LAG)) {
            history.removeFirst();
        }
    }

    private boolean canCopy() {
        return !copierDead.isNow() && active.works() && acceptsWrites(passive());
    }

    private void copy() {
        var target = copy(passive());
        if (!canCopy()) {
            return;
        }
        target.needsRewind &= !world.chance().happens(REWIND_ENDS);
        if (!target.needsRewind) {
            target.documents = copy(active).documents;
            target.caughtUpAt = world.now();
            lacking = 0;
        }
    }
}
