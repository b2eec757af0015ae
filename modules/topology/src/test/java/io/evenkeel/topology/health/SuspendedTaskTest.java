package io.evenkeel.topology.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.FailoverPolicy;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeResult.NodeProbed;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.core.probe.ProbeResult.Timing;
import io.evenkeel.core.probe.ProbeSource;
import io.evenkeel.topology.DrivenProcessor;
import io.evenkeel.topology.metrics.TopologyMeters;
import io.evenkeel.topology.policy.PolicySource;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A task that is suspended and resumed, and one whose transaction was aborted. */
class SuspendedTaskTest {

    private static final Vantage VANTAGE = new Vantage("va", "z1");
    private static final NodeId NODE = new NodeId(new ClusterId("shop"), "d1");
    private static final PolicySet POLICIES =
            new PolicySet(HealthPolicy.defaults("r1"), new TreeMap<>(), new DecisionPolicy("r1", false, Duration.ZERO,
                    Duration.ZERO, Duration.ZERO, Duration.ofMinutes(5), 1, FailoverPolicy.DEFAULT, List.of()));

    private final DrivenProcessor processor =
            new DrivenProcessor(Stores.inMemoryKeyValueStore(HealthProcessor.STORE), "probe-results",
                    new HealthProcessor.Supplier(PolicySource.fixed(POLICIES), TopologyMeters.unread().health()));
    private long now = 1_000_000;
    private long counter;

    @BeforeEach
    void aNodeThatIsUp() {
        write(new NodeTarget(NODE, "i-1", "http://127.0.0.1:9200", "z1", List.of("data"), null, List.of(VANTAGE),
                NodeTarget.Phase.EXPECTED));
        write(result(new Outcome.Success()));
        write(result(new Outcome.Success()));
        assertThat(states()).containsExactly(NodeState.UP);
    }

    private void write(Object event) {
        now += 1_000;
        processor.process(event, now);
    }

    private ProbeResult result(Outcome outcome) {
        return new NodeProbed(NODE, "i-1", new ProbeSource("va", "z1", "agent", "boot", ++counter),
                ProbeResult.Purpose.SCHEDULED, outcome,
                new Timing(Duration.ofMillis(1), Duration.ofMillis(1), Duration.ofSeconds(30)));
    }

    private List<NodeState> states() {
        return processor.forwarded(NodeTransition.class).stream().map(NodeTransition::to).toList();
    }

    @Test
    void aSuspendedTaskContinuesWithItsState() {
        processor.suspendAndResume();
        write(result(new Outcome.Failure(FailureReason.CONNECT_REFUSED, "")));
        assertThat(states()).containsExactly(NodeState.UP, NodeState.SUSPECT);
    }

    @Test
    void aTaskThatIsRevivedForgetsWhatWasNotCommitted() {
        processor.revive();
        write(result(new Outcome.Failure(FailureReason.CONNECT_REFUSED, "")));
        assertThat(states()).as("the changelog was empty, so the node is not expected").containsExactly(NodeState.UP);
    }
}
