package io.evenkeel.admin;

import io.evenkeel.admin.log.EventLog;
import io.evenkeel.admin.log.LogRecord;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.cluster.Target;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.events.Partitioning;
import io.evenkeel.events.Tick;
import io.evenkeel.events.Topics;
import io.evenkeel.topology.decode.Tombstone;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Optional;

/**
 * Reads the past inputs of the HEALTH application for one cluster. Like HEALTH, it skips records that cannot be
 * decoded.
 */
public final class ProbeHistory {
    /** The key prefix that distinguishes the pipeline's ticks from probe results, which are on the same topic. */
    private static final String TICK_WRITERS = "run-";

    private final Topics topics;
    private final EventLog log;
    private final ClusterId cluster;

    /** Receives the inputs in the order in which they were appended. */
    @FunctionalInterface
    public interface Listener {
        /**
         * Receives one past input, with the time at which Kafka appended it.
         *
         * @param event a probe result, a target, a {@link Tombstone} or a {@link Tick}
         */
        void read(Instant appended, Object event);
    }

    ProbeHistory(Topics topics, EventLog log, ClusterId cluster) {
        this.topics = topics;
        this.log = log;
        this.cluster = cluster;
    }

    /**
     * Replays the results and ticks since the given time, and all targets that have survived compaction.
     *
     * @return the number of results and ticks that were read, including those of other clusters
     */
    public long replay(Instant from, Listener listener) {
        int partition = Partitioning.SPREAD.forCluster(cluster);
        var targets = new ArrayDeque<LogRecord<Target>>();
        log.readPeriod(topics.targets(), partition, null, null, record -> {
            if (isWanted(record.key())) {
                targets.add(record);
            }
        });
        long count = log.readPeriod(topics.probeResults().carrying(Object.class), partition, from, null, record -> {
            while (!targets.isEmpty() && !targets.element().appendedAt().isAfter(record.appendedAt())) {
                replayTarget(targets.remove(), listener);
            }
            input(record).ifPresent(event -> listener.read(record.appendedAt(), event));
        });
        targets.forEach(target -> replayTarget(target, listener));
        return count;
    }

    private void replayTarget(LogRecord<Target> target, Listener listener) {
        if (target.isTombstone()) {
            listener.read(target.appendedAt(), new Tombstone(topics.targets().name(), target.key()));
        } else {
            target.event().ifPresent(event -> listener.read(target.appendedAt(), event));
        }
    }

    /**
     * Returns the record's tick, or its probe result if that is about this cluster. It filters by key before decoding,
     * because most records in a partition belong to other clusters.
     */
    private Optional<Object> input(LogRecord<Object> record) {
        if (isWanted(record.key())) {
            // A probe result belongs to the cluster that its value names, whatever the record key says.
            return record.event()
                    .filter(event -> !(event instanceof ProbeResult result) || isWanted(result.cluster().value()));
        }
        return record.key().startsWith(TICK_WRITERS) ? record.event().filter(Tick.class::isInstance) : Optional.empty();
    }

    private boolean isWanted(String key) {
        return Subject.parse(key).withoutNode().equals(Subject.of(cluster));
    }
}
