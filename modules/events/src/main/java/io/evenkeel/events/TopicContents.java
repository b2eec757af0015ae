package io.evenkeel.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/** Which records belong on a topic. Anything else is a dead letter. */
public final class TopicContents {

    /** Key, value and headers, uncompressed. A broker takes 1,048,588 bytes by default, and a copy has more headers. */
    public static final int MAX_BYTES = 1_000_000;

    private final Map<String, List<TopicSpec<?>>> specs;
    private final Set<String> withTombstones;

    public TopicContents(Topics topics) {
        withTombstones = Set.of(topics.targets().name(), topics.standingOrders().name());
        specs = Stream.<TopicSpec<?>>concat(topics.all().stream(), topics.ticks().stream())
                .collect(Collectors.groupingBy(TopicSpec::name));
    }

    /** @param event null for a tombstone */
    public boolean accepts(String topic, @Nullable Object event) {
        return event == null
                ? withTombstones.contains(topic)
                : specs.getOrDefault(topic, List.of()).stream().anyMatch(spec -> spec.type().isInstance(event));
    }

    /** @throws UndecodableEventException if the event, or the tombstone, does not belong on the topic */
    public void check(String topic, @Nullable Object event) {
        if (!accepts(topic, event)) {
            throw new UndecodableEventException(UndecodableEventException.Reason.REJECTED,
                    (event == null ? "a record without a value" : event.getClass().getSimpleName())
                            + " does not belong on " + topic);
        }
    }

    /** @throws UndecodableEventException if a copy of the record would be too large for Kafka */
    public static void checkSize(byte @Nullable [] key, byte @Nullable [] value, Headers headers) {
        long size = size(key, value, headers);
        if (size > MAX_BYTES) {
            throw new UndecodableEventException(UndecodableEventException.Reason.REJECTED,
                    "has " + size + " bytes, at most " + MAX_BYTES + " are allowed");
        }
    }

    /** In bytes, uncompressed. */
    public static long size(byte @Nullable [] key, byte @Nullable [] value, Headers headers) {
        long size = length(key) + length(value);
        for (var header : headers) {
            // Each header also has two lengths.
            size += header.key().getBytes(UTF_8).length + length(header.value()) + 2;
        }
        return size;
    }

    private static long length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }
}
