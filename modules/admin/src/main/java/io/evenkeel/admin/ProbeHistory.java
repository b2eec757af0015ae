package io.evenkeel.admin;

import io.evenkeel.admin.log.EventLog;
import io.evenkeel.admin.log.LogRecord;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.cluster.Target;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.events.Tick;
import io.evenkeel.events.Topics;
import io.evenkeel.topology.decode.Tombstone;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the past inputs of the HEALTH application for selected clusters. Like HEALTH, it skips records that cannot be
 * decoded.
 */
public final class ProbeHistory {
    /** The key prefix that distinguishes the pipeline's ticks from probe results, which are on the same topic. */
    private static final String TICK_WRITERS = "run-";

    private final Topics topics;
    private final EventLog log;
    private final Set<Subject> clusters;

    /** Receives the inputs in the order in which they were appended. */
    @FunctionalInterface
    public interface Listener {
        /**
         * Receives one past input, with the time at which Kafka appended it.
         *
         * @param event a probe result, a target, a {@link Tombstone} or a {@link Tick}
         * @param left the approximate number of records that remain to be read
         */
        void read(Instant appended, Object event, long left);
    }

    ProbeHistory(Topics topics, EventLog log, Set<String> clusters) {
        this.topics = topics;
        this.log = log;
        this.clusters = clusters.stream().map(Subject.Named::new).collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Replays one partition: the results and ticks of a period, and all targets that have survived compaction.
     *
     * @param to the end of the period; null to read to the end of the partition
     * @return the number of results and ticks that were read, including those of other clusters
     */
    public long replay(int partition, Instant from, @Nullable Instant to, Listener listener) {
        var targets = new ArrayDeque<LogRecord<Target>>();
        log.readPeriod(topics.targets(), partition, null, to, (record, _) -> {
            if (isWanted(record.key())) {
                targets.add(record);
            }
        });
        long count =
                log.readPeriod(topics.probeResults().carrying(Object.class), partition, from, to, (record, left) -> {
                    while (!targets.isEmpty() && !targets.element().appendedAt().isAfter(record.appendedAt())) {
                        replayTarget(targets.remove(), left, listener);
                    }
                    input(record).ifPresent(event -> listener.read(record.appendedAt(), event, left));
                });
        targets.forEach(target -> replayTarget(target, 0, listener));
        return count;
    }

    private void replayTarget(LogRecord<Target> target, long left, Listener listener) {
        if (target.isTombstone()) {
            listener.read(target.appendedAt(), new Tombstone(topics.targets().name(), target.key()), left);
        } else {
            target.event().ifPresent(event -> listener.read(target.appendedAt(), event, left));
        }
    }

    /**
     * Returns the record's tick, or its probe result if that is about a selected cluster. It filters by key before
     * decoding, because most records in a partition belong to other clusters.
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
        return clusters.isEmpty() || clusters.contains(Subject.parse(key).withoutNode());
    }
}
