package io.evenkeel.server.config;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.WriteQueue;
import io.evenkeel.elasticsearch.login.Login;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.probe.http.ClientCertificate;
import io.evenkeel.replication.cluster.Pace;
import io.evenkeel.writer.QueuedIndex;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The queued indices of all services, and the section {@code writer}.
 *
 * @param keepDeleted per service and pattern, the retention for the copies of deleted indices
 * @param targets how to write to each cluster of the file
 * @param batchSize the most documents that replication, a rewind or a comparison reads in one request
 */
public record Writes(List<QueuedIndex> indices, Map<ServiceId, Map<String, Duration>> keepDeleted,
        Map<ClusterId, Target> targets, int batchSize, Pace pace, EvenkeelConfig.Metrics metrics) {

    /**
     * @param login of the writer, which should not be allowed to create an index
     * @param manageLogin of {@code evenkeel restore} and {@code evenkeel writes}, which must
     * @param compresses whether replication compresses its bulk requests; null for the default
     */
    public record Target(List<URI> urls, Login login, Login manageLogin, Optional<Path> caCertificate,
            Optional<ClientCertificate> clientCertificate, @Nullable Boolean compresses) {}

    /** The topics that exist only for queued indices, without those that another program owns. */
    public List<TopicSpec<?>> topics(Topics topics) {
        return indices.isEmpty()
                ? List.of()
                : Stream.<TopicSpec<?>>concat(Stream.of(topics.writeCheckpoints()),
                        indices.stream()
                                .map(QueuedIndex::topic)
                                .filter(topic -> topic.name().startsWith(topics.writesPrefix())))
                        .toList();
    }

    List<WriteQueue> queuesOf(ServiceId service) {
        return indices.stream().filter(index -> index.service().equals(service)).map(QueuedIndex::policy).toList();
    }
}
