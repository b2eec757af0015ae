package io.evenkeel.core.decision;

import static io.evenkeel.core.decision.DecisionWorld.POLICY;
import static io.evenkeel.core.decision.DecisionWorld.PRIMARY;
import static io.evenkeel.core.decision.DecisionWorld.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.Command;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.Stop;
import io.evenkeel.core.decision.event.StopCause;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.FailoverPolicy;
import io.evenkeel.core.decision.policy.SafetyPolicy;
import io.evenkeel.core.health.event.ClusterCause;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.Voters;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Storms, failing zones, the circuit breaker and rule errors. */
class FreezesTest {

    private final DecisionWorld world = new DecisionWorld(true);

    private List<Stop> stops(StopCause.Kind kind) {
        return world.published(Stop.class).stream().filter(stop -> stop.cause().kind() == kind).toList();
    }

    @Test
    void aStormStopsReplacementsUntilTenMinutesAfterItsEnd() {
        world.node("d1", NodeState.DOWN).node("d2", NodeState.DOWN).later(3_600);
        assertThat(world.requests).isEmpty();
        assertThat(world.published(Stop.class)).singleElement().satisfies(storm -> {
            assertThat(storm.subject()).isEqualTo("primary/*");
            assertThat(storm.status()).isEqualTo(Stop.Status.IMPOSED);
            assertThat(storm.reason()).contains("2 of 5 nodes");
        });
        world.node("d2", NodeState.UP).later(599);
        assertThat(world.requests).isEmpty();
        assertThat(world.verdicts()).filteredOn(decision -> decision.subject().equals("primary/d1"))
                .last()
                .satisfies(waits -> assertThat(waits.decidedBy()).contains(GateName.STORM));
        world.later(1);
        assertThat(world.requests).hasSize(1);
        assertThat(world.published(Stop.class).getLast().status()).isEqualTo(Stop.Status.ENDED);
    }

    @Test
    void resumingAfterAStormEndsItAtOnce() {
        world.node("d1", NodeState.DOWN).node("d2", NodeState.DOWN).later(60).node("d2", NodeState.UP);
        assertThat(world.requests).isEmpty();
        world.resume("primary");
        assertThat(world.requests).hasSize(1);
    }

    @Test
    void aResumedStormThatGrowsIsANewStorm() {
        world.node("d1", NodeState.DOWN).node("d2", NodeState.DOWN).later(10);
        world.resume("primary").later(10);
        world.node("m1", NodeState.DOWN);
        assertThat(world.published(Stop.class)).extracting(Stop::status)
                .containsExactly(Stop.Status.IMPOSED, Stop.Status.ENDED, Stop.Status.IMPOSED);
    }

    @Test
    void nodesThatFailHoursApartAreNoStorm() {
        world.node("d1", NodeState.DOWN).later(3_600).node("d2", NodeState.DOWN);
        assertThat(world.published(Stop.class)).isEmpty();
    }

    private void threeZones() {
        for (int i = 1; i <= 3; i++) {
            for (String zone : List.of("za", "zb", "zc")) {
                world.node(STANDBY, zone, zone + i, NodeState.UP);
            }
        }
    }

    @Test
    void inAFailingZoneNothingIsReplaced() {
        threeZones();
        world.node(STANDBY, "za", "za1", NodeState.DOWN).node(STANDBY, "za", "za2", NodeState.DOWN).later(7_200);
        assertThat(stops(StopCause.Kind.ZONE)).singleElement().satisfies(zone -> {
            assertThat(zone.subject()).isEqualTo("*/zone/za");
            assertThat(zone.status()).isEqualTo(Stop.Status.IMPOSED);
            assertThat(zone.reason()).contains("zone impaired: at least 2 of 3 nodes");
        });
        assertThat(world.requests).isEmpty();
        assertThat(world.verdicts()).filteredOn(decision -> decision.subject().startsWith("standby/za"))
                .isNotEmpty()
                .last()
                .satisfies(refused -> {
                    assertThat(refused.verdict()).isEqualTo(Verdict.REFUSE);
                    assertThat(refused.reason()).startsWith("zone: zone impaired");
                });
        world.node(STANDBY, "za", "za2", NodeState.UP).later(600);
        assertThat(stops(StopCause.Kind.ZONE).getLast().status()).isEqualTo(Stop.Status.ENDED);
        assertThat(world.requests).as("the node that is still DOWN").hasSize(1);
    }

    @Test
    void failuresInAllZonesAreNoZoneFailure() {
        threeZones();
        world.node("d1", NodeState.DOWN);
        for (String node : List.of("zb1", "zc1", "za1", "za2")) {
            world.node(STANDBY, node.substring(0, 2), node, NodeState.DOWN);
        }
        assertThat(stops(StopCause.Kind.ZONE)).as("3 of the 11 others fail too").isEmpty();
    }

    private DecisionWorld tripped() {
        return withCircuitBreaker(POLICY).node("d1", NodeState.DOWN)
                .later(60)
                .node(STANDBY, "z9", "e1", NodeState.DOWN)
                .later(60);
    }

    private DecisionWorld withCircuitBreaker(DecisionPolicy policy) {
        var tripped = new DecisionWorld(policy.withArmed(true)
                .with(POLICY.safety()
                        .with(new SafetyPolicy.Limits(100, 100, 100))
                        .with(new SafetyPolicy.CircuitBreaker(1, Duration.ofMinutes(10)))));
        for (String name : List.of("e1", "e2", "e3", "e4", "e5")) {
            tripped.node(STANDBY, "z9", name, NodeState.UP);
        }
        return tripped;
    }

    private static List<Decision> trips(DecisionWorld world) {
        return world.decisions.stream()
                .filter(decision -> decision.reason().startsWith("circuit breaker tripped"))
                .toList();
    }

    @Test
    void theCircuitBreakerStopsReplacementsUntilAPersonResumes() {
        var tripped = tripped();
        assertThat(tripped.requests).hasSize(1);
        assertThat(trips(tripped)).singleElement()
                .extracting(Decision::reason)
                .asString()
                .endsWith("evenkeel resume '*' --reason TEXT");
        tripped.later(100_000).hold("*").release("*").resume("standby").later(600);
        assertThat(tripped.requests).as("neither time, a release nor the resumption of one cluster ends it").hasSize(1);
        assertThat(tripped.last().decidedBy()).contains(GateName.CIRCUIT_BREAKER);
        assertThat(tripped.resume("*").later(59).requests).hasSize(1);
        assertThat(tripped.later(1).requests).hasSize(2);
        assertThat(tripped.published(Stop.class)).anyMatch(
                stop -> stop.status() == Stop.Status.ENDED && stop.reason().equals("resumed by alex: looked"));
    }

    @Test
    void resumingACircuitBreakerThatHasNotTrippedLeavesItsCount() {
        var tripped = withCircuitBreaker(POLICY).node("d1", NodeState.DOWN).later(60).later(1).resume("*");
        assertThat(trips(tripped.node(STANDBY, "z9", "e1", NodeState.DOWN).later(60))).hasSize(1);
    }

    @Test
    void theCircuitBreakerRestartsItsCountWhenAPersonResumes() {
        var tripped = tripped().resume("*").later(60);
        assertThat(tripped.requests).hasSize(2);
        var third = new ClusterId("third");
        tripped.cluster(third, ClusterState.HEALTHY);
        List.of("m1", "m2", "m3", "f1", "f2", "f3", "f4", "f5")
                .forEach(name -> tripped.node(third, "z8", name, NodeState.UP));
        tripped.node(third, "z8", "f1", NodeState.DOWN).later(60);
        assertThat(trips(tripped)).as("the second since the resumption").hasSize(2);
    }

    @Test
    void aCircuitBreakerThatHasTrippedLetsAServiceFailOver() {
        var tripped = tripped().cluster(PRIMARY, ClusterState.FAILED).later(1);
        assertThat(tripped.requests.getLast().command()).isInstanceOf(Command.FailOver.class);
    }

    @Test
    void resumingTheCircuitBreakerDoesNotDelayAFailover() {
        var tripped = withCircuitBreaker(POLICY.with(FailoverPolicy.DEFAULT)).node("d1", NodeState.DOWN)
                .later(60)
                .node(STANDBY, "z9", "e1", NodeState.DOWN)
                .later(60);
        assertThat(trips(tripped)).hasSize(1);

        tripped.cluster(PRIMARY, ClusterState.FAILED).later(80).resume("*").later(10);

        assertThat(tripped.requests.getLast().command()).isInstanceOf(Command.FailOver.class);
    }

    @Test
    void aHoldOfEverythingStopsFailoversAlsoAfterTheCircuitBreakerHasTripped() {
        var tripped = tripped().hold("*");
        assertThat(tripped.cluster(PRIMARY, ClusterState.FAILED).later(1).requests).hasSize(1);
        assertThat(tripped.last().decidedBy()).contains(GateName.HOLD);
    }

    @Test
    void theCircuitBreakerCountsIncidentsNotAttempts() {
        var retried = new DecisionWorld(POLICY.withArmed(true)
                .with(POLICY.safety().with(new SafetyPolicy.CircuitBreaker(1, Duration.ofMinutes(10)))));
        retried.cluster(PRIMARY, ClusterState.FAILED);
        for (int attempt = 1; attempt <= 2; attempt++) {
            retried.outcome(retried.requests.getLast(), io.evenkeel.core.action.ActionOutcome.Status.FAILED).later(30);
        }
        assertThat(retried.requests).hasSize(3);
        assertThat(trips(retried)).isEmpty();
    }

    @Test
    void aRuleThatThrowsIsolatesOnlyItsCluster() {
        for (String name : List.of("e1", "e2", "e3", "e4", "e5")) {
            world.node(STANDBY, "z9", name, NodeState.UP);
        }
        world.downSince("d1", Instant.MAX);
        assertThat(world.published(Stop.class)).singleElement().satisfies(isolated -> {
            assertThat(isolated.subject()).isEqualTo("primary/*/rule-error");
            assertThat(isolated.reason()).contains("a rule of Evenkeel failed for primary");
        });
        world.later(1).later(1);
        assertThat(world.published(Stop.class)).as("published once").hasSize(1);
        assertThat(world.last().decidedBy()).contains(GateName.RULE_ERROR);
        world.node(STANDBY, "z9", "e1", NodeState.DOWN).later(60);
        assertThat(world.requests).as("of the other cluster").hasSize(1);
        world.node("d1", NodeState.UP).node("d2", NodeState.DOWN).later(60);
        assertThat(world.requests).as("isolated").hasSize(1);
        assertThat(world.hold("primary").release("primary").later(60).requests).as("a release ends only holds")
                .hasSize(1);
        world.resume("primary").later(60);
        assertThat(world.requests).hasSize(2);
        assertThat(world.published(Stop.class).getLast().status()).isEqualTo(Stop.Status.ENDED);
    }

    @Test
    void anIsolatedStandbyGetsNoTraffic() {
        world.apply(new DecisionInput.RuleFailed(STANDBY, "java.lang.ArithmeticException"))
                .cluster(PRIMARY, ClusterState.FAILED)
                .later(600);
        assertThat(world.requests).isEmpty();
        assertThat(world.last().decidedBy()).contains(GateName.RULE_ERROR);
    }

    @Test
    void aRuleErrorOfHealthIsolatesTheClusterUntilAPersonResumes() {
        var thrown = ruleError(8);
        world.node("d1", NodeState.DOWN).apply(thrown).later(60);
        assertThat(world.published(Stop.class)).singleElement().satisfies(isolated -> {
            assertThat(isolated.subject()).isEqualTo("primary/*/rule-error");
            assertThat(isolated.reason()).contains("a rule of Evenkeel failed for primary")
                    .contains("NullPointerException");
        });
        world.cluster(PRIMARY, ClusterState.HEALTHY).later(60);
        assertThat(world.requests).as("healthy again, but not resumed").isEmpty();
        assertThat(world.last().decidedBy()).contains(GateName.RULE_ERROR);
        world.resume("primary").apply(thrown).later(1);
        assertThat(world.requests).as("a repeated transition isolates nothing").hasSize(1);
    }

    private DecisionInput ruleError(long version) {
        return new DecisionInput.ClusterChanged(new ClusterTransition(PRIMARY, ClusterState.HEALTHY,
                ClusterState.UNKNOWN, ClusterCause.NONE, world.now, version, version - 1, world.now, "a rule threw",
                Voters.of(0, 0), List.of(), List.of(), "r1", "NullPointerException", null));
    }
}
