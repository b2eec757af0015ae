package io.evenkeel.server.writer;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.elasticsearch.client.ClusterAccess;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.probe.http.Credentials;
import io.evenkeel.probe.http.TlsTrust;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.cluster.SharedRegistry;
import io.evenkeel.replication.service.ReplicatedService;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.config.Writes;
import io.evenkeel.writer.WriterSettings;
import java.net.URI;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Derives the settings of the {@code writer} and {@code replication} modules from the configuration. */
public final class WriterSetup {

    private WriterSetup() {}

    public static WriterSettings forWriter(EvenkeelConfig config) {
        return settings(config, Set.of(), id -> access(config, id, Writes.Target::auth));
    }

    /**
     * Returns settings with the agents' credentials, so that a host that runs only the pipeline needs no write
     * privileges.
     */
    public static WriterSettings forReading(EvenkeelConfig config) {
        return settings(config, Set.of(), id -> readAccess(config, id));
    }

    /** Returns access to a cluster with the agents' credentials. */
    public static ClusterAccess readAccess(EvenkeelConfig config, ClusterId id) {
        var cluster = config.cluster(id);
        return access(config, cluster.urls(), cluster.credentials(cluster.auth()));
    }

    /** Returns access to a cluster with the {@code manage} credentials, which restores and repairs use. */
    public static ClusterAccess manageAccess(EvenkeelConfig config, ClusterId id) {
        return access(config, id, Writes.Target::manageAuth);
    }

    public static WriterSettings forRestore(EvenkeelConfig config, ClusterId cluster) {
        return settings(config, Set.of(cluster), id -> manageAccess(config, id));
    }

    /**
     * Returns the settings for {@code evenkeel queue} and {@code evenkeel compare}, which read and repair both
     * clusters.
     */
    public static WriterSettings forRepair(EvenkeelConfig config) {
        return settings(config, Set.of(), id -> manageAccess(config, id));
    }

    /** The services that have an index with {@code syncedBy: replication}. */
    public static List<DecisionPolicy.Service> replicated(EvenkeelConfig config) {
        return config.policies()
                .decision()
                .services()
                .stream()
                .filter(service -> !service.replicated().isEmpty())
                .toList();
    }

    /**
     * Connects with the {@code manage} credentials, and uses the writer's credentials only to write documents. The
     * caller closes the result.
     */
    public static ReplicatedService forReplication(EvenkeelConfig config, DecisionPolicy.Service service) {
        return forReplication(config, service, new HashMap<>());
    }

    /** Connects all {@link #replicated} services for one process. The caller closes the results. */
    static List<ReplicatedService> forReplication(EvenkeelConfig config) {
        var registries = new HashMap<ClusterId, SharedRegistry>();
        return replicated(config).stream().map(service -> forReplication(config, service, registries)).toList();
    }

    private static ReplicatedService forReplication(EvenkeelConfig config, DecisionPolicy.Service service,
            Map<ClusterId, SharedRegistry> registries) {
        return connect(config, service,
                id -> new ReplicatedCluster(new ClusterClient(manageAccess(config, id), id.value()),
                        new ReplicatedCluster.Bulks(target(config, id).auth(), target(config, id).compresses()),
                        config.cluster(id).indexSettings(), registries.computeIfAbsent(id, _ -> new SharedRegistry())));
    }

    /** Connects with the agents' credentials. The caller closes the result. */
    public static ReplicatedService forReading(EvenkeelConfig config, DecisionPolicy.Service service) {
        return connect(config, service,
                id -> new ReplicatedCluster(new ClusterClient(readAccess(config, id), id.value()),
                        config.cluster(id).indexSettings()));
    }

    private static ReplicatedService connect(EvenkeelConfig config, DecisionPolicy.Service service,
            Function<ClusterId, ReplicatedCluster> cluster) {
        return new ReplicatedService(service,
                Map.of(service.primary(), cluster.apply(service.primary()), service.standby(),
                        cluster.apply(service.standby())),
                config.writes().keepDeleted().getOrDefault(service.id(), Map.of()),
                config.writes().keepVersions().getOrDefault(service.id(), Map.of()), config.writes().pace());
    }

    private static Writes.Target target(EvenkeelConfig config, ClusterId id) {
        return requireNonNull(config.writes().targets().get(id));
    }

    private static ClusterAccess access(EvenkeelConfig config, ClusterId id,
            Function<Writes.Target, RequestCredentials> auth) {
        var target = target(config, id);
        return access(config, target.urls(), new Credentials(auth.apply(target), target.caCertificate().orElse(null),
                target.clientCertificate().orElse(null)));
    }

    private static ClusterAccess access(EvenkeelConfig config, List<URI> urls, Credentials credentials) {
        return new ClusterAccess(urls, credentials.auth(), TlsTrust.context(credentials), config.writes().batchSize());
    }

    /**
     * Builds the writer's settings for the clusters that have queued indices, plus {@code extra}. Other clusters are
     * omitted, because their certificates may not exist on this host.
     */
    private static WriterSettings settings(EvenkeelConfig config, Set<ClusterId> extra,
            Function<ClusterId, ClusterAccess> access) {
        var used = new HashSet<>(extra);
        config.writes().indices().forEach(index -> used.addAll(List.of(index.primary(), index.standby())));
        var clusters = new HashMap<ClusterId, ClusterAccess>();
        used.forEach(id -> clusters.put(id, access.apply(id)));
        // Use longer Kafka request timeouts than usual, because documents are large and may come from another Region.
        var kafka = new KafkaSettings(config.kafka().clientSettings())
                .withDefaults(Map.of("consumer.request.timeout.ms", "15000", "producer.request.timeout.ms", "10000"));
        return new WriterSettings(kafka, new Topics(config.kafka().topicPrefix()), config.writes().indices(), clusters,
                WriterSettings.CHECKPOINT_INTERVAL);
    }
}
