package io.evenkeel.writer;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.events.TopicSpec;
import java.util.List;

/**
 * An index whose writes go through a topic.
 *
 * @param name of the index, or of an alias of exactly one index; the same in both clusters
 * @param epoch must be raised when the topic is created again, because its offsets then start at 0
 */
public record QueuedIndex(ServiceId service, String name, TopicSpec topic, int epoch, ClusterId primary,
        ClusterId standby) {

    private static final int OFFSET_BITS = 40;

    /** The external version of the write at this offset. Of two writes of a document, the later has the higher one. */
    public long version(long offset) {
        return ((long) epoch << OFFSET_BITS) + offset;
    }

    public List<IndexCopy> copies() {
        return List.of(new IndexCopy(this, primary), new IndexCopy(this, standby));
    }
}
