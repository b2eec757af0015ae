package io.evenkeel.topology;

import static io.evenkeel.topology.Samples.CLUSTER;
import static io.evenkeel.topology.Samples.DECISION;
import static io.evenkeel.topology.Samples.HEALTH;
import static io.evenkeel.topology.Samples.SOURCE;
import static io.evenkeel.topology.Samples.T0;
import static io.evenkeel.topology.Samples.TOPICS;
import static io.evenkeel.topology.Samples.moved;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.event.Stop;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.decision.policy.FactUse;
import io.evenkeel.core.decision.policy.SafetyPolicy;
import io.evenkeel.core.facts.ClusterFacts;
import io.evenkeel.core.facts.TrafficCheck;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.HealthProgress;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.health.event.Vote;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.operator.Expiry;
import io.evenkeel.core.operator.OperatorCommand;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.events.Partitioning;
import io.evenkeel.events.Tick;
import io.evenkeel.topology.decision.DecisionTopology;
import io.evenkeel.topology.policy.PolicySource;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DecisionTopologyTest {
    private static final ClusterId STANDBY = new ClusterId("standby");

    @TempDir
    private Path state;

    private static ClusterTransition failed(Instant at) {
        return new ClusterTransition(CLUSTER, ClusterState.HEALTHY, ClusterState.FAILED, at, 2, 1, at, "because",
                Voters.of(3, 0), List.of(new Vote("va", "z1", Vote.State.DOWN, 3)), List.of(), "r1");
    }

    private static ClusterTransition standbyIs(ClusterState to) {
        return new ClusterTransition(new ClusterId("standby"), ClusterState.UNKNOWN, to, T0, 1, 0, T0, "because",
                Voters.of(3, 3), List.of(), List.of(), "r1");
    }

    private void twoDataNodesOneDown(DrivenTopology driver) {
        driver.write(TOPICS.clusterTransitions(), moved(ClusterState.HEALTHY, T0), T0);
        driver.write(TOPICS.nodeTransitions(), moved("d1", NodeState.JOINING, NodeState.UP, T0, 1, "data"), T0);
        driver.write(TOPICS.nodeTransitions(), moved("d2", NodeState.JOINING, NodeState.UP, T0, 1, "data"), T0);
        driver.write(TOPICS.nodeTransitions(), moved("d1", NodeState.UP, NodeState.DOWN, T0, 2, "data"), T0);
    }

    @Test
    void aDownNodeLeadsToADecisionAndLaterToARequest() throws Exception {
        try (var driver = new DrivenTopology(state, serdes -> new DecisionTopology(TOPICS, serdes, SOURCE).get())) {
            twoDataNodesOneDown(driver);
            driver.tick(T0, T0.plusSeconds(4));
            assertThat(driver.read(TOPICS.actionRequests(), ActionRequest.class)).isEmpty();
            driver.write(TOPICS.decisionInputs(), new Tick("run", 2), T0.plusSeconds(5));
            assertThat(driver.read(TOPICS.actionRequests(), ActionRequest.class)).singleElement()
                    .satisfies(request -> assertThat(request.command()).isInstanceOf(Command.ReplaceInstance.class));
            assertThat(driver.read(TOPICS.decisions(), ActionVerdict.class)).extracting(ActionVerdict::verdict)
                    .containsExactly(Verdict.WAIT, Verdict.ACT);
        }
    }

    /** A policy that was published later may say {@code armed: true}. */
    @Test
    void aProcessWhoseFileIsNotArmedRequestsNothing() throws Exception {
        try (var driver = new DrivenTopology(state,
                serdes -> new DecisionTopology(TOPICS, serdes, PolicySource.disarmed(SOURCE)).get())) {
            twoDataNodesOneDown(driver);
            driver.tick(T0, T0.plusSeconds(5));
            assertThat(driver.read(TOPICS.actionRequests(), ActionRequest.class)).isEmpty();
            assertThat(driver.read(TOPICS.decisions(), ActionVerdict.class)).last()
                    .extracting(ActionVerdict::verdict)
                    .isEqualTo(Verdict.DRY_RUN);
        }
    }

    @Test
    void aReleasedHoldIsATombstoneThatReachesTheRules() throws Exception {
        try (var driver = new DrivenTopology(state, serdes -> new DecisionTopology(TOPICS, serdes, SOURCE).get())) {
            var hold = new OperatorOverride.Hold(new OperatorOverride.Terms("1", Subject.parse(CLUSTER.value()),
                    Author.verified("alex"), "deploy", T0, new Expiry.At(T0.plusSeconds(3_600))), false);
            driver.write(TOPICS.overrides(), hold, T0);
            twoDataNodesOneDown(driver);
            driver.tick(T0, T0.plusSeconds(60));
            assertThat(driver.read(TOPICS.actionRequests(), ActionRequest.class)).isEmpty();
            driver.write(TOPICS.healthProgress(), new HealthProgress(0, T0.plusSeconds(61)), T0.plusSeconds(61));
            driver.writeBytes(TOPICS.overrides(), hold.key(), null, T0.plusSeconds(61));
            driver.tick(T0.plusSeconds(61), T0.plusSeconds(66));
            assertThat(driver.read(TOPICS.actionRequests(), ActionRequest.class)).hasSize(1);
        }
    }

    @Test
    void aRuleOfDecisionThatThrowsCostsOneRecordAndIsolatesItsCluster() throws Exception {
        // A time that no clock can show.
        var absurd = DECISION.with(DECISION.safety()
                .with(new SafetyPolicy.Storm(2, 30, Duration.ofSeconds(Long.MAX_VALUE), Duration.ZERO)));
        var source = PolicySource.fixed(new PolicySet(HEALTH, new TreeMap<>(), absurd));
        try (var driver = new DrivenTopology(state, serdes -> new DecisionTopology(TOPICS, serdes, source).get())) {
            driver.write(TOPICS.nodeTransitions(), moved("d1", NodeState.UP, NodeState.DOWN, T0, 2, "data"), T0);
            assertThat(driver.deadLetters()).hasSize(1);
            assertThat(driver.read(TOPICS.decisions(), Stop.class)).singleElement().satisfies(isolated -> {
                assertThat(isolated.status()).isEqualTo(Stop.Status.IMPOSED);
                assertThat(isolated.subject()).isEqualTo(CLUSTER + "/*/rule-error");
            });
            driver.write(TOPICS.clusterTransitions(), failed(T0), T0);
            assertThat(driver.read(TOPICS.decisions(), ActionVerdict.class)).last()
                    .satisfies(decision -> assertThat(decision.decidedBy()).contains(GateName.RULE_ERROR));
        }
    }

    private static NodeTransition onStandby(NodeTransition moved) {
        var node = moved.target();
        var target = new NodeTarget(new NodeId(STANDBY, node.node().name()), "standby-" + node.incarnation(),
                "http://127.0.0.1:9201", "z2", List.of("data"), "standby-group", node.vantages(), node.phase());
        return new NodeTransition(target, moved.from(), moved.to(), moved.at(), moved.version(),
                moved.previousVersion(), moved.firstFailureAt(), moved.cause(), moved.reason(), moved.votes(),
                moved.evidence(), moved.policyRevision());
    }

    @Test
    void aCircuitBreakerThatTripsItselfIsPublishedAndAPersonResumesIt() throws Exception {
        try (var driver = new DrivenTopology(state, serdes -> new DecisionTopology(TOPICS, serdes, SOURCE).get())) {
            twoDataNodesOneDown(driver);
            driver.write(TOPICS.clusterTransitions(), standbyIs(ClusterState.HEALTHY), T0);
            for (var moved : List.of(moved("d2", NodeState.JOINING, NodeState.UP, T0, 1, "data"),
                    moved("d1", NodeState.UP, NodeState.DOWN, T0, 2, "data"))) {
                driver.write(TOPICS.nodeTransitions(), onStandby(moved), T0);
            }
            driver.tick(T0, T0.plusSeconds(5));
            assertThat(driver.read(TOPICS.actionRequests(), ActionRequest.class)).hasSize(1);
            assertThat(driver.read(TOPICS.decisions(), Decision.class))
                    .anyMatch(decision -> decision.subject().equals("*/circuit-breaker"));
            driver.write(TOPICS.operatorCommands(),
                    OperatorCommand.resumption("1", Subject.everything(), Author.verified("ann"), "looked", T0),
                    T0.plusSeconds(7));
            driver.write(TOPICS.healthProgress(),
                    new HealthProgress(Partitioning.SPREAD.forCluster(STANDBY), T0.plusSeconds(7)), T0.plusSeconds(7));
            driver.tick(T0.plusSeconds(7), T0.plusSeconds(12));
            assertThat(driver.read(TOPICS.actionRequests(), ActionRequest.class)).hasSize(1);
        }
    }

    @Test
    void aServiceHasNoStateUntilACheckShowsItsSideAndThenItIsRepeated() throws Exception {
        try (var driver = new DrivenTopology(state, serdes -> new DecisionTopology(TOPICS, serdes, SOURCE).get())) {
            driver.write(TOPICS.decisionInputs(), new Tick("run", 1), T0);
            driver.write(TOPICS.decisionInputs(), checked(null), T0.plusSeconds(1));
            assertThat(driver.read(TOPICS.serviceStates(), ServiceStatus.class)).isEmpty();
            driver.write(TOPICS.decisionInputs(), checked("standby"), T0.plusSeconds(2));
            driver.write(TOPICS.decisionInputs(), new Tick("run", 2), T0.plusSeconds(3));
            driver.write(TOPICS.decisionInputs(), new Tick("run", 3), T0.plusSeconds(12));
            assertThat(driver.read(TOPICS.serviceStates(), ServiceStatus.class)).extracting(ServiceStatus::active)
                    .containsExactly(STANDBY, STANDBY);
        }
    }

    private static TrafficCheck checked(@Nullable String side) {
        return new TrafficCheck(new ServiceId("search"), Duration.ZERO, side, side, true, List.of(), List.of());
    }

    @Test
    void factsHaveTheAgeOfTheirFirstRecordNotOfTheCopy() throws Exception {
        var required = DECISION.with(DECISION.safety().with(FactUse.REQUIRED));
        var source = PolicySource.fixed(new PolicySet(HEALTH, new TreeMap<>(), required));
        try (var driver = new DrivenTopology(state, serdes -> new DecisionTopology(TOPICS, serdes, source).get())) {
            twoDataNodesOneDown(driver);
            driver.write(TOPICS.clusterFacts(), ClusterFacts.none(CLUSTER), T0);
            driver.tick(T0, T0.plusSeconds(5));
            assertThat(driver.read(TOPICS.decisions(), ActionVerdict.class)).last().satisfies(decision -> {
                assertThat(decision.decidedBy()).contains(GateName.FOREIGN_OPERATION);
                assertThat(decision.reason()).contains("no data");
            });
        }
    }
}
