package io.evenkeel.client;

import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides which name to resolve, and what its addresses mean. It has no I/O and no clock. Thread-safe. */
final class Routing {
    enum Answer {
        SAME_CLUSTER, OTHER_CLUSTER, STALE
    }

    private final String serviceHost;
    private final Map<String, String> clusterHosts;
    private final Duration staleDnsWindow;
    private final Map<InetAddress, Instant> avoidedUntil = new HashMap<>();
    /** Identifies the cluster. With the latest answer instead, A, then A and B, then B would never be a switch. */
    private Set<InetAddress> first = Set.of();
    private Set<InetAddress> latest = Set.of();
    private @Nullable ServiceState state;

    Routing(String serviceHost, Map<String, String> clusterHosts, Duration staleDnsWindow) {
        this.serviceHost = serviceHost;
        this.clusterHosts = clusterHosts;
        this.staleDnsWindow = staleDnsWindow;
    }

    /** A lower version counts only after the higher one has expired, as it does after Evenkeel is installed again. */
    synchronized void onState(ServiceState next, Instant now) {
        if (state == null || next.version() >= state.version() || !state.isFresh(now)) {
            state = next;
        }
    }

    boolean hasHostOf(String cluster) {
        return clusterHosts.containsKey(cluster);
    }

    synchronized String hostToResolve(Instant now) {
        if (state == null || !state.isDecidedByEvenkeel() || !state.isFresh(now)) {
            return serviceHost;
        }
        return clusterHosts.getOrDefault(state.active(), serviceHost);
    }

    synchronized Answer onAddresses(String host, Set<InetAddress> addresses, Instant now) {
        if (first.isEmpty()) {
            first = addresses;
        }
        if (!Collections.disjoint(first, addresses)) {
            latest = addresses;
            return Answer.SAME_CLUSTER;
        }
        avoidedUntil.values().removeIf(until -> !now.isBefore(until));
        if (host.equals(serviceHost) && !Collections.disjoint(avoidedUntil.keySet(), addresses)) {
            return Answer.STALE;
        }
        latest.forEach(address -> avoidedUntil.put(address, now.plus(staleDnsWindow)));
        avoidedUntil.keySet().removeAll(addresses);
        first = addresses;
        latest = addresses;
        return Answer.OTHER_CLUSTER;
    }
}
