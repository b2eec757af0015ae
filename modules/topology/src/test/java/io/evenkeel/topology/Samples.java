package io.evenkeel.topology;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.FactUse;
import io.evenkeel.core.decision.policy.FailoverPolicy;
import io.evenkeel.core.decision.policy.SafetyPolicy;
import io.evenkeel.core.health.event.Cause;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.health.event.Vote;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.health.policy.ClusterPolicy;
import io.evenkeel.core.health.policy.Consequence;
import io.evenkeel.core.health.policy.HealthDefaults;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.health.policy.NodePolicy;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.events.Partitioning;
import io.evenkeel.events.Topics;
import io.evenkeel.topology.policy.PolicySource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Policies and events that the tests of the topologies share. */
final class Samples {

    static final Instant T0 = Instant.parse("2026-11-22T10:00:00Z");
    static final Topics TOPICS = new Topics();
    /** The driver has one partition. This cluster belongs there. */
    static final ClusterId CLUSTER = clusterWhere(0);
    static final List<Vantage> ONE_VANTAGE = List.of(new Vantage("va", "z1"));
    static final HealthPolicy HEALTH = health();
    private static HealthPolicy health() {
        var node = new NodePolicy(3, 1, Duration.ZERO, Duration.ofSeconds(300), 3, Duration.ofSeconds(3),
                Duration.ofSeconds(4), HealthDefaults.FLAPPING, Duration.ofSeconds(100));
        return new HealthPolicy("r1", node, new ClusterPolicy(3, 1, Duration.ZERO));
    }

    static final DecisionPolicy DECISION = new DecisionPolicy("r1", true, Duration.ofSeconds(5), Duration.ofSeconds(5),
            Duration.ofMinutes(30), Duration.ofMinutes(15), 3, new FailoverPolicy(Duration.ZERO, false, false, null),
            List.of(new DecisionPolicy.Service(new ServiceId("search"), CLUSTER, new ClusterId("standby"))),
            SafetyPolicy.defaults()
                    .with(new SafetyPolicy.CircuitBreaker(1, Duration.ofMinutes(10)))
                    .with(FactUse.OPTIONAL));

    static final PolicySet POLICIES = new PolicySet(HEALTH, new TreeMap<>(), DECISION);
    static final PolicySource SOURCE = PolicySource.fixed(POLICIES);

    private Samples() {}

    static ClusterId clusterWhere(int partition) {
        return IntStream.range(0, 1_000)
                .mapToObj(i -> new ClusterId("cluster-" + i))
                .filter(id -> Partitioning.SPREAD.forCluster(id) == partition)
                .findFirst()
                .orElseThrow();
    }

    static NodeTarget target(String name, String... roles) {
        return new NodeTarget(new NodeId(CLUSTER, name), "i-" + name.substring(1), "http://127.0.0.1:9200", "z1",
                List.of(roles), "group", ONE_VANTAGE, NodeTarget.Phase.EXPECTED);
    }

    static NodeTransition moved(String node, NodeState from, NodeState to, Instant at, long version, String... roles) {
        return new NodeTransition(target(node, roles), from, to, at, version, version - 1, at,
                new Cause(List.of(FailureReason.CONNECT_REFUSED), true, Consequence.REPLACE), "because",
                List.of(new Vote("va", "z1", Vote.State.CONFIRMED_DOWN, 3)), List.of(), "r1");
    }

    static ClusterTransition moved(ClusterState to, Instant at) {
        return new ClusterTransition(CLUSTER, ClusterState.UNKNOWN, to, at, 1, 0, at, "because", Voters.of(3, 3),
                List.of(), List.of(), "r1");
    }
}
