package io.evenkeel.writer.checkpoint;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.index.IndexClient;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.kafka.KafkaClients;
import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.writer.QueuedCopy;
import io.evenkeel.writer.WriterSettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/** The Kafka and cluster clients that the writer's threads share. */
public final class WriterClients implements AutoCloseable {

    private final Map<ClusterId, ClusterClient> clusters = new HashMap<>();
    private final WriterSettings settings;
    private final Admin admin;
    private final RecordSender sender;
    private final ScanConsumers scans;
    private final CheckpointLog checkpoints;

    public WriterClients(WriterSettings settings) {
        this.settings = settings;
        var kafka = new KafkaClients(settings.kafka(), "evenkeel-writer");
        admin = kafka.admin();
        settings.clusters().forEach((id, access) -> clusters.put(id, new ClusterClient(access)));
        sender = new RecordSender(kafka);
        scans = new ScanConsumers(settings.kafka());
        checkpoints = new CheckpointLog(settings.kafka(), settings.topics().writeCheckpoints(), sender);
    }

    public WriterSettings settings() {
        return settings;
    }

    public ClusterClient cluster(ClusterId id) {
        return requireNonNull(clusters.get(id), id.value());
    }

    public IndexClient index(QueuedCopy copy) {
        return new IndexClient(cluster(copy.cluster()), copy.index().name(), copy.index().appends());
    }

    public TopicScan scan(TopicSpec<?> topic) {
        return new TopicScan(scans, topic.name(), IsolationLevel.READ_COMMITTED);
    }

    /** Returns the next offset that the copy must apply in each partition. Works even while its cluster is down. */
    public List<Long> readApplied(QueuedCopy copy) throws InterruptedException {
        var last = checkpoints.last(copy).orElse(null);
        return readTopic(copy).reached(last);
    }

    /** Whether a process consumes the topic for this copy. */
    public boolean hasConsumer(QueuedCopy copy) throws InterruptedException {
        try {
            return KafkaFailures.await(admin.describeConsumerGroups(List.of(copy.group())).all())
                    .values()
                    .stream()
                    .anyMatch(group -> !group.members().isEmpty());
        } catch (GroupIdNotFoundException _) {
            return false;
        }
    }

    public boolean exists(TopicSpec<?> topic) throws InterruptedException {
        return KafkaFailures.await(admin.listTopics().names()).contains(topic.name());
    }

    public TopicState readTopic(QueuedCopy copy) throws InterruptedException {
        return TopicState.read(admin, copy);
    }

    /** The end offset of each partition. */
    public List<Long> readEnds(TopicSpec<?> topic) throws InterruptedException {
        return TopicState.readEnds(admin, topic);
    }

    public RecordSender sender() {
        return sender;
    }

    public CheckpointLog checkpoints() {
        return checkpoints;
    }

    @Override
    public void close() {
        checkpoints.close();
        sender.close();
        scans.close();
        admin.close(Duration.ZERO);
        clusters.values().forEach(ClusterClient::close);
    }
}
