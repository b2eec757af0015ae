package io.evenkeel.topology.health;

import io.evenkeel.core.cluster.ClusterId;
import java.util.Optional;

/** The keys in the HEALTH application's store. The state of a cluster has the keys {@code CLUSTER/TABLE/ROW}. */
public final class HealthStoreKeys {

    private HealthStoreKeys() {}

    public static String prefix(ClusterId cluster) {
        return cluster + "/";
    }

    /** Returns the cluster of a key, or empty if the key belongs to no cluster. */
    static Optional<ClusterId> cluster(String key) {
        int slash = key.indexOf('/');
        return slash > 0 ? Optional.of(new ClusterId(key.substring(0, slash))) : Optional.empty();
    }
}
