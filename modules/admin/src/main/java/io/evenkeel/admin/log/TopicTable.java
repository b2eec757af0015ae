package io.evenkeel.admin.log;

import io.evenkeel.events.TopicSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;

/** The newest record of each key of a topic. Each method first applies the records that are new. Thread-safe. */
public final class TopicTable {
    /** How many offsets are searched for the newest record. Markers and aborted transactions have offsets too. */
    static final long TAIL = 1_000;
    /** Kafka deletes tombstones after a day. A table that was not read for long starts again, or it could miss one. */
    private static final Duration IDLE_LIMIT = Duration.ofHours(1);

    private final EventLog log;
    private final TopicSpec topic;
    private final long limit;
    private final InstantSource clock;
    private volatile Content content;

    private record Content(Map<Integer, Long> positions, SortedMap<String, LogRecord> rows, Instant readAt) {
        static Content empty(Instant now) {
            return new Content(new ConcurrentHashMap<>(), new ConcurrentSkipListMap<>(), now);
        }

        void apply(LogRecord record) {
            if (record.isTombstone()) {
                rows.remove(record.key());
            } else {
                rows.put(record.key(), record);
            }
        }
    }

    private TopicTable(EventLog log, TopicSpec topic, long limit, InstantSource clock) {
        this.log = log;
        this.topic = topic;
        this.limit = limit;
        this.clock = clock;
        content = Content.empty(clock.instant());
    }

    /** Has every key of a compacted topic. */
    public static TopicTable whole(EventLog log, TopicSpec topic, InstantSource clock) {
        return new TopicTable(log, topic, Long.MAX_VALUE, clock);
    }

    /** Reads only the end of each partition. */
    public static TopicTable tail(EventLog log, TopicSpec topic, InstantSource clock) {
        return new TopicTable(log, topic, TAIL, clock);
    }

    /** Sorted by key. Needs no schema registry. */
    public List<LogRecord> records() {
        return List.copyOf(catchUp().values());
    }

    /** Needs no schema registry. */
    public Optional<LogRecord> find(String key) {
        return Optional.ofNullable(catchUp().get(key));
    }

    /** The events of one type, sorted by key. */
    public <T> List<T> events(Class<T> type) {
        return records().stream().flatMap(record -> record.event(type).stream()).toList();
    }

    /** Returns the events that match, and frees the memory of all others. */
    public <T> List<T> retain(Class<T> type, Predicate<T> wanted) {
        var kept = new ArrayList<T>();
        var rows = catchUp();
        rows.forEach((key, record) -> record.event(type)
                .filter(wanted)
                .ifPresentOrElse(kept::add, () -> rows.remove(key, record)));
        return List.copyOf(kept);
    }

    /** The values of a changelog, which are not events. */
    public SortedMap<String, byte[]> bytes() {
        var values = new TreeMap<String, byte[]>();
        catchUp().forEach((key, record) -> record.bytes().ifPresent(bytes -> values.put(key, bytes)));
        return values;
    }

    private SortedMap<String, LogRecord> catchUp() {
        var now = clock.instant();
        var known = content;
        var next = known.readAt().plus(IDLE_LIMIT).isBefore(now)
                ? Content.empty(now)
                : new Content(known.positions(), known.rows(), now);
        log.readNew(topic, next.positions(), limit, next::apply);
        content = next;
        return next.rows();
    }
}
