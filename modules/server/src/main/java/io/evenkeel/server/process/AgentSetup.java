package io.evenkeel.server.process;

import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.probe.AgentSettings;
import io.evenkeel.probe.ClusterSettings;
import io.evenkeel.probe.discovery.DiscoverySettings;
import io.evenkeel.probe.discovery.StaticNode;
import io.evenkeel.probe.endpoint.HealthEndpointSettings;
import io.evenkeel.probe.http.Credentials;
import io.evenkeel.server.config.EvenkeelConfig;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Derives the settings of an agent and of node discovery from the configuration. */
public final class AgentSetup {

    private AgentSetup() {}

    public static AgentSettings agent(EvenkeelConfig read, Vantage own, @Nullable HealthEndpointSettings endpoint) {
        // Only a standalone process itself compares the data. The last comparison of an outside agent that has fallen
        // silent would count against a failover for minutes.
        boolean compares = read.standalone().map(process -> process.vantage().equals(own)).orElse(true);
        return new AgentSettings(own, own.name() + "/" + ProcessHandle.current().pid(), clusters(read, compares),
                endpoint, read.agent().references());
    }

    /**
     * Returns the settings of the agent's {@code /health} endpoint from the configuration file, without command-line
     * options, or null if the endpoint is disabled.
     */
    public static @Nullable HealthEndpointSettings healthEndpoint(EvenkeelConfig read) {
        var agent = read.agent();
        return agent.servesHealth()
                ? new HealthEndpointSettings(agent.healthHost(), agent.healthPort(),
                        agent.localNode().map(URI::toString).orElse(HealthEndpointSettings.NODE_URL),
                        HealthEndpointSettings.DEADLINE, accessToLocalNode(agent.localNode(), read))
                : null;
    }

    public static List<ClusterSettings> clusters(EvenkeelConfig read) {
        return clusters(read, true);
    }

    private static List<ClusterSettings> clusters(EvenkeelConfig read, boolean compares) {
        return read.clusters().stream().map(cluster -> cluster(cluster, read, compares)).toList();
    }

    private static ClusterSettings cluster(EvenkeelConfig.Cluster cluster, EvenkeelConfig read, boolean compares) {
        var services = read.policies()
                .decision()
                .services()
                .stream()
                .filter(service -> compares && service.primary().equals(cluster.id()))
                .toList();

        return new ClusterSettings(cluster.id(), cluster.clusterName(), discovery(cluster), cluster.canaryIndex(),
                cluster.pace(), read.vantages(), access(cluster), services,
                cluster.endpoint().map(URI::toString).orElse(null));
    }

    private static DiscoverySettings discovery(EvenkeelConfig.Cluster cluster) {
        if (cluster.isEndpointOnly()) {
            return DiscoverySettings.ofEndpoint(cluster.urls().getFirst().toString());
        }
        var nodes = cluster.nodes()
                .stream()
                .map(node -> new StaticNode(node.name(), node.url().toString(), node.zone(),
                        new HashSet<>(node.roles())))
                .toList();
        return DiscoverySettings
                .of(cluster.seeds().stream().map(URI::toString).toList(), nodes, cluster.autoScalingGroups())
                .in(cluster.aws());
    }

    private static Credentials access(EvenkeelConfig.Cluster cluster) {
        return cluster.credentials(cluster.auth());
    }

    /**
     * Returns the credentials for the Elasticsearch node on the agent's own host. If no address is named, the default
     * address receives credentials only if a cluster lists it. On a host without a node, any account could listen there
     * and capture them.
     *
     * @param named the node's address from the configuration or the command line, if there is one
     */
    public static Credentials accessToLocalNode(Optional<URI> named, EvenkeelConfig read) {
        return named.map(node -> accessTo(node, read).sentTo(List.of(node)))
                .orElseGet(() -> accessTo(URI.create(HealthEndpointSettings.NODE_URL), read));
    }

    /** The credentials of the cluster that lists the node, or of the only cluster. */
    public static Credentials accessTo(URI node, EvenkeelConfig read) {
        return read.clusters()
                .stream()
                .filter(cluster -> read.clusters().size() == 1 || cluster.seeds().contains(node)
                        || cluster.nodes().stream().anyMatch(listed -> listed.url().equals(node)))
                .findFirst()
                .map(AgentSetup::access)
                .orElse(Credentials.NONE);
    }
}
