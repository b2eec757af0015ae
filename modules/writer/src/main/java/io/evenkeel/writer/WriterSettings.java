package io.evenkeel.writer;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.client.ClusterAccess;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The configuration of the writer: the queued indices, and how to reach Kafka and the clusters.
 *
 * @param checkpointInterval how often each copy is inspected and a checkpoint is published for it
 */
public record WriterSettings(KafkaSettings kafka, Topics topics, List<QueuedIndex> indices,
        Map<ClusterId, ClusterAccess> clusters, Duration checkpointInterval) {

    public static final Duration CHECKPOINT_INTERVAL = Duration.ofSeconds(30);

    public WriterSettings {
        indices = List.copyOf(indices);
        clusters = Map.copyOf(clusters);
    }

    public List<QueuedCopy> copies() {
        return indices.stream().flatMap(index -> index.copies().stream()).toList();
    }

    /** How far the clock of a cluster may be ahead of Kafka's. */
    public Duration clockMargin() {
        return checkpointInterval.multipliedBy(2);
    }
}
