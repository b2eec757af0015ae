package io.evenkeel.writer;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.WriteQueue;
import io.evenkeel.events.TopicSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * An index whose writes go through a topic.
 *
 * @param name of the index, its alias or its data stream; the same in both clusters
 * @param epoch a write of a higher epoch wins against every stored document, whatever its offset is
 * @param maxLag see {@link WriteQueue}
 * @param groups by cluster, the consumer group of another program that applies the topic instead of our writer
 */
public record QueuedIndex(ServiceId service, String name, TopicSpec<byte[]> topic, int epoch, ClusterId primary,
        ClusterId standby, Duration maxLag, Map<ClusterId, String> groups, Mode mode) {

    /** What both Elasticsearch and Kafka allow in a name. */
    public static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{0,99}");
    private static final int OFFSET_BITS = 40;

    public enum Mode {
        /** The key of a record names the document that it replaces or deletes. */
        UPSERT,
        /** Each record is a new document. */
        APPEND
    }

    public boolean appends() {
        return mode == Mode.APPEND;
    }

    /** Whether our writer applies the topic to both clusters. Only then are the versions ours. */
    public boolean hasOwnGroups() {
        return groups.isEmpty();
    }

    public static long offsetOf(long version) {
        return version & ((1L << OFFSET_BITS) - 1);
    }

    public static long epochOf(long version) {
        return version >> OFFSET_BITS;
    }

    /** Documents from before the first queued write have small versions, which each cluster counts by itself. */
    public boolean isQueued(long version) {
        return epoch == 0 || epochOf(version + 1) > 0;
    }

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
