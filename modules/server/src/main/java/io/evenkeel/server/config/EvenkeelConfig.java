package io.evenkeel.server.config;

import io.evenkeel.core.action.ActionTimes;
import io.evenkeel.core.cluster.AwsPlace;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.decision.policy.MetricPolicy;
import io.evenkeel.core.decision.policy.Placement;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.elasticsearch.definition.OwnSettings;
import io.evenkeel.elasticsearch.login.Login;
import io.evenkeel.events.Topics;
import io.evenkeel.events.signing.Admission;
import io.evenkeel.events.signing.Signer;
import io.evenkeel.probe.ProbePace;
import io.evenkeel.probe.http.ClientCertificate;
import io.evenkeel.probe.http.Credentials;
import io.evenkeel.writer.IndexCopy;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The configuration file. docs/reference/configuration.md describes its keys.
 *
 * @param policies the numbers of the rules, which are published to the topic {@code policies}
 * @param standalone empty for a distributed installation, which has its own Kafka
 */
public record EvenkeelConfig(Kafka kafka, Registry registry, List<Vantage> vantages, List<Cluster> clusters,
        Duration discoveryInterval, List<Service> services, PolicySet policies, Actions actions, Alerts alerts,
        Agent agent, Metrics metrics, Api api, Writes writes, Drills drills, SigningKeys signingKeys,
        Optional<Standalone> standalone) {

    /** The same standalone configuration, with the embedded broker and registry that are running now. */
    public EvenkeelConfig with(LocalAccess access) {
        var own = standalone.map(found -> new Standalone(found.directory(), found.zone(), access)).orElseThrow();
        return new EvenkeelConfig(own.kafka(), own.registry(), vantages, clusters, discoveryInterval, services,
                policies, actions, alerts, agent, metrics, api, writes, drills, signingKeys, Optional.of(own));
    }

    /** @throws IllegalStateException if this is a standalone configuration whose process cannot be reached */
    public void requireKafka() {
        standalone.flatMap(Standalone::findObstacle).ifPresent(obstacle -> {
            throw new IllegalStateException(obstacle);
        });
    }

    /**
     * Which records of agents count. Reads all signing keys.
     *
     * @throws ConfigException if a key cannot be read, or is not safe
     */
    public Admission admission() {
        return admission(signingKeys.all());
    }

    Admission admission(List<Signer> signers) {
        try {
            return new Admission(new Topics(kafka.topicPrefix()), signers, clusterIds(),
                    services.stream().map(Service::id).toList());
        } catch (IllegalArgumentException refused) {
            throw new ConfigException(List.of(String.valueOf(refused.getMessage())));
        }
    }

    /** The ids of all clusters, in the order of the file. */
    public List<ClusterId> clusterIds() {
        return clusters.stream().map(Cluster::id).toList();
    }

    /** The cluster with this id, which the file must have. */
    public Cluster cluster(ClusterId id) {
        return clusters.stream().filter(each -> each.id().equals(id)).findFirst().orElseThrow();
    }

    /** The direct indices of all services that use this cluster. */
    public List<DirectIndex> directIn(ClusterId cluster) {
        return services.stream()
                .filter(service -> service.uses(cluster))
                .flatMap(service -> service.direct().stream())
                .toList();
    }

    /** The queued indices in this cluster. */
    public List<IndexCopy> copiesIn(ClusterId cluster) {
        return writes.indices()
                .stream()
                .flatMap(index -> index.copies().stream())
                .filter(copy -> copy.cluster().equals(cluster))
                .toList();
    }

    /**
     * @param bootstrapServers {@code host:port,...}
     * @param properties for every Kafka client, such as TLS and SASL
     * @param stateFolder for the locks and checkpoints of Streams, and for the saved schemas
     */
    public record Kafka(String bootstrapServers, String topicPrefix, int replicationFactor,
            Map<String, String> properties, Path stateFolder) {

        /** Settings of every Kafka client. */
        public Map<String, String> clientSettings() {
            var settings = new HashMap<>(properties);
            settings.put("bootstrap.servers", bootstrapServers);
            return settings;
        }
    }

    /** @param settings Confluent's keys ({@code schema.registry.url}, {@code auto.register.schemas}, ...) */
    public record Registry(Map<String, String> settings) {}

    /**
     * @param clusterName the {@code cluster.name} that nodes must have; null accepts any
     * @param seeds addresses to discover nodes from
     * @param nodes nodes that need no discovery
     * @param aws where its Auto Scaling groups are
     * @param pace of its probes
     * @param admin the login that blocks writes and moves shards
     * @param endpoint the load balancer that its clients use
     * @param indexSettings those in which it may differ from the other cluster of a service
     */
    public record Cluster(ClusterId id, @Nullable String clusterName, List<URI> seeds, List<StaticNode> nodes,
            List<String> autoScalingGroups, AwsPlace aws, String canaryIndex, ProbePace pace, Login login, Login admin,
            Optional<Path> caCertificate, Optional<ClientCertificate> clientCertificate, Optional<URI> endpoint,
            OwnSettings indexSettings) {

        /** How to connect with one of its logins, which goes to its configured URLs. */
        public Credentials credentials(Login as) {
            var configured = Stream.of(seeds.stream(), nodes.stream().map(StaticNode::url), endpoint.stream())
                    .flatMap(urls -> urls)
                    .toList();
            return new Credentials(as, caCertificate.orElse(null), clientCertificate.orElse(null)).sentTo(configured);
        }

        /**
         * Whether its nodes are out of reach, as at Amazon OpenSearch Service. They are then neither watched nor
         * replaced.
         */
        public boolean isEndpointOnly() {
            return seeds.isEmpty() && nodes.isEmpty();
        }

        /** Where requests about the whole cluster go. */
        public List<URI> urls() {
            if (isEndpointOnly()) {
                return endpoint.stream().toList();
            }
            return seeds.isEmpty() ? nodes.stream().map(StaticNode::url).toList() : seeds;
        }

        /** Where its clients connect: the endpoint, or otherwise the first node. */
        public URI clientUrl() {
            return endpoint.orElseGet(() -> urls().getFirst());
        }
    }

    public record StaticNode(String name, URI url, String zone, List<String> roles) {}

    /**
     * @param role ARN of the IAM role to assume for calls to Route 53; null for the credentials of the process
     * @param resolver name server that the clients of the service use, {@code host:port}; null for that of the host
     */
    public record Service(ServiceId id, ClusterId primary, ClusterId standby, Dns dns, @Nullable String role,
            @Nullable String resolver, List<DirectIndex> direct, Placement placement) {

        public boolean uses(ClusterId cluster) {
            return primary.equals(cluster) || standby.equals(cluster);
        }

        /**
         * Only its clusters, its place and its direct indices. {@link EvenkeelConfig#policies} has the whole policy.
         */
        public DecisionPolicy.Service policy() {
            return new DecisionPolicy.Service(id, primary, standby, direct.isEmpty() ? null : new DirectIndices(direct),
                    placement, dns instanceof Dns.CloudWatchAlarm alarm ? alarm.metric() : null)
                    .withDns(dns.describe() + (role == null ? "" : ", as " + role));
        }
    }

    /** How a failover changes DNS. */
    public sealed interface Dns {

        /** The same text for the same settings, in each process. */
        default String describe() {
            return switch (this) {
                case HealthCheck(var id, var zone, var name) ->
                    "health check " + id + (name == null ? "" : " of " + name + " in zone " + zone);
                case CloudWatchAlarm(var metric, var name, var values, var checks) -> "metric in " + metric.region()
                        + " for " + name + ", values " + sorted(values) + ", health checks " + sorted(checks);
            };
        }

        private static List<String> sorted(Map<ClusterId, ?> byCluster) {
            return byCluster.entrySet().stream().map(String::valueOf).sorted().toList();
        }

        /**
         * Inverts a CALCULATED health check, which the primary failover record uses.
         *
         * @param hostedZoneId of that record; null if it is not to be checked
         * @param recordName its name; null if it is not to be checked
         */
        record HealthCheck(String healthCheckId, @Nullable String hostedZoneId, @Nullable String recordName)
                implements Dns {}

        /** Publishes a metric, which the health checks of both failover records follow. */
        record CloudWatchAlarm(MetricPolicy metric, String recordName, Map<ClusterId, List<String>> values,
                Map<ClusterId, String> healthChecks) implements Dns {}
    }

    /**
     * @param home a file named HOLD in this folder stops all actions of this host
     * @param times duration of claims, and timeouts
     */
    public record Actions(Path home, ActionTimes times) {}

    /**
     * @param healthHost address that {@code /health} listens on
     * @param healthPort its port; 0 picks a free one
     * @param localNode the node that {@code /health} reports on; empty for the default
     * @param references addresses outside all clusters, to find out whether the network of the agent works
     */
    public record Agent(boolean servesHealth, String healthHost, int healthPort, Optional<URI> localNode,
            List<URI> references, Metrics metrics) {}

    /**
     * Where a process serves its metrics.
     *
     * @param host address to listen on
     * @param port its port; 0 picks a free one
     */
    public record Metrics(boolean enabled, String host, int port) {}
}
