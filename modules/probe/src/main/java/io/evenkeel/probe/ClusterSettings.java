package io.evenkeel.probe;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.probe.discovery.DiscoverySettings;
import io.evenkeel.probe.http.Credentials;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Settings for one cluster.
 *
 * @param clusterName the {@code cluster.name} that nodes must have; null accepts any
 * @param discovery where to find its nodes
 * @param canaryIndex index or alias that the canary query searches
 * @param pace of its probes
 * @param vantages all vantages that should probe it. This agent's may be missing
 * @param services those whose primary it is
 * @param endpoint URL of the load balancer that its clients use; null if there is none
 */
public record ClusterSettings(ClusterId cluster, @Nullable String clusterName, DiscoverySettings discovery,
        String canaryIndex, ProbePace pace, List<Vantage> vantages, Credentials credentials, List<Service> services,
        @Nullable String endpoint) {

    public ClusterSettings {
        vantages = List.copyOf(vantages);
        services = List.copyOf(services);
        if (vantages.isEmpty()) {
            throw new IllegalArgumentException("cluster " + cluster + " needs at least one vantage");
        }
        if (canaryIndex.isBlank()) {
            throw new IllegalArgumentException("cluster " + cluster + " needs a canary index");
        }
    }

    /** Without a service and an endpoint. */
    public ClusterSettings(ClusterId cluster, @Nullable String clusterName, DiscoverySettings discovery,
            String canaryIndex, ProbePace pace, List<Vantage> vantages, Credentials credentials) {
        this(cluster, clusterName, discovery, canaryIndex, pace, vantages, credentials, List.of(), null);
    }
}
