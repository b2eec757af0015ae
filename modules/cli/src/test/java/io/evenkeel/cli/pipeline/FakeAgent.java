package io.evenkeel.cli.pipeline;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.health.HealthInput;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeSource;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;

/** Publishes the targets and probe results that a test tells it to. Each cluster is one Auto Scaling group. */
public final class FakeAgent {

    public static final Vantage VANTAGE = new Vantage("vantage-a", "zone-a");

    private static final ProbeResult.Timing TIMING =
            new ProbeResult.Timing(Duration.ofMillis(3), Duration.ZERO, Duration.ofSeconds(2));

    private final Topics topics;
    private final Vantage vantage;
    private final BiConsumer<TopicSpec<?>, Object> publisher;
    private final Map<NodeId, String> instances = new HashMap<>();
    private long counter;

    /** @param publisher returns when the topic has the event */
    public FakeAgent(Topics topics, BiConsumer<TopicSpec<?>, Object> publisher) {
        this(topics, VANTAGE, publisher);
    }

    FakeAgent(Topics topics, Vantage vantage, BiConsumer<TopicSpec<?>, Object> publisher) {
        this.vantage = vantage;
        this.topics = topics;
        this.publisher = publisher;
    }

    /** An item of {@code clusters}, in which one success makes a node UP. */
    public static String clusterItem(String id, int failureThreshold) {
        return """
                - id: %s
                  seeds: ["http://127.0.0.1:1"]
                  probe: {interval: 2s, timeout: 1s}
                  health: {failureThreshold: %d, successThreshold: 1, minimumHealthy: 0s, staleAfter: 30m, flapping: {high: 1000, low: 999}}
                """
                .formatted(id, failureThreshold);
    }

    /** Finds a cluster that serves searches. */
    public void findCluster(String cluster) {
        publisher.accept(topics.targets(), new HealthInput.ClusterExpected(new ClusterId(cluster), List.of(vantage)));
        reportCluster(cluster, true);
    }

    /** Finds a healthy node. The id of its instance is {@code i-CLUSTER-NAME}. */
    public NodeId findNode(String cluster, String name, String role, String zone) {
        return findNode(new NodeId(new ClusterId(cluster), name), "i-" + cluster + "-" + name, role, zone);
    }

    public NodeId findNode(NodeId node, String instance, String role, String zone) {
        instances.put(node, instance);
        publisher.accept(topics.targets(), new NodeTarget(node, instance, "http://127.0.0.1:1", zone, List.of(role),
                node.cluster().value(), List.of(vantage), NodeTarget.Phase.EXPECTED));
        report(node, true);
        return node;
    }

    public String instance(NodeId node) {
        return Objects.requireNonNull(instances.get(node));
    }

    public void report(NodeId node, boolean healthy) {
        var outcome = healthy
                ? new ProbeResult.Outcome.Success()
                : new ProbeResult.Outcome.Failure(FailureReason.CONNECT_REFUSED, "nobody listens");
        publisher.accept(topics.probeResults(), new ProbeResult.NodeProbed(node, instance(node), source(),
                ProbeResult.Purpose.SCHEDULED, outcome, TIMING));
    }

    public void reportCluster(String cluster, boolean serves) {
        publisher.accept(topics.probeResults(),
                new ProbeResult.ClusterProbed(new ClusterId(cluster), source(), view(serves), TIMING));
    }

    public static ClusterView view(boolean serves) {
        return serves
                ? new ClusterView(3, 3, Proof.SERVED, ClusterView.HealthStatus.GREEN, ClusterView.Master.SEEN, "")
                : new ClusterView(3, 0, Proof.GONE, ClusterView.HealthStatus.UNKNOWN, ClusterView.Master.UNKNOWN, "");
    }

    private ProbeSource source() {
        return new ProbeSource(vantage.name(), vantage.zone(), "test", "boot", ++counter);
    }
}
