package io.evenkeel.topology.position;

import java.time.Instant;

/**
 * How far a task has processed one partition.
 *
 * @param topicId Kafka's id of the topic, which changes when the topic is recreated
 * @param next the offset after the last processed record
 * @param newest the latest append time of all processed records
 */
public record InputPosition(String topicId, long next, Instant newest) {

    /**
     * Returns whether this record has already been processed. The append time is compared too, because a truncated log
     * reuses its offsets for new records.
     */
    boolean covers(long offset, Instant appendedAt) {
        return offset < next && !appendedAt.isAfter(newest);
    }

    InputPosition after(long offset, Instant appendedAt) {
        return new InputPosition(topicId, offset + 1, appendedAt.isAfter(newest) ? appendedAt : newest);
    }

    boolean isVoidIn(InputLogs.Log log) {
        return !topicId.equals(log.topicId()) || log.end() < next;
    }

    /** Returns the first offset of this log that may hold an unprocessed record. */
    long resumeAt(InputLogs.Log log) {
        return topicId.equals(log.topicId()) ? Math.min(next, log.firstNewer()) : 0;
    }
}
