package io.evenkeel.core.decision;

import static io.evenkeel.core.decision.DecisionWorld.PRIMARY;
import static io.evenkeel.core.decision.DecisionWorld.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.evenkeel.core.action.ActionOutcome.Status;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.decision.event.Stop;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.decision.operation.Operation;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.FailoverPolicy;
import io.evenkeel.core.facts.ClusterFacts;
import io.evenkeel.core.facts.FactGroup;
import io.evenkeel.core.facts.ScalingGroup;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.operator.OverrideKeys;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DecisionRulesTest {

    private final DecisionWorld world = new DecisionWorld(true);

    @Test
    void aDataNodeIsReplacedOnceItHasBeenDownForReplaceAfter() {
        world.node("d1", NodeState.DOWN).later(59);
        assertThat(world.requests).isEmpty();
        assertThat(world.last()).satisfies(decision -> {
            assertThat(decision.verdict()).isEqualTo(Verdict.WAIT);
            assertThat(decision.reason()).startsWith("replace-after");
        });
        world.later(1);
        assertThat(world.requests).singleElement().satisfies(request -> {
            assertThat(request.command()).isInstanceOfSatisfying(Command.ReplaceInstance.class, replace -> {
                assertThat(replace.instanceId()).isEqualTo("i-d1");
                assertThat(replace.autoScalingGroup()).isEqualTo("data-group");
            });
            assertThat(request.expiresAt()).isEqualTo(world.now.plusSeconds(300));
        });
        assertThat(world.last().verdict()).isEqualTo(Verdict.ACT);
        assertThat(world.last().requestId()).isEqualTo(world.requests.getFirst().id());
    }

    @Test
    void aServiceThatRestartsWithin20SecondsIsNotReplacedHoweverSurelyItWasDown() {
        world.node("d1", NodeState.DOWN)
                .later(20)
                .node("d1", NodeState.RECOVERING)
                .later(60)
                .node("d1", NodeState.UP)
                .later(600);
        assertThat(world.requests).isEmpty();
        assertThat(world.verdicts()).isNotEmpty().noneMatch(decision -> decision.verdict() == Verdict.ACT);
    }

    @Test
    void failuresFromBeforeANodeHadAGroupDoNotShortenTheWaitForItsReplacement() {
        var down = DecisionWorld.transition("d9", NodeState.JOINING, NodeState.DOWN, world.now, 0);
        var known = down.target();
        var process = new NodeTarget(known.node(), "ephemeral", known.url(), known.zone(), known.roles(), null,
                known.vantages(), known.phase());
        world.apply(new DecisionInput.NodeChanged(new NodeTransition(process, down.from(), down.to(), down.at(), 1, 0,
                down.at(), down.cause(), down.reason(), down.votes(), down.evidence(), down.policyRevision())));

        world.later(600).node("d9", NodeState.DOWN).later(59);
        assertThat(world.requests).isEmpty();

        world.later(1);
        assertThat(world.requests).hasSize(1);
    }

    @Test
    void aMasterEligibleNodeIsNeverReplaced() {
        world.node("m1", NodeState.DOWN).later(10_000);
        assertThat(world.requests).isEmpty();
        assertThat(world.last().verdict()).isEqualTo(Verdict.REFUSE);
        assertThat(world.last().reason()).contains("master-eligible", "2 of 3 masters up, 2 needed");
    }

    @Test
    void nothingIsReplacedWhileAnotherDataNodeIsNotUp() {
        world.node("d1", NodeState.DOWN).node("d2", NodeState.SUSPECT).later(600);
        assertThat(world.requests).isEmpty();
        assertThat(world.last().reason()).startsWith("other-data-nodes");
        world.node("d2", NodeState.UP);
        assertThat(world.requests).hasSize(1);
    }

    @Test
    void nothingIsReplacedInAFailedOrUnknownCluster() {
        world.node("d1", NodeState.DOWN).cluster(PRIMARY, ClusterState.UNKNOWN).later(600);
        assertThat(world.requests).isEmpty();
        assertThat(world.last().reason()).startsWith("cluster-state");
        world.cluster(PRIMARY, ClusterState.DEGRADED);
        assertThat(world.requests).hasSize(1);
    }

    @Test
    void oneReplacementIsInFlightUntilTheClusterHasItsDataNodesAgain() {
        world.node("d3", NodeState.UP).node("d1", NodeState.DOWN).later(60);
        world.outcome(world.requests.getFirst(), Status.SUCCEEDED).node("d1", NodeState.RETIRED);
        world.node("d2", NodeState.DOWN).later(60);
        assertThat(world.requests).hasSize(1);
        assertThat(world.last().reason()).contains("in-flight", "in progress");
        world.node("d4", NodeState.UP);
        assertThat(world.requests).hasSize(1);
        world.node("d5", NodeState.UP);
        assertThat(world.requests).hasSize(2);
    }

    @Test
    void aReplacementReportsEachStepUntilTheNewNodeIsUp() {
        world.node("d1", NodeState.DOWN).later(60);
        world.outcome(world.requests.getFirst(), Status.SUCCEEDED).later(30).later(30);
        world.node("d1", NodeState.RETIRED).later(60).node("d3", NodeState.JOINING).later(14 * 60);
        world.node("d3", NodeState.UP).later(1);
        assertThat(world.decisions)
                .filteredOn(decision -> !(decision instanceof ActionVerdict verdict) || verdict.requestId() != null)
                .extracting(Decision::result, decision -> decision.reason().split("[ ,(]", 4)[2])
                .containsExactly(tuple("ACT", "gates"), tuple("IN_PROGRESS", "the"), tuple("IN_PROGRESS", "instance"),
                        tuple("IN_PROGRESS", "instance"), tuple("OVERDUE", "instance"), tuple("DONE", "has"));
    }

    @Test
    void aGroupThatCannotLaunchIsOverdueAtOnceWithTheReasonOfAws() {
        world.node("d1", NodeState.DOWN).later(60);
        world.outcome(world.requests.getFirst(), Status.SUCCEEDED).node("d1", NodeState.RETIRED).later(1);
        launches("no capacity in us-east-1a.");
        assertThat(world.progress().status()).isEqualTo(OperationProgress.Status.OVERDUE);
        assertThat(world.progress().reason())
                .startsWith("AWS cannot launch a new instance: no capacity in us-east-1a.");
        launches(null);
        assertThat(world.progress().status()).isEqualTo(OperationProgress.Status.IN_PROGRESS);
    }

    private void launches(@Nullable String failure) {
        var none = ClusterFacts.none(PRIMARY);
        var one = ScalingGroup.complete(List.of("i-d2"), List.of(), null);
        var group = new ScalingGroup(2, one.instances(), List.of(), null, failure);
        world.apply(new DecisionInput.FactsRead(new ClusterFacts(PRIMARY, "agent",
                new TreeMap<>(Map.of(FactGroup.SCALING, Duration.ZERO)), none.membership(), none.copies(),
                none.allocation(), none.shutdowns(), none.disks(), new TreeMap<>(Map.of("data-group", group))),
                world.now)).later(1);
    }

    @Test
    void theAlertOfTheNextNodeNamesAnOverdueReplacement() {
        world.node("d3", NodeState.UP).node("d1", NodeState.DOWN).later(60);
        world.outcome(world.requests.getFirst(), Status.SUCCEEDED).node("d1", NodeState.RETIRED).later(15 * 60);
        world.node("d2", NodeState.DOWN).later(60);
        assertThat(world.last().verdict()).isEqualTo(Verdict.REFUSE);
        assertThat(world.last().reason()).startsWith("in-flight: overdue: replace instance i-d1 of primary/d1");
    }

    @Test
    void aReplacementEndsWhenAsManyDataNodesAreUpAsBefore() {
        world.node("d1", NodeState.DOWN).later(60);
        world.outcome(world.requests.getFirst(), Status.SUCCEEDED).node("d1", NodeState.RETIRED);
        world.node("d3", NodeState.UP).node("d4", NodeState.UP).node("d4", NodeState.RETIRED).later(60);
        assertThat(world.state.operations().values()).as("two data nodes are up again").isEmpty();
    }

    @Test
    void anOverdueReplacementBlocksUntilAPersonResumesTheCluster() {
        world.node("d1", NodeState.DOWN).later(60);
        world.outcome(world.requests.getFirst(), Status.SUCCEEDED).node("d1", NodeState.RETIRED).later(15 * 60);
        world.node("d2", NodeState.DOWN).node("d3", NodeState.UP).later(60);
        assertThat(world.requests).hasSize(1);
        assertThat(world.last().reason()).contains("in-flight", "overdue");
        assertThat(world.hold("primary").release("primary").later(60).requests).hasSize(1);
        world.resume("primary").later(60);
        assertThat(world.requests).hasSize(2);
    }

    @Test
    void theEndOfASilenceDoesNotEndAnOverdueReplacement() {
        world.node("d1", NodeState.DOWN).later(60);
        world.outcome(world.requests.getFirst(), Status.SUCCEEDED).node("d1", NodeState.RETIRED).later(15 * 60);
        world.node("d2", NodeState.DOWN)
                .node("d3", NodeState.UP)
                .set(OperatorOverride.Kind.SILENCE, "primary")
                .later(60);
        world.apply(new DecisionInput.OverrideReleased(
                OverrideKeys.of(OperatorOverride.Kind.SILENCE, Subject.parse("primary"), "1"))).later(60);
        assertThat(world.requests).hasSize(1);
    }

    @Test
    void aNodeThatIsRebootedAfterHoursOfBeingUnreachableHasTimeToComeBack() {
        world.node("d1", NodeState.UNREACHABLE).later(7_200).node("d1", NodeState.DOWN).later(59);
        assertThat(world.requests).isEmpty();
        world.later(1);
        assertThat(world.requests).hasSize(1);
    }

    @Test
    void aClusterThatIsRestartedAfterALostQuorumHasTimeToComeBack() {
        var patient = new DecisionWorld(DecisionWorld.POLICY.withArmed(true)
                .with(new FailoverPolicy(Duration.ofSeconds(90), false, false, null)));
        patient.cluster(PRIMARY, ClusterState.QUORUM_LOST).later(3_600).cluster(PRIMARY, ClusterState.FAILED).later(89);
        assertThat(patient.requests).isEmpty();
        patient.later(1);
        assertThat(patient.requests).hasSize(1);
    }

    @Test
    void aHoldStopsActionsUntilItsRelease() {
        world.hold("primary").node("d1", NodeState.DOWN).later(600);
        assertThat(world.requests).isEmpty();
        assertThat(world.last().verdict()).isEqualTo(Verdict.WAIT);
        assertThat(world.last().reason()).contains("hold", "alex", "deploy");
        world.release("primary").later(60);
        assertThat(world.requests).hasSize(1);
    }

    @Test
    void aHoldExpires() {
        world.hold("*").node("d1", NodeState.DOWN).later(3_599);
        assertThat(world.requests).isEmpty();
        world.later(1).later(60);
        assertThat(world.requests).hasSize(1);
    }

    @Test
    void aDryRunPublishesDecisionsButNoRequests() {
        var dry = new DecisionWorld(false);
        dry.node("d1", NodeState.DOWN).later(60).later(60);
        assertThat(dry.requests).isEmpty();
        assertThat(dry.verdicts()).filteredOn(decision -> decision.verdict() == Verdict.DRY_RUN).hasSize(1);
        dry.cluster(PRIMARY, ClusterState.FAILED).later(60);
        assertThat(dry.requests).isEmpty();
        assertThat(dry.moves).hasSize(1);
    }

    @Test
    void aNodeThatComesBackInTimeIsNotReplaced() {
        world.node("d1", NodeState.DOWN).later(30).node("d1", NodeState.RECOVERING).node("d1", NodeState.UP).later(60);
        assertThat(world.requests).isEmpty();
        assertThat(world.last().verdict()).isEqualTo(Verdict.CLOSED);
    }

    @Test
    void aNodeThatIsDownAgainBeforeItRecoveredIsTheSameFault() {
        world.node("d1", NodeState.DOWN).later(30).node("d1", NodeState.UNKNOWN).later(10).node("d1", NodeState.DOWN);
        assertThat(world.verdicts()).extracting(ActionVerdict::verdict).doesNotContain(Verdict.CLOSED);
        assertThat(world.requests).isEmpty();
        world.later(20);
        assertThat(world.requests).hasSize(1);
    }

    @Test
    void aFailedClusterFailsOverOnce() {
        world.cluster(PRIMARY, ClusterState.FAILED);
        assertThat(world.requests).singleElement()
                .satisfies(request -> assertThat(request.command()).isInstanceOfSatisfying(Command.FailOver.class,
                        failOver -> assertThat(failOver.to()).isEqualTo(STANDBY)));
        assertThat(world.moves.getLast().isSwitching()).isTrue();
        assertThat(world.moves.getLast().active()).isEqualTo(PRIMARY);
        world.outcome(world.requests.getFirst(), Status.SUCCEEDED);
        assertThat(world.moves.getLast().isStableOn(STANDBY)).isTrue();
        assertThat(world.moves.getLast().active()).isEqualTo(STANDBY);
        world.cluster(PRIMARY, ClusterState.HEALTHY).later(10_000).cluster(PRIMARY, ClusterState.FAILED).later(10_000);
        assertThat(world.requests).hasSize(1);
        assertThat(world.last().reason()).contains("traffic already goes to standby");
    }

    @Test
    void aRestartedClusterHasTimeToComeBackAlsoIfItWasUnknownInBetween() {
        var patient = new DecisionWorld(DecisionWorld.POLICY.withArmed(true)
                .with(new FailoverPolicy(Duration.ofSeconds(90), false, false, null)));
        patient.cluster(PRIMARY, ClusterState.QUORUM_LOST)
                .later(3_600)
                .cluster(PRIMARY, ClusterState.UNKNOWN)
                .cluster(PRIMARY, ClusterState.FAILED)
                .later(89);
        assertThat(patient.requests).isEmpty();
        patient.later(1);
        assertThat(patient.requests).hasSize(1);
    }

    @Test
    void aRebootedNodeHasTimeToComeBackAlsoIfItWasUnknownInBetween() {
        var firstFailure = world.now;
        world.node("d1", NodeState.DOWN)
                .node("d1", NodeState.UNREACHABLE)
                .later(7_200)
                .node("d1", NodeState.UNKNOWN)
                .downSince("d1", firstFailure)
                .later(59);
        assertThat(world.requests).isEmpty();
        world.later(1);
        assertThat(world.requests).hasSize(1);
    }

    @Test
    void aServiceWhosePrimaryBecomesItsStandbyFailsOverToIt() {
        var swapped = world.withService(/* primary= */ STANDBY, /* standby= */ PRIMARY)
                .cluster(STANDBY, ClusterState.FAILED)
                .later(600);
        assertThat(swapped.requests).singleElement()
                .satisfies(request -> assertThat(request.command()).isInstanceOfSatisfying(Command.FailOver.class,
                        over -> assertThat(over.to()).isEqualTo(PRIMARY)));
    }

    @Test
    void aRetiredClusterLeavesNoFailoverOpenAndNoReplacementInFlight() {
        world.node("d1", NodeState.DOWN).later(60).outcome(world.requests.getFirst(), Status.SUCCEEDED);
        world.cluster(PRIMARY, ClusterState.QUORUM_LOST).node("d1", NodeState.RETIRED);
        assertThat(world.state.faults().values()).isNotEmpty();
        assertThat(world.state.operations().values()).isNotEmpty();
        world.cluster(PRIMARY, ClusterState.RETIRED);
        assertThat(world.state.faults().values()).isEmpty();
        assertThat(world.state.operations().values()).isEmpty();
    }

    @Test
    void aFailoverIsNotRequestedAgainWhileAProcessMayStillCarryItOut() {
        var usual = world.policy;
        var hasty = new DecisionWorld(new DecisionPolicy("r1", true, usual.replaceAfter(), usual.standbyHealthyFor(),
                usual.failOverCoolDown(), Duration.ofSeconds(1), usual.maxAttempts(), usual.failover(),
                usual.services()).with(usual.safety()));
        hasty.cluster(PRIMARY, ClusterState.FAILED).later(60);
        assertThat(hasty.requests).hasSize(1);
    }

    @Test
    void aStormThatBeginsAgainWithinItsCoolDownIsPublishedAgain() {
        world.node("d1", NodeState.DOWN).node("d2", NodeState.DOWN).later(10);
        world.node("d1", NodeState.UP).node("d2", NodeState.UP).later(10);
        world.node("d1", NodeState.DOWN).node("d2", NodeState.DOWN);
        assertThat(world.published(Stop.class)).filteredOn(stop -> stop.incident().startsWith("storm/"))
                .extracting(Stop::status)
                .containsExactly(Stop.Status.IMPOSED, Stop.Status.IMPOSED);
    }

    @Test
    void aFailoverThatNoProcessCarriesOutIsRequestedAgain() {
        world.cluster(PRIMARY, ClusterState.FAILED).later(3_600);
        assertThat(world.requests).hasSizeGreaterThan(1);
        world.outcome(world.requests.getLast(), Status.SUCCEEDED);
        assertThat(world.moves.getLast().isStableOn(STANDBY)).isTrue();
    }

    @Test
    void aServiceWhosePrimaryIsRenamedFailsOverFromTheNewOne() {
        var other = new ClusterId("other");
        var renamed = world.withService(other, STANDBY).cluster(other, ClusterState.FAILED).later(600);
        assertThat(renamed.requests).singleElement()
                .satisfies(request -> assertThat(request.command()).isInstanceOfSatisfying(Command.FailOver.class,
                        over -> assertThat(over.from()).isEqualTo(other)));
    }

    @Test
    void nodesThatWereReplacedLongAgoAreForgotten() {
        for (int day = 0; day < 10; day++) {
            world.node("old-" + day, NodeState.UP).node("old-" + day, NodeState.RETIRED).later(86_400);
        }
        assertThat(world.state.cluster(PRIMARY).nodes().keySet()).filteredOn(name -> name.startsWith("old-"))
                .hasSizeLessThanOrEqualTo(2);
    }

    @Test
    void aServiceThatFailedOverIsNotMovedByTheFailureOfItsStandby() {
        world.cluster(PRIMARY, ClusterState.FAILED).later(60).outcome(world.requests.getFirst(), Status.SUCCEEDED);
        world.cluster(PRIMARY, ClusterState.HEALTHY).later(10_000).cluster(STANDBY, ClusterState.FAILED).later(10_000);
        assertThat(world.requests).hasSize(1);
        assertThat(world.last().decidedBy()).contains(GateName.ACTIVE_CLUSTER);
        assertThat(world.last().reason()).contains("already failed over", "only a person moves traffic back");
    }

    @Test
    void aStandbyGetsTrafficOnlyOnceItHasBeenHealthyForLongEnough() {
        world.cluster(STANDBY, ClusterState.DEGRADED).cluster(PRIMARY, ClusterState.FAILED).later(600);
        assertThat(world.requests).isEmpty();
        assertThat(world.last().reason()).startsWith("standby");
        world.cluster(STANDBY, ClusterState.HEALTHY).later(59);
        assertThat(world.requests).isEmpty();
        world.later(1);
        assertThat(world.requests).hasSize(1);
    }

    @Test
    void aLostMasterQuorumDoesNotFailOverByDefault() {
        world.cluster(PRIMARY, ClusterState.QUORUM_LOST).later(10_000);
        assertThat(world.requests).isEmpty();
        assertThat(world.last().verdict()).isEqualTo(Verdict.REFUSE);
        assertThat(world.last().reason()).contains("3 of 3 masters up, 2 needed");
    }

    @Test
    void aFailedRequestIsRetriedAfterAPauseUpToMaxAttempts() {
        world.cluster(PRIMARY, ClusterState.FAILED);
        for (int attempt = 1; attempt <= 3; attempt++) {
            assertThat(world.requests).hasSize(attempt);
            world.outcome(world.requests.getLast(), Status.FAILED).later(29);
            assertThat(world.requests).hasSize(attempt);
            world.later(1);
        }
        assertThat(world.requests).hasSize(3).doesNotHaveDuplicates();
        assertThat(world.last().reason()).contains("3 of 3 attempts failed");
        assertThat(world.moves.getLast().isStableOn(PRIMARY)).isTrue();
    }

    @Test
    void aRefusedRequestIsNoAttemptAndItsPauseGrows() {
        world.cluster(PRIMARY, ClusterState.FAILED);
        int pause = 30;
        for (int attempt = 1; attempt <= 6; attempt++) {
            assertThat(world.requests).hasSize(attempt);
            world.outcome(world.requests.getLast(), Status.REFUSED).later(pause - 1);
            assertThat(world.requests).hasSize(attempt);
            world.later(1);
            pause = Math.min(pause * 2, 16 * 60);
        }
        assertThat(world.requests).hasSize(7).doesNotHaveDuplicates();
    }

    @Test
    void whatAwsRefusesForNowIsTriedForAnHourAndAgainOnceAPersonApproves() {
        world.cluster(PRIMARY, ClusterState.FAILED);
        postponeFor(3_599);
        int requests = world.requests.size();
        assertThat(requests).as("10 to 60 s apart").isBetween(60, 70);
        world.later(60);
        assertThat(world.requests).hasSize(requests);
        assertThat(world.last().verdict()).isEqualTo(Verdict.REFUSE);
        assertThat(world.last().reason()).contains("60 min", "POSTPONED");
        world.approve(world.last().incident());
        assertThat(world.requests).hasSize(requests + 1);
        postponeFor(1_800);
        world.later(60);
        world.outcome(world.requests.getLast(), Status.SUCCEEDED);
        assertThat(world.moves.getLast().isStableOn(STANDBY)).isTrue();
    }

    /** AWS refuses each request for now. */
    private void postponeFor(int seconds) {
        var until = world.now.plusSeconds(seconds);
        for (int known = 0; world.now.isBefore(until); world.later(1)) {
            if (world.requests.size() > known) {
                known = world.requests.size();
                world.outcome(world.requests.getLast(), Status.POSTPONED);
            }
        }
    }

    @Test
    void anUnknownEffectIsReadAgainAndBlocksOtherReplacementsUntilThen() {
        world.node("d3", NodeState.UP).node("d1", NodeState.DOWN).later(60);
        world.outcome(world.requests.getFirst(), Status.UNKNOWN_EFFECT);
        assertThat(world.state.operations().values()).hasSize(1);
        world.later(9);
        assertThat(world.requests).hasSize(1);
        world.later(1);
        assertThat(world.requests).hasSize(2).doesNotHaveDuplicates();
        assertThat(world.state.operations().values()).extracting(Operation::id)
                .containsExactly(world.requests.getLast().id());
    }

    @Test
    void aTransitionThatIsReadTwiceChangesNothing() {
        world.node("d1", NodeState.DOWN);
        String before = world.state.toString();
        world.apply(
                new DecisionInput.NodeChanged(DecisionWorld.transition("d1", NodeState.UP, NodeState.DOWN, world.now,
                        java.util.Objects.requireNonNull(world.state.cluster(PRIMARY).nodes().get("d1")).version())));
        assertThat(world.state).hasToString(before);
    }

    @Test
    void aFailureOfAClusterWithoutAServiceIsPublished() {
        world.cluster(new io.evenkeel.core.cluster.ClusterId("other"), ClusterState.FAILED);
        assertThat(world.last().verdict()).isEqualTo(Verdict.REFUSE);
        assertThat(world.last().reason()).contains("no service uses");
    }
}
