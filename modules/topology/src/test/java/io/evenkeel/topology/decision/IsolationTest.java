package io.evenkeel.topology.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.Author;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.health.event.ClusterCause;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.operator.OperatorCommand;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.topology.DrivenProcessor;
import io.evenkeel.topology.policy.PolicySource;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.Test;

/** A cluster for which a rule of HEALTH threw, before and after DECISION moves to another process. */
class IsolationTest {

    private static final Instant T0 = Instant.parse("2026-11-22T10:00:00Z");
    private static final ClusterId BAD = new ClusterId("bad");
    private static final PolicySource POLICIES =
            PolicySource.fixed(new PolicySet(HealthPolicy.defaults("r1"), new TreeMap<>(), DecisionPolicy.defaults("r1",
                    List.of(new DecisionPolicy.Service(new ServiceId("search"), BAD, new ClusterId("standby"))))));

    private static final DecisionProcessor.Supplier PROCESSORS = new DecisionProcessor.Supplier(POLICIES);

    private final DrivenProcessor processor =
            new DrivenProcessor(Stores.inMemoryKeyValueStore("decision-state"), "decision-inputs", PROCESSORS);
    private long version;

    private void anotherTakesOver() {
        processor.takeOver(PROCESSORS);
        processor.forgetForwarded();
    }

    private void write(Object event) {
        processor.process(event, T0.toEpochMilli());
    }

    private void moved(ClusterState to, String ruleError) {
        write(new ClusterTransition(BAD, ClusterState.HEALTHY, to, ClusterCause.NONE, T0, ++version, version - 1, T0,
                "because", Voters.of(3, 0), List.of(), List.of(), "r1", ruleError, null));
    }

    private List<ActionVerdict> decisions() {
        return processor.forwarded(ActionVerdict.class);
    }

    @Test
    void aClusterStaysIsolatedAfterATakeoverUntilAPersonResumesIt() {
        moved(ClusterState.UNKNOWN, "NullPointerException");
        anotherTakesOver();
        moved(ClusterState.FAILED, null);
        assertThat(decisions()).singleElement()
                .satisfies(decision -> assertThat(decision.decidedBy()).contains(GateName.RULE_ERROR));
        write(OperatorCommand.resumption("command-1", Subject.parse("bad"), Author.verified("ann"), "checked", T0));
        anotherTakesOver();
        moved(ClusterState.HEALTHY, null);
        moved(ClusterState.FAILED, null);
        assertThat(decisions()).last().satisfies(decision -> assertThat(decision.decidedBy()).contains(GateName.VOTES));
    }
}
