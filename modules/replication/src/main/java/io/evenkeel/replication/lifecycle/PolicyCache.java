package io.evenkeel.replication.lifecycle;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.definition.Lifecycle;
import io.evenkeel.elasticsearch.definition.Policy;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Reads each policy of a cluster once, because many indices share it. Not thread-safe. */
final class PolicyCache {

    private final ReplicatedCluster cluster;
    private final Map<String, Policy> byName = new HashMap<>();

    PolicyCache(ReplicatedCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns empty if the lifecycle names no policy. */
    Optional<Policy> find(Lifecycle lifecycle) throws ClusterException {
        String name = lifecycle.policy();
        if (name == null) {
            return Optional.empty();
        }
        if (!byName.containsKey(name)) {
            byName.put(name, cluster.lifecycles().readPolicy(lifecycle.kind(), name));
        }
        return Optional.ofNullable(byName.get(name));
    }
}
