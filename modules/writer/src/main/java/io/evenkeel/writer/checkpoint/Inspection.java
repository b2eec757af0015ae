package io.evenkeel.writer.checkpoint;

import io.evenkeel.writer.index.IndexState;

/**
 * A copy that has all writes up to its offsets, and can take more.
 *
 * @param checkpoint holds now, and is not published yet
 * @param startsOver whether the checkpoint must be published before the next write
 */
public record Inspection(Checkpoint checkpoint, boolean startsOver, TopicState topic, IndexState index) {

    /** How many records are not applied yet. */
    public long lag() {
        return topic.lag(checkpoint.offsets());
    }
}
