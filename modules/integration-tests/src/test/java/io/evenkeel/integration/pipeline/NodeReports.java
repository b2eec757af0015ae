package io.evenkeel.integration.pipeline;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeResult.NodeProbed;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.core.probe.ProbeSource;
import io.evenkeel.events.Topics;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.RecordMetadata;

/** Publishes what an agent publishes about one node. */
final class NodeReports {

    static final Vantage VANTAGE = new Vantage("vantage-a", "zone-1");

    private static final String INCARNATION = "i-1";

    private final PipelineBench bench;
    private final Topics topics;
    private final NodeId node;
    private final AtomicLong counter = new AtomicLong();

    NodeReports(PipelineBench bench, Topics topics, String cluster) {
        this.bench = bench;
        this.topics = topics;
        this.node = new NodeId(new ClusterId(cluster), "n1");
    }

    NodeId node() {
        return node;
    }

    /** Publishes the node as a target, and waits until HEALTH knows it. */
    void expect() {
        expect(VANTAGE);
    }

    /** The same, with the vantages that probe it. */
    void expect(Vantage vantage) {
        var target = new NodeTarget(node, INCARNATION, "http://127.0.0.1:1", "zone-1", List.of("data"), null,
                List.of(vantage), NodeTarget.Phase.EXPECTED);
        bench.publish(topics.targets(), target);
    }

    CompletionStage<RecordMetadata> report(boolean healthy) {
        return bench.publisher().send(topics.probeResults(), result(healthy));
    }

    /** The next result, which is not published yet. */
    ProbeResult result(boolean healthy) {
        return new NodeProbed(node, INCARNATION,
                new ProbeSource(VANTAGE.name(), VANTAGE.zone(), "test", "boot-1", counter.incrementAndGet()),
                ProbeResult.Purpose.SCHEDULED,
                healthy ? new Outcome.Success() : new Outcome.Failure(FailureReason.CONNECT_REFUSED, "nobody listens"),
                new ProbeResult.Timing(Duration.ofMillis(3), Duration.ZERO, Duration.ofSeconds(2)));
    }
}
