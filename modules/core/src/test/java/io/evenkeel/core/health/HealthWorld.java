package io.evenkeel.core.health;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.health.event.VantageTransition;
import io.evenkeel.core.health.policy.ClusterPolicy;
import io.evenkeel.core.health.policy.HealthDefaults;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.health.policy.NodePolicy;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.ClusterView.HealthStatus;
import io.evenkeel.core.probe.ClusterView.Master;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeSource;
import io.evenkeel.core.probe.Proof;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A cluster under test: applies inputs as the topology does, and keeps the transitions. */
final class HealthWorld {

    static final Instant T0 = Instant.parse("2026-11-22T10:00:00Z");
    static final ClusterId CLUSTER = new ClusterId("primary");
    static final List<Vantage> VANTAGES =
            List.of(new Vantage("va", "z1"), new Vantage("vb", "z2"), new Vantage("vc", "z3"));
    static final ClusterView GREEN = new ClusterView(5, 5, Proof.SERVED, HealthStatus.GREEN, Master.SEEN, "");
    static final ClusterView DEAD =
            new ClusterView(5, 0, Proof.FAILED, HealthStatus.UNKNOWN, Master.UNKNOWN, "refused");
    static final ClusterView RED = new ClusterView(5, 5, Proof.SERVED, HealthStatus.RED, Master.SEEN, "");
    static final ClusterView MASTERLESS = new ClusterView(5, 3, Proof.SERVED, HealthStatus.RED, Master.ABSENT, "");

    final HealthPolicy policy;
    final List<NodeTransition> nodes = new ArrayList<>();
    final List<VantageTransition> vantages = new ArrayList<>();
    final List<ClusterTransition> clusters = new ArrayList<>();
    private final Map<String, Long> counters = new HashMap<>();
    final ClusterHealth state = new ClusterHealth(CLUSTER);
    Instant now = T0;
    @Nullable
    Instant consumingSince;

    HealthWorld() {
        this(policy());
    }

    HealthWorld(HealthPolicy policy) {
        this.policy = policy;
        apply(new HealthInput.ClusterExpected(CLUSTER, VANTAGES));
    }

    /** 2 to recover, healthy for 10 s, stale after 100 s, 300 s of grace; the rest by default. */
    static HealthPolicy policy() {
        var node = new NodePolicy(3, 2, Duration.ofSeconds(10), Duration.ofSeconds(300), 3,
                HealthDefaults.CONTRADICTION_AFTER, HealthDefaults.OVERRIDE_FLAPPING_AFTER, HealthDefaults.FLAPPING,
                Duration.ofSeconds(100));
        return new HealthPolicy("r1", node, new ClusterPolicy(3, 2, Duration.ofSeconds(10)));
    }

    static NodeTarget target(String name, String incarnation, Set<String> roles, NodeTarget.Phase phase) {
        return new NodeTarget(new NodeId(CLUSTER, name), incarnation, "http://127.0.0.1:9200", "z1", List.copyOf(roles),
                null, VANTAGES, phase);
    }

    static NodeTarget data(String name) {
        return target(name, "i-1", Set.of("data"), NodeTarget.Phase.EXPECTED);
    }

    HealthWorld apply(HealthInput input) {
        var step = state.apply(policy, input, new EvaluationTime(now, consumingSince));
        for (var output : step.outputs()) {
            switch (output) {
                case HealthOutput.NodeChanged(var transition) -> nodes.add(transition);
                case HealthOutput.VantageChanged(var transition) -> vantages.add(transition);
                case HealthOutput.ClusterChanged(var transition) -> clusters.add(transition);
            }
        }
        return this;
    }

    HealthWorld expect(NodeTarget target) {
        return apply(new HealthInput.NodeExpected(target));
    }

    HealthWorld probed(Vantage vantage, String node, boolean healthy) {
        return apply(new HealthInput.Probed(result(vantage, node, "i-1", healthy, nextCounter(vantage, node))));
    }

    long nextCounter(Vantage vantage, String node) {
        return counters.merge(vantage.name() + node, 1L, Long::sum);
    }

    static ProbeResult result(Vantage vantage, String node, String incarnation, boolean healthy, long counter) {
        ProbeResult.Outcome outcome = healthy
                ? new ProbeResult.Outcome.Success()
                : new ProbeResult.Outcome.Failure(FailureReason.CONNECT_REFUSED, "Connection refused");
        return new ProbeResult.NodeProbed(new NodeId(CLUSTER, node), incarnation,
                new ProbeSource(vantage.name(), vantage.zone(), "agent", "boot-1", counter),
                ProbeResult.Purpose.SCHEDULED, outcome,
                new ProbeResult.Timing(Duration.ofMillis(3), Duration.ofMillis(5), Duration.ofSeconds(30)));
    }

    HealthWorld probed(Vantage vantage, String node, ProbeResult.Purpose purpose, ProbeResult.Outcome outcome,
            @Nullable String unreliableReason, Duration lateness) {
        return apply(new HealthInput.Probed(new ProbeResult.NodeProbed(new NodeId(CLUSTER, node), "i-1",
                new ProbeSource(vantage.name(), vantage.zone(), "agent", "boot-1", nextCounter(vantage, node),
                        unreliableReason),
                purpose, outcome,
                new ProbeResult.Timing(Duration.ofMillis(3), Duration.ofMillis(5), Duration.ofSeconds(30), lateness))));
    }

    HealthWorld clusterProbed(Vantage vantage, ClusterView view) {
        return clusterProbed(vantage, ProbeResult.Purpose.SCHEDULED, view, Duration.ofMillis(5));
    }

    HealthWorld clusterProbed(Vantage vantage, ProbeResult.Purpose purpose, ClusterView view, Duration ageAtSend) {
        return apply(new HealthInput.Probed(new ProbeResult.ClusterProbed(CLUSTER,
                new ProbeSource(vantage.name(), vantage.zone(), "agent", "boot-1", nextCounter(vantage, "_cluster")),
                purpose, view, new ProbeResult.Timing(Duration.ofMillis(3), ageAtSend, Duration.ofSeconds(30)))));
    }

    /** All vantages probe once, 30 s later. */
    HealthWorld round(String node, boolean healthy) {
        now = now.plusSeconds(30);
        VANTAGES.forEach(vantage -> probed(vantage, node, healthy));
        return this;
    }

    HealthWorld rounds(int count, String node, boolean healthy) {
        for (int i = 0; i < count; i++) {
            round(node, healthy);
        }
        return this;
    }

    HealthWorld clusterRounds(int count, ClusterView view) {
        for (int i = 0; i < count; i++) {
            now = now.plusSeconds(30);
            VANTAGES.forEach(vantage -> clusterProbed(vantage, view));
        }
        return this;
    }

    HealthWorld tick(Duration later) {
        now = now.plus(later);
        return apply(new HealthInput.Ticked());
    }

    NodeState stateOf(String node) {
        return state.node(node).orElseThrow().state();
    }
}
