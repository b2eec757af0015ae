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
public final class TopicTable<V> {
    /** How many offsets are searched for the newest record. Markers and aborted transactions have offsets too. */
    static final long TAIL = 1_000;
    /** Changelogs keep tombstones for an hour. A table that was idle for long starts again, or it could miss one. */
    private static final Duration IDLE_LIMIT = Duration.ofMinutes(30);

    private final EventLog log;
    private final TopicSpec<V> topic;
    private final long limit;
    private final InstantSource clock;
    private volatile Content<V> content;

    private record Content<V>(Map<Integer, Long> positions, SortedMap<String, LogRecord<V>> rows, Instant readAt) {
        static <V> Content<V> empty(Instant now) {
            return new Content<>(new ConcurrentHashMap<>(), new ConcurrentSkipListMap<>(), now);
        }

        void apply(LogRecord<V> record) {
            if (record.isTombstone()) {
                rows.remove(record.key());
            } else {
                rows.put(record.key(), record);
            }
        }
    }

    private TopicTable(EventLog log, TopicSpec<V> topic, long limit, InstantSource clock) {
        this.log = log;
        this.topic = topic;
        this.limit = limit;
        this.clock = clock;
        content = Content.empty(clock.instant());
    }

    /** Has every key of a compacted topic. */
    public static <V> TopicTable<V> whole(EventLog log, TopicSpec<V> topic, InstantSource clock) {
        return new TopicTable<>(log, topic, Long.MAX_VALUE, clock);
    }

    /** Reads only the end of each partition. */
    public static <V> TopicTable<V> tail(EventLog log, TopicSpec<V> topic, InstantSource clock) {
        return new TopicTable<>(log, topic, TAIL, clock);
    }

    /** Sorted by key. Needs no schema registry. */
    public List<LogRecord<V>> records() {
        return List.copyOf(catchUp().values());
    }

    /** Needs no schema registry. */
    public Optional<LogRecord<V>> find(String key) {
        return Optional.ofNullable(catchUp().get(key));
    }

    /** Sorted by key. */
    public List<V> events() {
        return records().stream().flatMap(record -> record.event().stream()).toList();
    }

    /** The events of one type, sorted by key. */
    public <T extends V> List<T> events(Class<T> type) {
        return events().stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** Returns the events that match, and frees the memory of all others. */
    public List<V> retain(Predicate<V> wanted) {
        var kept = new ArrayList<V>();
        var rows = catchUp();
        rows.forEach((key,
                record) -> record.event().filter(wanted).ifPresentOrElse(kept::add, () -> rows.remove(key, record)));
        return List.copyOf(kept);
    }

    /** The values of a changelog, which are not events. */
    public SortedMap<String, byte[]> bytes() {
        var values = new TreeMap<String, byte[]>();
        catchUp().forEach((key, record) -> record.bytes().ifPresent(bytes -> values.put(key, bytes)));
        return values;
    }

    private SortedMap<String, LogRecord<V>> catchUp() {
        var now = clock.instant();
        var known = content;
        Content<V> next = known.readAt().plus(IDLE_LIMIT).isBefore(now)
                ? Content.empty(now)
                : new Content<>(known.positions(), known.rows(), now);
        log.readNew(topic, next.positions(), limit, next::apply);
        content = next;
        return next.rows();
    }
}
