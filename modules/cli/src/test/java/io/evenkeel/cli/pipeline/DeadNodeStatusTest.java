package io.evenkeel.cli.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code status} says about a dead node. Two successes make a node UP, and two failures make it DOWN. */
final class DeadNodeStatusTest {

    private InMemoryPipeline pipeline;
    private FakeAgent agent;
    private NodeId node;

    @BeforeEach
    void findANewNodeWithoutAnInstanceId(@TempDir Path directory) throws IOException {
        pipeline = new InMemoryPipeline(directory, """
                clusters:
                  - {id: shop, seeds: ["http://127.0.0.1:1"], health: {failureThreshold: 2, minimumHealthy: 0s}}
                """);
        agent = new FakeAgent(InMemoryPipeline.TOPICS,
                (topic, event) -> pipeline.publish(topic,
                        event instanceof NodeTarget target && target.node().name().equals("n1")
                                ? withoutGroup(target)
                                : event));
        agent.findCluster("shop");
        agent.reportCluster("shop", true);
        agent.report(agent.findNode("shop", "n2", "data", "zone-a"), true);
        node = agent.findNode("shop", "n1", "data", "zone-a");
        pipeline.pass(Duration.ofSeconds(1));
        pipeline.call(0, "status");
    }

    @AfterEach
    void close() {
        pipeline.close();
    }

    private static NodeTarget withoutGroup(NodeTarget target) {
        return new NodeTarget(target.node(), target.incarnation(), target.url(), target.zone(), target.roles(), null,
                target.vantages(), target.phase());
    }

    private void die() {
        pipeline.pass(Duration.ofSeconds(1));
        agent.report(node, false);
        agent.report(node, false);
        pipeline.pass(Duration.ofSeconds(1));
    }

    @Test
    void eachDeathOfACrashLoopNeedsAttention() {
        die();
        assertThat(pipeline.call(1, "status")).contains("shop/n1 has failed soon after its start");

        for (int start = 2; start <= 6; start++) {
            agent.findNode(node, "process-" + start, "data", "zone-a");
            die();
            assertThat(pipeline.call(1, "status")).contains("shop/n1 " + (start < 4 ? "is down" : "keeps failing"));
        }
    }

    @Test
    void aDeadNodeNeedsAttentionAlthoughItsAlertIsSilenced() {
        agent.report(node, true);
        pipeline.call(0, "alerts silence name=NodeDown --reason upgrade --for 1h");
        die();

        assertThat(pipeline.call(1, "status")).startsWith("shop/n1 is DOWN.");
    }
}
