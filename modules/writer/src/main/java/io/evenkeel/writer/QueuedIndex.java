package io.evenkeel.writer;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.WriteQueue;
import io.evenkeel.events.TopicSpec;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * An index whose writes go through a Kafka topic, from which they are applied to both clusters.
 *
 * <p>
 * In UPSERT mode, each write gets an external version that consists of the epoch (high bits) and the record's offset
 * (low 40 bits). A later write of a document therefore always has a higher version, in both clusters.
 *
 * @param name the name of the index, alias or data stream, which is the same in both clusters
 * @param epoch a write with a higher epoch overwrites any stored document, regardless of its offset
 * @param maxLag see {@link WriteQueue}
 */
public record QueuedIndex(ServiceId service, String name, TopicSpec<byte[]> topic, int epoch, ClusterId primary,
        ClusterId standby, Duration maxLag, Mode mode) {

    /** The valid names of a queued index, which both Elasticsearch and Kafka must accept. */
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

    public static long offsetOf(long version) {
        return version & ((1L << OFFSET_BITS) - 1);
    }

    public static long epochOf(long version) {
        return version >> OFFSET_BITS;
    }

    /**
     * Returns whether a document version may come from a queued write. Documents that predate the first queued write
     * have small versions, which each cluster assigns independently.
     */
    public boolean isQueued(long version) {
        return epoch == 0 || epochOf(version + 1) > 0;
    }

    /** Returns the external version of the write at this offset. */
    public long version(long offset) {
        return ((long) epoch << OFFSET_BITS) + offset;
    }

    /** Returns the name and the maximum lag of this index, in the form that the decision rules in {@code core} use. */
    public WriteQueue policy() {
        return new WriteQueue(name, maxLag);
    }

    public Duration retention() {
        return Duration.ofMillis(Long.parseLong(requireNonNull(topic.configs().get("retention.ms"))));
    }

    public List<QueuedCopy> copies() {
        return List.of(new QueuedCopy(this, primary), new QueuedCopy(this, standby));
    }
}
