package io.evenkeel.client;

import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The routing for a client that knows the URLs of both clusters. The service's DNS name only determines which of them
 * is active.
 */
final class ClusterRouting implements Routing {
    /**
     * How long the past IP addresses of a cluster still identify that cluster. A load balancer rotates its addresses,
     * and the DNS response for the service can be older than the response for the cluster.
     */
    private static final Duration REMEMBERED_FOR = Duration.ofMinutes(5);

    private final String serviceHost;
    private final Map<String, String> clusterHosts;
    private final Duration staleDnsWindow;
    private final Map<String, Set<InetAddress>> latest = new HashMap<>();
    private final Map<String, Map<InetAddress, Instant>> recent = new HashMap<>();
    private @Nullable String active;
    private @Nullable Instant switchedAt;
    private @Nullable String problem;

    ClusterRouting(String serviceHost, Map<String, String> clusterHosts, Duration staleDnsWindow) {
        this.serviceHost = serviceHost;
        this.clusterHosts = clusterHosts;
        this.staleDnsWindow = staleDnsWindow;
    }

    @Override
    public void onAddresses(String host, Set<InetAddress> addresses, Instant now) {
        latest.put(host, addresses);
        var seenAt = recent.computeIfAbsent(host, key -> new HashMap<>());
        addresses.forEach(address -> seenAt.put(address, now));
        seenAt.values().removeIf(at -> now.isAfter(at.plus(REMEMBERED_FOR)));
    }

    @Override
    public boolean update(boolean hasOnlyFailed, Instant now) {
        problem = null;
        boolean mayBeStale = switchedAt != null && now.isBefore(switchedAt.plus(staleDnsWindow));
        if (mayBeStale && !hasOnlyFailed) {
            return false;
        }
        String next = namedByDns();
        if (next == null || next.equals(active)) {
            return false;
        }
        boolean isSwitch = active != null;
        switchedAt = isSwitch ? now : null;
        active = next;
        return isSwitch;
    }

    private @Nullable String namedByDns() {
        var answer = latest.get(serviceHost);
        if (answer == null) {
            return null;
        }
        var matches = matching(answer, host -> latest.getOrDefault(host, Set.of()));
        if (matches.isEmpty()) {
            matches = matching(answer, host -> recent.getOrDefault(host, Map.of()).keySet());
        }
        if (matches.size() == 1) {
            return matches.get(0);
        }
        problem = serviceHost + " has the addresses of " + (matches.isEmpty() ? "neither" : "both") + " of "
                + clusterHosts.values().stream().sorted().toList()
                + ". The URL of each cluster needs the host that the service's DNS record points to";
        return null;
    }

    private List<String> matching(Set<InetAddress> answer, Function<String, Set<InetAddress>> addressesOfHost) {
        return clusterHosts.entrySet()
                .stream()
                .filter(cluster -> !Collections.disjoint(answer, addressesOfHost.apply(cluster.getValue())))
                .map(Map.Entry::getKey)
                .toList();
    }

    @Override
    public @Nullable String active() {
        return active;
    }

    @Override
    public Set<InetAddress> addressesOf(String cluster) {
        return latest.getOrDefault(clusterHosts.get(cluster), Set.of());
    }

    @Override
    public @Nullable String problem() {
        return problem;
    }
}
