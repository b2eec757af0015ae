package io.evenkeel.server.config;

import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.core.action.ActionTimes;
import io.evenkeel.core.alert.AlertPolicy;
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
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.elasticsearch.definition.PerClusterSettings;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.events.signing.Admission;
import io.evenkeel.events.signing.Signer;
import io.evenkeel.probe.ProbePace;
import io.evenkeel.probe.http.ClientCertificate;
import io.evenkeel.probe.http.Credentials;
import io.evenkeel.writer.QueuedCopy;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * The validated content of the configuration file, as {@link ConfigFile} returns it. All processes and commands of an
 * installation use the same format. docs/reference/configuration.md describes the keys.
 *
 * @param policies the thresholds and other parameters of the rules, which are published to the {@code policies} topic
 * @param standalone empty for a distributed installation
 */
public record EvenkeelConfig(Kafka kafka, Registry registry, List<Vantage> vantages, List<Cluster> clusters,
        Duration discoveryInterval, List<Service> services, PolicySet policies, Actions actions, Alerts alerts,
        Agent agent, Metrics metrics, Api api, Writes writes, Drills drills, SigningKeys signingKeys,
        Optional<Standalone> standalone) {

    /** Returns what the alert rules need to know. */
    public AlertPolicy alertPolicy() {
        return alerts.policy()
                .forAlerts()
                .withStandalone(standalone.isPresent())
                .withClientUrls(
                        clusters.stream().collect(Collectors.toMap(Cluster::id, each -> each.clientUrl().toString())));
    }

    /** Returns the {@code standalone} section if the process runs its own broker and registry. */
    public Optional<Standalone> embedded() {
        return standalone.filter(Standalone::isEmbedded);
    }

    /** Returns a copy of this standalone configuration that points to the running embedded broker and registry. */
    public EvenkeelConfig with(LocalAccess access) {
        var own = embedded().map(found -> new Standalone(found.directory(), found.zone(), true, access)).orElseThrow();
        return new EvenkeelConfig(own.kafka(), own.registry(), vantages, clusters, discoveryInterval, services,
                policies, actions, alerts, agent, metrics, api, writes, drills, signingKeys, Optional.of(own));
    }

    /**
     * Verifies that a command can try to connect to Kafka.
     *
     * @throws IllegalStateException if this is a standalone configuration whose process cannot be reached
     */
    public void requireKafka() {
        standalone.flatMap(Standalone::findUnreachableReason).ifPresent(obstacle -> {
            throw new IllegalStateException(obstacle);
        });
    }

    /**
     * Returns the message for a failed read from Kafka, if its advice depends on the kind of installation. The operator
     * of an embedded broker has no Kafka settings to correct.
     */
    public Optional<String> explain(Throwable failure) {
        // Other exceptions that wrap a timeout say whether a change was stored, which must not be lost.
        boolean isRead = failure instanceof ReadFailedException || failure instanceof KafkaException;
        if (!isRead) {
            return Optional.empty();
        }
        if (embedded().isPresent()) {
            return embedded().map(Standalone::explainFailedRead);
        }
        return KafkaFailures.isTimeout(failure)
                ? Optional.of(KafkaFailures.text(failure) + ". Check kafka.bootstrapServers and security.protocol")
                : Optional.empty();
    }

    /**
     * Returns the rules that decide which records from agents are accepted. Reads all signing keys.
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

    /** Returns the cluster with this id, which must be in the configuration. */
    public Cluster cluster(ClusterId id) {
        return clusters.stream().filter(each -> each.id().equals(id)).findFirst().orElseThrow();
    }

    /** Returns the direct indices, which applications write to without Kafka, of all services that use this cluster. */
    public List<DirectIndex> directIn(ClusterId cluster) {
        return services.stream()
                .filter(service -> service.uses(cluster))
                .flatMap(service -> service.direct().stream())
                .toList();
    }

    /** Returns this cluster's copy of each queued index, which is an index that applications write to through Kafka. */
    public List<QueuedCopy> copiesIn(ClusterId cluster) {
        return writes.indices()
                .stream()
                .flatMap(index -> index.copies().stream())
                .filter(copy -> copy.cluster().equals(cluster))
                .toList();
    }

    /**
     * The {@code kafka} section.
     *
     * @param bootstrapServers {@code host:port,...}
     * @param properties settings for every Kafka client, such as TLS and SASL
     * @param stateDirectory the directory for the locks and checkpoints of Kafka Streams, and for the cached schemas
     */
    public record Kafka(String bootstrapServers, String topicPrefix, int replicationFactor,
            Map<String, String> properties, Path stateDirectory) {

        /** Returns the settings that every Kafka client uses. */
        public Map<String, String> clientSettings() {
            var settings = new HashMap<>(properties);
            settings.put("bootstrap.servers", bootstrapServers);
            return settings;
        }
    }

    /**
     * The {@code schemaRegistry} section.
     *
     * @param settings with Confluent's keys, such as {@code schema.registry.url} and {@code auto.register.schemas}
     */
    public record Registry(Map<String, String> settings) {}

    /**
     * One entry of {@code clusters}.
     *
     * @param clusterName the {@code cluster.name} that nodes must report; null accepts any
     * @param seeds the addresses from which nodes are discovered
     * @param nodes statically configured nodes, which need no discovery
     * @param aws the Region and IAM role for its Auto Scaling groups
     * @param pace the interval and timeout of its probes
     * @param admin the credentials used to block writes and move shards
     * @param endpoint the load balancer that its clients use
     * @param indexSettings the index settings that may differ from the other cluster of a service
     */
    public record Cluster(ClusterId id, @Nullable String clusterName, List<URI> seeds, List<StaticNode> nodes,
            List<String> autoScalingGroups, AwsPlace aws, String canaryIndex, ProbePace pace, RequestCredentials auth,
            RequestCredentials admin, Optional<Path> caCertificate, Optional<ClientCertificate> clientCertificate,
            Optional<URI> endpoint, PerClusterSettings indexSettings) {

        /**
         * Combines these credentials with the cluster's TLS settings. The result restricts the credentials to the
         * cluster's configured URLs.
         */
        public Credentials credentials(RequestCredentials as) {
            var configured = Stream.of(seeds.stream(), nodes.stream().map(StaticNode::url), endpoint.stream())
                    .flatMap(urls -> urls)
                    .toList();
            return new Credentials(as, caCertificate.orElse(null), clientCertificate.orElse(null)).sentTo(configured);
        }

        /**
         * Returns whether only the endpoint is reachable, as with Amazon OpenSearch Service. The nodes are then neither
         * monitored nor replaced.
         */
        public boolean isEndpointOnly() {
            return seeds.isEmpty() && nodes.isEmpty();
        }

        /** Returns the URLs for requests about the cluster as a whole. */
        public List<URI> urls() {
            if (isEndpointOnly()) {
                return endpoint.stream().toList();
            }
            return seeds.isEmpty() ? nodes.stream().map(StaticNode::url).toList() : seeds;
        }

        /** Returns the URL that clients connect to: the endpoint if there is one, otherwise the first node. */
        public URI clientUrl() {
            return endpoint.orElseGet(() -> urls().getFirst());
        }
    }

    /** A node that is listed in the configuration instead of being discovered. */
    public record StaticNode(String name, URI url, String zone, List<String> roles) {}

    /**
     * One entry of {@code services}: a primary and a standby cluster behind one DNS name.
     *
     * @param role the ARN of the IAM role to assume for calls to Route 53; null to use the credentials of the process
     * @param resolver the name server that the service's clients use, as {@code host:port}; null for the host's
     *     resolver
     */
    public record Service(ServiceId id, ClusterId primary, ClusterId standby, Dns dns, @Nullable String role,
            @Nullable String resolver, List<DirectIndex> direct, Placement placement) {

        public boolean uses(ClusterId cluster) {
            return primary.equals(cluster) || standby.equals(cluster);
        }

        /**
         * Returns a partial policy, without queues and failover thresholds. {@link EvenkeelConfig#policies} has the
         * complete one.
         */
        public DecisionPolicy.Service policy() {
            return new DecisionPolicy.Service(id, primary, standby, direct.isEmpty() ? null : new DirectIndices(direct),
                    placement, dns instanceof Dns.CloudWatchAlarm alarm ? alarm.metric() : null)
                    .withDns(dns.describe() + (role == null ? "" : ", as " + role));
        }
    }

    /** How a failover changes DNS. */
    public sealed interface Dns {

        /**
         * Describes the DNS settings. Equal settings yield the same text in every process, so the texts can be
         * compared.
         */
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
         * Fails over by inverting a CALCULATED health check, which the primary failover record uses.
         *
         * @param hostedZoneId the hosted zone of that record; null if the record is not checked
         * @param recordName the name of that record; null if the record is not checked
         */
        record HealthCheck(String healthCheckId, @Nullable String hostedZoneId, @Nullable String recordName)
                implements Dns {}

        /**
         * Fails over by publishing a CloudWatch metric. The Route 53 health checks of both failover records follow
         * alarms on that metric.
         */
        record CloudWatchAlarm(MetricPolicy metric, String recordName, Map<ClusterId, List<String>> values,
                Map<ClusterId, String> healthChecks) implements Dns {}
    }

    /**
     * The {@code actions} section.
     *
     * @param home the directory in which a file named HOLD stops all actions of this host
     * @param times the lease of a claim, and the timeouts
     */
    public record Actions(Path home, ActionTimes times) {}

    /**
     * The {@code agent} section.
     *
     * @param healthHost the address on which {@code /health} listens
     * @param healthPort the port of {@code /health}; 0 picks a free one
     * @param localNode the node that {@code /health} reports on; empty for the default
     * @param references addresses outside all clusters, which show whether the agent's own network works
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
