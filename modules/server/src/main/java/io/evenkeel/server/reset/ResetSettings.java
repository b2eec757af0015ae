package io.evenkeel.server.reset;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a {@link ConnectionResetter}.
 *
 * @param nodes the local addresses and ports on which the node accepts clients
 * @param services the DNS names of all services that use this cluster
 * @param thisCluster DNS names or IP addresses
 * @param otherCluster DNS names or IP addresses
 * @param ttl the longest TTL of the services' DNS records
 * @param resolver the {@code host:port} of a name server; null for the name servers of this host
 */
public record ResetSettings(List<InetSocketAddress> nodes, List<String> services, List<String> thisCluster,
        List<String> otherCluster, Duration ttl, @Nullable String resolver) {}
