package io.evenkeel.writer;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.WriteQueue;
import io.evenkeel.events.TopicSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * An index whose writes go through a topic.
 *
 * @param name of the index, or of an alias of exactly one index; the same in both clusters
 * @param epoch must be raised when the topic is created again, because its offsets then start at 0
 * @param maxLag see {@link WriteQueue}
 * @param groups by cluster, the consumer group of another program that applies the topic instead of our writer
 */
public record QueuedIndex(ServiceId service, String name, TopicSpec<byte[]> topic, int epoch, ClusterId primary,
        ClusterId standby, Duration maxLag, Map<ClusterId, String> groups) {

    private static final int OFFSET_BITS = 40;

    /** The external version of the write at this offset. Of two writes of a document, the later has the higher one. */
    public long version(long offset) {
        return ((long) epoch << OFFSET_BITS) + offset;
    }

    /** The part that the rules know. */
    public WriteQueue policy() {
        return new WriteQueue(name, maxLag);
    }

    public Duration retention() {
        return Duration.ofMillis(Long.parseLong(requireNonNull(topic.configs().get("retention.ms"))));
    }

    public List<IndexCopy> copies() {
        return List.of(new IndexCopy(this, primary), new IndexCopy(this, standby));
    }
}
