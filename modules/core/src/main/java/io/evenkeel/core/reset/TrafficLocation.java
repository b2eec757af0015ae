package io.evenkeel.core.reset;

import java.util.Collections;
import java.util.List;
import java.util.Set;

/** Where DNS sends the clients of some services, from the view of one cluster. */
public enum TrafficLocation {
    /** Every service resolves to this cluster. */
    HERE,
    /** A service has an address of this cluster, but not all addresses are known to be of this cluster. */
    PARTLY_HERE,
    /** Every service resolves to the other cluster. */
    AWAY,
    /** A lookup has failed, an address belongs to neither cluster, or the clusters have an address in common. */
    UNKNOWN;

    /**
     * Classifies the results of one round of lookups. An empty set stands for a failed lookup.
     *
     * @param services the addresses of each service
     */
    public static TrafficLocation of(List<Set<String>> services, Set<String> thisCluster, Set<String> otherCluster) {
        if (services.isEmpty() || thisCluster.isEmpty() || otherCluster.isEmpty()
                || !Collections.disjoint(thisCluster, otherCluster)) {
            return UNKNOWN;
        }
        if (areAllIn(services, thisCluster)) {
            return HERE;
        }
        if (areAllIn(services, otherCluster)) {
            return AWAY;
        }
        return services.stream().allMatch(service -> Collections.disjoint(service, thisCluster))
                ? UNKNOWN
                : PARTLY_HERE;
    }

    private static boolean areAllIn(List<Set<String>> services, Set<String> cluster) {
        return services.stream().allMatch(service -> !service.isEmpty() && cluster.containsAll(service));
    }
}
