package io.evenkeel.topology.position;

import java.time.Instant;

/**
 * How far a task has processed one partition.
 *
 * @param topicId Kafka's id of the topic, which changes when the topic is recreated
 * @param next the offset after the last processed record
 * @param newest the latest append time of all processed records
 */
public record Position(String topicId, long next, Instant newest) {

    /** A truncated log uses its offsets again. The append time distinguishes the new records from the lost ones. */
    boolean covers(long offset, Instant appendedAt) {
        return offset < next && !appendedAt.isAfter(newest);
    }

    Position after(long offset, Instant appendedAt) {
        return new Position(topicId, offset + 1, appendedAt.isAfter(newest) ? appendedAt : newest);
    }

    boolean isVoidIn(InputLogs.Log log) {
        return !topicId.equals(log.topicId()) || log.end() < next;
    }

    /** The first offset of this log that may hold an unprocessed record. */
    long resumeAt(InputLogs.Log log) {
        return topicId.equals(log.topicId()) ? Math.min(next, log.firstNewer()) : 0;
    }
}
