package io.evenkeel.probe;

import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.probe.endpoint.HealthEndpointSettings;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Settings of an agent.
 *
 * @param vantage where it probes from
 * @param agent name of the process in logs and results, such as {@code host/pid}
 * @param healthEndpoint null serves no health endpoint and reports no local node
 * @param references addresses outside all clusters, {@code http(s)://host[:port]} or {@code tcp://host:port}. While all
 *     of them and all targets fail, the agent marks its results as unreliable. May be empty
 */
public record AgentSettings(Vantage vantage, String agent, List<ClusterSettings> clusters,
        @Nullable HealthEndpointSettings healthEndpoint, List<URI> references) {

    /** Without references. */
    public AgentSettings(Vantage vantage, String agent, List<ClusterSettings> clusters,
            @Nullable HealthEndpointSettings healthEndpoint) {
        this(vantage, agent, clusters, healthEndpoint, List.of());
    }

    public AgentSettings {
        clusters = List.copyOf(clusters);
        references = List.copyOf(references);
        if (clusters.stream().map(ClusterSettings::cluster).distinct().count() != clusters.size()) {
            throw new IllegalArgumentException("each cluster must be configured once");
        }
    }
}
