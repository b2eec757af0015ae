package io.evenkeel.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/** Checks that a record has a type and size that its topic allows. Any other record becomes a dead letter. */
public final class TopicContents {

    /**
     * Maximum uncompressed size of a record's key, value and headers. By default a broker accepts 1,048,588 bytes. The
     * difference leaves room for the headers that are added when the record is copied to {@code decision-inputs} or
     * {@code dead-letters}.
     */
    public static final int MAX_BYTES = 1_000_000;

    private final Map<String, List<TopicSpec<?>>> specs;
    private final Set<String> withTombstones;

    public TopicContents(Topics topics) {
        withTombstones = Set.of(topics.targets().name(), topics.overrides().name());
        specs = Stream.<TopicSpec<?>>concat(topics.all().stream(), topics.ticks().stream())
                .collect(Collectors.groupingBy(TopicSpec::name));
    }

    /**
     * Returns whether the event belongs on the topic.
     *
     * @param event the decoded value, or null for a tombstone
     */
    public boolean accepts(String topic, @Nullable Object event) {
        return event == null
                ? withTombstones.contains(topic)
                : specs.getOrDefault(topic, List.of()).stream().anyMatch(spec -> spec.type().isInstance(event));
    }

    /**
     * Checks that an event, or a tombstone if it is null, belongs on the topic.
     *
     * @throws UndecodableEventException if it does not
     */
    public void check(String topic, @Nullable Object event) {
        if (!accepts(topic, event)) {
            throw new UndecodableEventException(UndecodableEventException.Reason.REJECTED,
                    (event == null ? "a record without a value" : event.getClass().getSimpleName())
                            + " does not belong on " + topic);
        }
    }

    /**
     * Checks that a copy of the record would not be too large for Kafka.
     *
     * @throws UndecodableEventException if the record exceeds {@link #MAX_BYTES}
     */
    public static void checkSize(byte @Nullable [] key, byte @Nullable [] value, Headers headers) {
        long size = size(key, value, headers);
        if (size > MAX_BYTES) {
            throw new UndecodableEventException(UndecodableEventException.Reason.REJECTED,
                    "has " + size + " bytes, at most " + MAX_BYTES + " are allowed");
        }
    }

    /** Returns the uncompressed size of a record in bytes. */
    public static long size(byte @Nullable [] key, byte @Nullable [] value, Headers headers) {
        long size = length(key) + length(value);
        for (var header : headers) {
            // Each header also stores two length fields.
            size += header.key().getBytes(UTF_8).length + length(header.value()) + 2;
        }
        return size;
    }

    private static long length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }
}
