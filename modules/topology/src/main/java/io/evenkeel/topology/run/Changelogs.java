package io.evenkeel.topology.run;

import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The topics in which Kafka Streams keeps the state of the rules. Evenkeel creates them itself, because Kafka Streams
 * fails if a broker refuses an optional setting.
 */
public final class Changelogs {

    /** 8 MiB, compressed. A row joins several records of agents, and a row that Kafka refuses stops its part. */
    private static final String LARGEST_ROW = "8388608";

    /** An hour. Each commit stores a position and leaves a marker, and a process that takes over reads them all. */
    private static final String KEEP_MARKERS_MS = "3600000";

    private Changelogs() {}

    public static List<TopicSpec<?>> of(Topics topics) {
        return List.of(health(topics), copy(topics), decision(topics), alert(topics), notifications(topics));
    }

    /** Every topic of an installation. */
    public static List<TopicSpec<?>> withTopics(Topics topics) {
        return Stream.concat(topics.all().stream(), of(topics).stream()).toList();
    }

    public static TopicSpec<byte[]> health(Topics topics) {
        return changelog(topics, "health-cluster-health", Topics.SPREAD);
    }

    public static TopicSpec<byte[]> copy(Topics topics) {
        return changelog(topics, "decision-copy-positions", Topics.SPREAD);
    }

    public static TopicSpec<byte[]> alert(Topics topics) {
        return changelog(topics, "alert-alert-state", 1);
    }

    public static TopicSpec<byte[]> decision(Topics topics) {
        return changelog(topics, "decision-decision-state", 1);
    }

    public static TopicSpec<byte[]> notifications(Topics topics) {
        return changelog(topics, "alert-notification-state", 1);
    }

    private static TopicSpec<byte[]> changelog(Topics topics, String store, int partitions) {
        return new TopicSpec<>(topics.prefix() + store + "-changelog", byte[].class, partitions,
                Map.of("cleanup.policy", "compact", "message.timestamp.type", "CreateTime", Topics.SEGMENT_MS,
                        Topics.SHORT_SEGMENT, "max.message.bytes", LARGEST_ROW, Topics.DELETE_RETENTION_MS,
                        KEEP_MARKERS_MS));
    }
}
