package io.evenkeel.admin;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.notification.NotificationPolicy;
import io.evenkeel.events.Topics;
import java.util.List;

/**
 * What this module needs from the configuration file.
 *
 * @param clusters that an order may name
 * @param services that an order may name
 * @param notifications decides which alerts are suppressed
 */
public record FleetConfig(Topics topics, List<ClusterId> clusters, List<ServiceId> services,
        NotificationPolicy notifications) {
    public FleetConfig {
        clusters = List.copyOf(clusters);
        services = List.copyOf(services);
    }

    public boolean hasCluster(String name) {
        return clusters.stream().anyMatch(id -> id.value().equals(name));
    }
}
