package io.evenkeel.topology.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.events.AppendTime;
import io.evenkeel.events.Tick;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.UndecodableEventException;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.topology.decode.Tombstone;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.Deserializer;

/**
 * Reads what is committed in our topics now, for commands that report and replay. Each method returns when it has
 * reached the end, which is before the first open transaction: a report must not wait for that. Events that can't be
 * decoded are skipped, as HEALTH does. Joins no consumer group and writes nothing.
 */
public final class PartitionReader implements AutoCloseable {

    /** What the keys of ticks begin with. */
    private static final String TICK_WRITERS = "run-";

    /**
     * How many offsets before the end are searched for the newest record: the markers of transactions have offsets too.
     */
    private static final long TAIL = 1_000;
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Topics topics;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Deserializer<Object> events;

    public PartitionReader(KafkaSettings kafka, Topics topics, EventSerdes serdes, String clientId) {
        this.topics = topics;
        this.events = serdes.deserializer();
        this.consumer =
                new KafkaConsumer<>(kafka.reader(clientId), new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    /** Gets the inputs of HEALTH in the order in which they were appended. */
    @FunctionalInterface
    public interface Listener {
        /**
         * @param event a result, a target, a {@link Tombstone} or a {@link Tick}
         * @param left how many records are still to be read, approximately
         */
        void read(Instant appended, Object event, long left);
    }

    @FunctionalInterface
    private interface Received {
        /** @param left offsets up to the end */
        void accept(ConsumerRecord<byte[], byte[]> record, long left);
    }

    private record Target(Instant appended, Object event) {}

    /**
     * Replays the inputs of HEALTH on one partition: the results and ticks between two times, and all targets.
     * {@code targets} is compacted, so it only has the newest record of each target.
     *
     * @param clusters the ids of the clusters whose events are wanted; ticks always are
     * @return how many results and ticks were read, wanted or not
     */
    public long read(int partition, Instant from, Instant to, Predicate<String> clusters, Listener listener) {
        var targets = new ArrayDeque<Target>();
        records(List.of(new TopicPartition(topics.targets().name(), partition)), _ -> 0, Long.MAX_VALUE,
                (record, _) -> {
                    if (clusters.test(clusterOf(key(record)))) {
                        event(record).ifPresent(event -> targets.add(new Target(appended(record), event)));
                    }
                });
        var results = new TopicPartition(topics.probeResults().name(), partition);
        var start = firstOffset(results, from);
        var end = firstOffset(results, to.plusMillis(1));
        long count =
                records(List.of(results), last -> start.orElse(last), end.orElse(Long.MAX_VALUE), (record, left) -> {
                    var appended = appended(record);
                    replay(targets, appended, left, listener);
                    input(record, clusters).ifPresent(event -> listener.read(appended, event, left));
                });
        replay(targets, to, 0, listener);
        return count;
    }

    private static void replay(Queue<Target> targets, Instant until, long left, Listener listener) {
        for (var next = targets.peek(); next != null && !next.appended().isAfter(until); next = targets.peek()) {
            targets.remove();
            listener.read(next.appended(), next.event(), left);
        }
    }

    /** The offset of the first record that was appended at this time or later; empty when there is none. */
    private Optional<Long> firstOffset(TopicPartition partition, Instant time) {
        return Optional
                .ofNullable(consumer.offsetsForTimes(Map.of(partition, time.toEpochMilli()), TIMEOUT).get(partition))
                .map(found -> found.offset());
    }

    /** The newest event of a key, if it is of this type. */
    public <T> Optional<T> newest(TopicSpec topic, int partition, String key, Class<T> type) {
        var all = events(topic, partition, key);
        return all.isEmpty() ? Optional.empty() : Optional.of(all.getLast()).filter(type::isInstance).map(type::cast);
    }

    /** All events of a key and a type that the topic still has, oldest first. */
    public <T> List<T> all(TopicSpec topic, int partition, String key, Class<T> type) {
        return events(topic, partition, key).stream().filter(type::isInstance).map(type::cast).toList();
    }

    private List<Object> events(TopicSpec topic, int partition, String key) {
        var found = new ArrayList<>();
        records(List.of(new TopicPartition(topic.name(), partition)), _ -> 0, Long.MAX_VALUE, (record, _) -> {
            if (key.equals(key(record))) {
                event(record).ifPresent(found::add);
            }
        });
        return found;
    }

    /** The newest value of each key of a topic with one partition, not decoded. */
    public SortedMap<String, byte[]> newest(String topic) {
        var values = new TreeMap<String, byte[]>();
        records(List.of(new TopicPartition(topic, 0)), _ -> 0, Long.MAX_VALUE, (record, _) -> {
            if (record.value() == null) {
                values.remove(key(record));
            } else {
                values.put(key(record), record.value());
            }
        });
        return values;
    }

    /** The newest event of each key, without tombstones and other types. */
    public <T> List<T> current(TopicSpec topic, Class<T> type) {
        var newest = new TreeMap<String, T>();
        records(partitions(topic), _ -> 0, Long.MAX_VALUE, (record, _) -> {
            newest.remove(key(record));
            event(record).filter(type::isInstance).ifPresent(event -> newest.put(key(record), type.cast(event)));
        });
        return List.copyOf(newest.values());
    }

    /** All events of a type that the topic still has, in the order of their partition. */
    public <T> List<T> all(TopicSpec topic, Class<T> type) {
        var found = new ArrayList<T>();
        records(partitions(topic), _ -> 0, Long.MAX_VALUE,
                (record, _) -> event(record).filter(type::isInstance).map(type::cast).ifPresent(found::add));
        return found;
    }

    /** The keys that a compacted topic has now. Needs no schema registry. */
    public SortedSet<String> keys(TopicSpec topic) {
        var keys = new TreeSet<String>();
        records(partitions(topic), _ -> 0, Long.MAX_VALUE, (record, _) -> {
            if (record.value() == null) {
                keys.remove(key(record));
            } else {
                keys.add(key(record));
            }
        });
        return keys;
    }

    /** When the newest record of a topic was appended; empty if it has none. */
    public Optional<Instant> newestAppendTime(TopicSpec topic) {
        var times = new ArrayList<Instant>();
        records(partitions(topic), end -> Math.max(0, end - TAIL), Long.MAX_VALUE,
                (record, _) -> times.add(appended(record)));
        return times.stream().max(Comparator.naturalOrder());
    }

    /** When the newest record before an offset was appended; empty when the records before it have been deleted. */
    public Optional<Instant> appendedBefore(TopicSpec topic, int partition, long offset) {
        var times = new ArrayList<Instant>();
        records(List.of(new TopicPartition(topic.name(), partition)), _ -> Math.max(0, offset - TAIL), offset,
                (record, _) -> times.add(appended(record)));
        return times.stream().max(Comparator.naturalOrder());
    }

    /** The newest event of a type in each partition, if it is among the last {@value #TAIL} records there. */
    public <T> List<T> last(TopicSpec topic, Class<T> type) {
        var newest = new TreeMap<Integer, T>();
        records(partitions(topic), end -> Math.max(0, end - TAIL), Long.MAX_VALUE,
                (record, _) -> event(record).filter(type::isInstance)
                        .ifPresent(event -> newest.put(record.partition(), type.cast(event))));
        return List.copyOf(newest.values());
    }

    private static List<TopicPartition> partitions(TopicSpec topic) {
        return IntStream.range(0, topic.partitions()).mapToObj(i -> new TopicPartition(topic.name(), i)).toList();
    }

    /**
     * Reads partitions up to their end, or up to an offset if that comes first.
     *
     * @param from returns the offset to start at for an end
     * @return how many records there were
     */
    private long records(Collection<TopicPartition> partitions, LongUnaryOperator from, long below, Received received) {
        consumer.assign(partitions);
        var ends = new HashMap<>(consumer.endOffsets(partitions, TIMEOUT));
        ends.replaceAll((_, end) -> Math.min(end, below));
        ends.forEach((partition, end) -> consumer.seek(partition, from.applyAsLong(end)));
        long count = 0;
        long position = -1;
        int idlePolls = 0;
        while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey(), TIMEOUT) < end.getValue())) {
            for (var record : consumer.poll(POLL)) {
                long left =
                        ends.getOrDefault(new TopicPartition(record.topic(), record.partition()), 0L) - record.offset();
                if (left > 0) {
                    count++;
                    received.accept(record, left);
                }
            }
            long next = ends.keySet().stream().mapToLong(partition -> consumer.position(partition, TIMEOUT)).sum();
            idlePolls = next == position ? idlePolls + 1 : 0;
            position = next;
            if (idlePolls > TIMEOUT.dividedBy(POLL)) {
                throw new TimeoutException("Kafka returns no records for " + TIMEOUT.toSeconds() + " s");
            }
        }
        return count;
    }

    /** Compares keys before it decodes anything: most records of a partition are about other clusters. */
    private Optional<Object> input(ConsumerRecord<byte[], byte[]> record, Predicate<String> clusters) {
        String key = key(record);
        if (clusters.test(clusterOf(key))) {
            // A result belongs to the cluster that it names, whatever its key says.
            return event(record)
                    .filter(event -> !(event instanceof ProbeResult result) || clusters.test(result.cluster().value()));
        }
        return isTickWriter(key) ? event(record).filter(Tick.class::isInstance) : Optional.empty();
    }

    private Optional<Object> event(ConsumerRecord<byte[], byte[]> record) {
        if (record.value() == null) {
            return Optional.of(new Tombstone(record.topic(), key(record)));
        }
        try {
            return Optional.of(AppendTime.applied(events.deserialize(record.topic(), record.headers(), record.value()),
                    appended(record)));
        } catch (UndecodableEventException _) {
            return Optional.empty();
        }
    }

    /** Whether a record key of {@code probe-results} belongs to ticks and not to a cluster. */
    public static boolean isTickWriter(String key) {
        return key.startsWith(TICK_WRITERS);
    }

    private static Instant appended(ConsumerRecord<byte[], byte[]> record) {
        return Instant.ofEpochMilli(record.timestamp());
    }

    private static String key(ConsumerRecord<byte[], byte[]> record) {
        return record.key() == null ? "" : new String(record.key(), UTF_8);
    }

    private static String clusterOf(String key) {
        int slash = key.indexOf('/');
        return slash < 0 ? key : key.substring(0, slash);
    }

    @Override
    public void close() {
        consumer.close();
    }
}
