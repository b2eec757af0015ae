package io.evenkeel.core.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.alert.Alert.Status;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.decision.DecisionWorld;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.decision.event.OperationStep;
import io.evenkeel.core.decision.event.ServicePhase;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.event.Stop;
import io.evenkeel.core.decision.event.StopCause;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.facts.TrafficCheck;
import io.evenkeel.core.health.IncidentId;
import io.evenkeel.core.health.event.ClusterCause;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.HealthProgress;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.health.event.Vote;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.operator.OverrideKeys;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.text.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class AlertRulesTest {

    private static final Instant T0 = Instant.parse("2026-11-22T10:00:00Z");

    private final List<Alert> alerts = new ArrayList<>();
    private final AlertState state = new AlertState(_ -> 3);
    private AlertPolicy policy = new AlertPolicy(List.of(), Set.of("pager"));
    private long version = 1;

    private Instant now = T0;

    private void apply(AlertInput input) {
        alerts.addAll(AlertRules.apply(state, policy, input, now));
    }

    private void node(String name, NodeState from, NodeState to) {
        apply(new AlertInput.Shared(
                new DecisionInput.NodeChanged(DecisionWorld.transition(name, from, to, T0, version++))));
    }

    private void cluster(ClusterState from, ClusterState to) {
        apply(new AlertInput.Shared(new DecisionInput.ClusterChanged(
                DecisionWorld.transition(DecisionWorld.PRIMARY, from, to, T0, version++))));
    }

    @Test
    void aDownDataNodeFiresAndResolvesUnderOneKey() {
        node("d1", NodeState.UP, NodeState.DOWN);
        node("d1", NodeState.DOWN, NodeState.RECOVERING);
        node("d1", NodeState.RECOVERING, NodeState.UP);
        assertThat(alerts).extracting(Alert::status).containsExactly(Status.FIRING, Status.FIRING, Status.RESOLVED);
        assertThat(alerts.get(1).title()).startsWith("primary/d1 is back");
        assertThat(alerts.get(1).severity()).isEqualTo(Severity.INFO);
        assertThat(alerts).extracting(Alert::key).containsOnly(alerts.getFirst().key());
        assertThat(alerts).extracting(Alert::sequence).containsExactly(1, 2, 3);
        assertThat(alerts.getFirst().severity()).isEqualTo(Severity.WARN);
    }

    @Test
    void theAlertOfADeadMasterDoesNotNameAServiceThatHasFailedOver() {
        var search = new Service(new ServiceId("search"), DecisionWorld.PRIMARY, DecisionWorld.STANDBY);
        policy = new AlertPolicy(List.of(search), Set.of("pager"));
        node("m1", NodeState.UP, NodeState.DOWN);
        assertThat(alerts.getLast().title()).contains("writes fail for service search");
        apply(new AlertInput.ServiceMoved(
                new ServiceStatus(search.id(), search.standby(), new ServicePhase.Stable(), T0, 1)));
        assertThat(alerts.getLast().title()).contains("primary/m1").doesNotContain("search");
    }

    @Test
    void aPagePromisesNoSwitchWhileItIsUnknownWhereTrafficGoes() {
        var search = new Service(new ServiceId("search"), DecisionWorld.PRIMARY, DecisionWorld.STANDBY);
        policy = new AlertPolicy(List.of(search), Set.of("pager"));
        cluster(ClusterState.HEALTHY, ClusterState.FAILED);

        failoverWaitsFor(GateAnswer.activeClusterUnknown("it is not known yet where traffic goes"));
        assertThat(alerts.getLast().title()).contains("Traffic is NOT moved: it is not known");

        failoverWaitsFor(GateAnswer.switchInProgress());
        assertThat(alerts.getLast().title()).contains("A switch to standby is in progress");
    }

    @Test
    void aPageThatAsksForApprovalNamesTheUrlToCheck() {
        var search = new Service(new ServiceId("search"), DecisionWorld.PRIMARY, DecisionWorld.STANDBY);
        policy = new AlertPolicy(List.of(search), Set.of("pager"))
                .withClientUrls(Map.of(DecisionWorld.PRIMARY, "https://[fd00::7]:9200"));
        cluster(ClusterState.HEALTHY, ClusterState.FAILED);

        failoverWaitsFor(GateAnswer.notYet(GateName.APPROVAL, "a person must approve it"));

        assertThat(alerts.getLast().lines()).anyMatch(line -> line.endsWith("curl -gkm 5 'https://[fd00::7]:9200'"));
    }

    @Test
    void theFirstPageWaitsForTheLastVoteAndSaysWhenTrafficMoves() {
        policy = new AlertPolicy(
                List.of(new Service(new ServiceId("search"), DecisionWorld.PRIMARY, DecisionWorld.STANDBY)),
                Set.of("pager"));
        cluster(ClusterState.HEALTHY, ClusterState.FAILED);
        tickAfter(Duration.ofSeconds(4));
        failoverWaitsFor(GateAnswer.notYet(GateName.WITNESS, "the failure is seen only from us-west-2"));
        tickAfter(Duration.ofSeconds(3));
        assertThat(alerts).extracting(Alert::severity).containsOnly(Severity.INFO);

        failoverWaitsFor(GateAnswer.waitUntil(T0.plusSeconds(90), GateName.FAIL_OVER_AFTER, "not for long enough"));

        assertThat(alerts.getLast().severity()).isEqualTo(Severity.PAGE);
        assertThat(alerts.getLast().title()).contains("Traffic moves to standby at 10:0");
        assertThat(alerts.getLast().command()).as("so that a change of the plan is sent").isNotNull();
    }

    @Test
    void aTitleWithoutRoomLeavesOutTheConditionOfTheMove() {
        var service = new ServiceId("search-of-the-shop-in-north-america");
        policy = new AlertPolicy(List.of(new Service(service, DecisionWorld.PRIMARY, DecisionWorld.STANDBY)),
                Set.of("pager"));
        cluster(ClusterState.HEALTHY, ClusterState.FAILED);
        var gate = GateAnswer.waitUntil(T0.plusSeconds(90), GateName.FAIL_OVER_AFTER, "not for long enough");

        apply(new AlertInput.Decided(new ActionVerdict(alerts.getFirst().key(), service.value(), Action.FAIL_OVER,
                Verdict.WAIT, gate.detail(), List.of(gate), T0, 1, "r1")));

        assertThat(alerts.getLast().title()).contains("Traffic moves to standby").endsWith(" UTC");
    }

    @Test
    void aSwitchInProgressIsRecognizedInADecisionOfAnEarlierVersion() {
        assertThat(GateAnswer.notYet(GateName.ACTIVE_CLUSTER, "other words").isSwitchInProgress()).isTrue();
    }

    private void failoverWaitsFor(GateAnswer gate) {
        apply(new AlertInput.Decided(new ActionVerdict(alerts.getFirst().key(), "search", Action.FAIL_OVER,
                Verdict.WAIT, gate.detail(), List.of(gate), T0, 1, "r1")));
    }

    @Test
    void aSilentVantagePointDoesNotHideThatANodeHasDiedAtItsStart() {
        var usual = DecisionWorld.transition("d1", NodeState.JOINING, NodeState.FLAPPING, T0, 1);
        var votes = List.of(new Vote("a", "z1", Vote.State.DOWN, 3), new Vote("b", "z2", Vote.State.SILENT, 0));

        apply(new AlertInput.Shared(new DecisionInput.NodeChanged(DecisionWorld.withVotes(usual, votes))));

        assertThat(alerts.getLast().title()).contains("has failed soon after its start");
    }

    @Test
    void aRuleErrorPages() {
        var silent = DecisionWorld.transition(DecisionWorld.PRIMARY, ClusterState.HEALTHY, ClusterState.UNKNOWN, T0,
                version++);
        apply(new AlertInput.Shared(new DecisionInput.ClusterChanged(silent)));
        apply(new AlertInput.Shared(new DecisionInput.ClusterChanged(new ClusterTransition(silent.cluster(),
                ClusterState.UNKNOWN, ClusterState.UNKNOWN, ClusterCause.NONE, T0, version, version - 1, T0,
                "a rule threw: boom", silent.voters(), List.of(), List.of(), "r1", "boom", null))));
        assertThat(alerts).extracting(Alert::severity).containsExactly(Severity.WARN, Severity.PAGE);
        assertThat(alerts.getLast().title())
                .isEqualTo("Evenkeel has an internal error and takes no action for primary");
        assertThat(alerts.getLast().lines()).anyMatch(line -> line.contains("evenkeel resume primary"));
    }

    @Test
    void resolvedIsPublishedOnlyAfterFiring() {
        node("d1", NodeState.JOINING, NodeState.UP);
        cluster(ClusterState.UNKNOWN, ClusterState.HEALTHY);
        assertThat(alerts).isEmpty();
    }

    private void tickAfter(Duration time) {
        now = now.plus(time);
        apply(new AlertInput.Shared(new DecisionInput.Ticked()));
    }

    @Test
    void aDownMasterPagesIfNoOtherMayFail() {
        var down = DecisionWorld.transition("m2", NodeState.SUSPECT, NodeState.DOWN, T0, 1).with(Voters.of(3, 2));
        apply(new AlertInput.Shared(new DecisionInput.NodeChanged(down)));
        tickAfter(Duration.ofMinutes(2));
        assertThat(alerts).as("it may restart first")
                .extracting(Alert::severity)
                .containsExactly(Severity.WARN, Severity.PAGE);
        assertThat(alerts.getLast().lines()).contains("2 of 3 masters up, 2 needed");
    }

    @ParameterizedTest
    @CsvSource({"FAILED,DOWN", "QUORUM_LOST,DOWN", "FAILED,UNREACHABLE"})
    void aNodeGetsTwoMoreMinutesWhenItsClusterReturns(ClusterState lost, NodeState away) {
        node("m2", NodeState.SUSPECT, away);
        cluster(ClusterState.HEALTHY, lost);
        tickAfter(Duration.ofMinutes(5));
        alerts.clear();

        apply(new AlertInput.Shared(new DecisionInput.ClusterChanged(
                DecisionWorld.transition(DecisionWorld.PRIMARY, lost, ClusterState.DEGRADED, now, version++))));
        tickAfter(Duration.ofSeconds(60));
        cluster(ClusterState.DEGRADED, ClusterState.HEALTHY);
        tickAfter(Duration.ofSeconds(59));
        assertThat(alerts).as("the node is first, because the cluster no longer inhibits it")
                .extracting(Alert::subject, Alert::severity)
                .startsWith(tuple("primary/m2", Severity.WARN))
                .doesNotContain(tuple("primary/m2", Severity.PAGE));

        tickAfter(Duration.ofSeconds(1));
        assertThat(alerts).filteredOn(alert -> alert.subject().equals("primary/m2"))
                .extracting(Alert::severity)
                .containsExactly(Severity.WARN, Severity.PAGE);
    }

    @Test
    void theAlertOfADeadMasterFollowsTheOtherMasters() {
        var m2 = DecisionWorld.transition("m2", NodeState.SUSPECT, NodeState.DOWN, T0, 1);
        apply(new AlertInput.Shared(new DecisionInput.NodeChanged(m2.with(Voters.of(3, 1)))));
        assertThat(alerts.getLast().title()).contains("Too few masters are up");
        var m3 = DecisionWorld.transition("m3", NodeState.DOWN, NodeState.UP, T0, 2);
        apply(new AlertInput.Shared(new DecisionInput.NodeChanged(m3.with(Voters.of(3, 2)))));
        assertThat(alerts.getLast().title()).isEqualTo("primary/m2 is down. If one more master fails, writes fail");
    }

    @Test
    void aRetiredClusterResolvesItsAlert() {
        cluster(ClusterState.HEALTHY, ClusterState.UNKNOWN);
        cluster(ClusterState.UNKNOWN, ClusterState.RETIRED);
        assertThat(alerts).extracting(Alert::status).containsExactly(Status.FIRING, Status.RESOLVED);
    }

    private void alertAboutAServiceThatIsNotInTheFile() {
        var service = new ServiceId("removed");
        apply(new AlertInput.Shared(new DecisionInput.TrafficChecked(new TrafficCheck(service, Duration.ofSeconds(1),
                "primary", "primary", true, List.of("the health check is gone"), List.of()))));
        assertThat(alerts.getLast().status()).isEqualTo(Status.FIRING);
        apply(new AlertInput.ServiceMoved(
                new ServiceStatus(service, DecisionWorld.PRIMARY, new ServicePhase.Stable(), T0, 1)));
        apply(new AlertInput.Shared(new DecisionInput.Ticked()));
    }

    @Test
    void aProcessWhoseFileMayBeOutdatedResolvesNoAlertOfAService() {
        apply(new AlertInput.Reported(RunProblems.policyDiffers("host-1", "host", "services differ",
                new Remedy.PublishPolicy("evenkeel.yaml"))));
        alertAboutAServiceThatIsNotInTheFile();
        assertThat(alerts).extracting(Alert::status).containsOnly(Status.FIRING);
    }

    @Test
    void theAlertsOfAServiceEndWhenItIsRemovedFromTheConfiguration() {
        alertAboutAServiceThatIsNotInTheFile();
        assertThat(alerts.getLast().status()).isEqualTo(Status.RESOLVED);
    }

    @Test
    void aLostQuorumPagesWithTheNumberOfVoters() {
        cluster(ClusterState.HEALTHY, ClusterState.QUORUM_LOST);
        assertThat(alerts.getFirst().severity()).isEqualTo(Severity.PAGE);
        assertThat(alerts.getFirst().title()).contains("1 of 3 masters up, 2 needed");
    }

    @Test
    void aFailureThatGetsWorseKeepsItsKey() {
        cluster(ClusterState.HEALTHY, ClusterState.DEGRADED);
        cluster(ClusterState.DEGRADED, ClusterState.FAILED);
        assertThat(alerts).extracting(Alert::severity).containsExactly(Severity.WARN, Severity.PAGE);
        assertThat(alerts.get(1).key()).isEqualTo(alerts.get(0).key());
        assertThat(alerts.get(1).lines()).as("no advice of the state before")
                .doesNotContainAnyElementsOf(alerts.get(0).lines().subList(0, 1));
    }

    @Test
    void aClusterIsResolvedOnlyOnceItIsHealthy() {
        cluster(ClusterState.HEALTHY, ClusterState.FAILED);
        cluster(ClusterState.FAILED, ClusterState.DEGRADED);
        assertThat(alerts.getLast().status()).isEqualTo(Status.FIRING);
        assertThat(alerts.getLast().severity()).isEqualTo(Severity.WARN);
        cluster(ClusterState.DEGRADED, ClusterState.HEALTHY);
        assertThat(alerts.getLast().status()).isEqualTo(Status.RESOLVED);
        assertThat(alerts).extracting(Alert::key).containsOnly(alerts.getFirst().key());
    }

    @Test
    void aStormPagesUntilItIsClosed() {
        var cause = new StopCause(StopCause.Kind.STORM, "primary", "2 of 5 nodes");
        var storm = new Stop("storm/primary@1", cause, Stop.Status.IMPOSED, "any words", T0, "r1");
        apply(new AlertInput.Decided(storm));
        tickAfter(Duration.ofSeconds(20));
        apply(new AlertInput.Decided(new Stop(storm.incident(), cause, Stop.Status.ENDED, "calm", T0, "r1")));
        assertThat(alerts).extracting(Alert::status).containsExactly(Status.FIRING, Status.FIRING, Status.RESOLVED);
        assertThat(alerts.get(0).severity()).as("perhaps the whole cluster has failed").isEqualTo(Severity.INFO);
        assertThat(alerts.get(1).severity()).isEqualTo(Severity.PAGE);
        assertThat(alerts.getFirst().title()).isEqualTo("primary: 2 of 5 nodes. Evenkeel replaces no nodes");
    }

    private void decided(NodeTransition down, Verdict verdict, GateAnswer... gates) {
        apply(new AlertInput.Decided(new ActionVerdict(IncidentId.of(down).toString(), down.node().toString(),
                Action.REPLACE_INSTANCE, verdict, "", List.of(gates), T0, 1, "r1")));
    }

    @Test
    void anActionThatWaitsForApprovalShowsTheCommand() {
        var down = DecisionWorld.transition("d1", NodeState.UP, NodeState.DOWN, T0, 1);
        apply(new AlertInput.Shared(new DecisionInput.NodeChanged(down)));
        decided(down, Verdict.WAIT,
                new GateAnswer(GateName.APPROVAL, GateAnswer.Answer.WAIT, "a person must approve it")
                        .endedBy(new Remedy.Approve("inc-1", null)));
        assertThat(alerts.getLast().title())
                .isEqualTo("primary/d1 is down and is NOT replaced: a person must approve it");
        assertThat(alerts.getLast().command()).isEqualTo("evenkeel approve inc-1 --reason TEXT");
    }

    @Test
    void aGateThatUsuallyPassesSoonIsNamedOnlyIfItLacksData() {
        var down = DecisionWorld.transition("d1", NodeState.UP, NodeState.DOWN, T0, 1);
        apply(new AlertInput.Shared(new DecisionInput.NodeChanged(down)));

        decided(down, Verdict.WAIT, GateAnswer.notYet(GateName.ALLOCATION, "1 delayed"));
        assertThat(alerts.getLast().title()).contains("Evenkeel replaces it soon");

        decided(down, Verdict.WAIT, GateAnswer.noData(GateName.ALLOCATION, "too old"));
        assertThat(alerts.getLast().title()).endsWith("NOT replaced: no data: too old");
    }

    @Test
    void aReplacementHasAnAlertUntilItHasWorked() {
        progress(OperationProgress.Status.IN_PROGRESS);
        assertThat(alerts.getLast().severity()).isEqualTo(Alert.Severity.WARN);
        progress(OperationProgress.Status.OVERDUE);
        assertThat(alerts.getLast().severity()).isEqualTo(Alert.Severity.PAGE);
        node("d1", NodeState.DOWN, NodeState.RETIRED);
        assertThat(alerts).hasSize(2);
        progress(OperationProgress.Status.DONE);
        assertThat(alerts.getLast().status()).isEqualTo(Alert.Status.RESOLVED);
        assertThat(alerts).extracting(Alert::key).containsOnly("inc-1");
    }

    private void progress(OperationProgress.Status status) {
        apply(new AlertInput.Decided(new OperationProgress("inc-1", "primary/d1", Action.REPLACE_INSTANCE, "r",
                OperationStep.LAUNCHING, status, "AWS launches a new instance", T0, "r1")));
    }

    @Test
    void aDelayByAwsIsNamedOnceAndPagesWhenEvenkeelStopsTrying() {
        var down = DecisionWorld.transition("d1", NodeState.UP, NodeState.DOWN, T0, 1);
        apply(new AlertInput.Shared(new DecisionInput.NodeChanged(down)));
        decided(down, Verdict.ACT);
        var request = new ActionRequest("r", IncidentId.of(down).toString(),
                new Command.ReplaceInstance(down.node(), "g", "i-1"), T0, T0.plusSeconds(300), 1, "r1",
                "all gates passed");
        for (int i = 0; i < 3; i++) {
            apply(new AlertInput.Shared(new DecisionInput.OutcomeReported(new ActionOutcome(request,
                    ActionOutcome.Status.POSTPONED, "owner", 1, T0, T0, "AWS refuses for now: ExpiredToken"))));
        }
        assertThat(alerts).hasSize(3);
        assertThat(alerts.getLast().lines()).first().asString().contains("delayed", "ExpiredToken");
        assertThat(alerts.getLast().severity()).isEqualTo(Alert.Severity.WARN);
        decided(down, Verdict.REFUSE, new GateAnswer(GateName.ATTEMPTS, GateAnswer.Answer.NO, "tried for 60 min")
                .endedBy(new Remedy.Approve("inc-1", null)));
        assertThat(alerts.getLast().severity()).isEqualTo(Alert.Severity.PAGE);
        assertThat(alerts.getLast().command()).isEqualTo("evenkeel approve inc-1 --reason TEXT");
    }

    @Test
    void aDecisionIsAnotherSequenceOfTheSameAlertUnlessItChangesNothing() {
        var down = DecisionWorld.transition("d1", NodeState.UP, NodeState.DOWN, T0, 1);
        apply(new AlertInput.Shared(new DecisionInput.NodeChanged(down)));
        decided(down, Verdict.ACT);
        decided(down, Verdict.ACT);
        assertThat(alerts).extracting(Alert::sequence).containsExactly(1, 2);
        assertThat(alerts.get(1).key()).isEqualTo(alerts.get(0).key());
        assertThat(alerts.get(1).title()).isEqualTo("primary/d1 is down. Evenkeel replaces it now");
    }

    @Test
    void everyKindOfAlertHasItsLabels() {
        node("d1", NodeState.UP, NodeState.DOWN);
        cluster(ClusterState.HEALTHY, ClusterState.QUORUM_LOST);
        apply(new AlertInput.Decided(stop(StopCause.Kind.STORM, "primary")));
        apply(new AlertInput.Decided(stop(StopCause.Kind.ZONE, "z1")));
        apply(new AlertInput.Decided(stop(StopCause.Kind.CIRCUIT_BREAKER, "")));
        apply(new AlertInput.Decided(stop(StopCause.Kind.RULE_ERROR, "primary")));
        assertThat(alerts).extracting(alert -> alert.labels().toString())
                .containsExactly("{cluster=primary, name=NodeDown, node=d1, zone=z1}",
                        "{cluster=primary, name=ClusterQuorumLost}", "{cluster=primary, name=Storm}",
                        "{cluster=primary, name=ZoneImpaired, zone=z1}", "{name=CircuitBreakerTripped}",
                        "{cluster=primary, name=RuleError}");
    }

    @ParameterizedTest
    @CsvSource({"STORM, primary", "ZONE, z1"})
    void oneNodeThatStaysDeadKeepsNoAlertAboutManyOpen(StopCause.Kind kind, String scope) {
        node("d1", NodeState.UP, NodeState.DOWN);
        node("d2", NodeState.UP, NodeState.DOWN);
        apply(new AlertInput.Decided(stop(kind, scope)));

        node("d2", NodeState.DOWN, NodeState.RECOVERING);

        assertThat(alerts.getLast()).returns(kind.subject(scope), Alert::subject)
                .returns(Status.RESOLVED, Alert::status);
    }

    private static Decision stop(StopCause.Kind kind, String scope) {
        return new Stop("any@1", new StopCause(kind, scope, "seen"), Stop.Status.IMPOSED, "stop", T0, "r1");
    }

    @Test
    void aReportedProblemFiresOnceUntilItsSourceResolvesIt() {
        var problem = RunProblems.acls("host-1", "grant").withLabel(Labels.ZONE, "z1");
        apply(new AlertInput.Reported(problem));
        apply(new AlertInput.Reported(problem));
        apply(new AlertInput.Reported(RunProblems.acls("host-2", "")));
        assertThat(alerts).hasSize(1);
        assertThat(alerts.getFirst().labels()).hasToString("{name=AclsMissing, zone=z1}");

        apply(new AlertInput.Reported(RunProblems.acls("host-1", "")));
        assertThat(alerts).extracting(Alert::status).containsExactly(Status.FIRING, Status.RESOLVED);
        assertThat(alerts).extracting(Alert::severity).containsOnly(Severity.PAGE);
    }

    @Test
    void aFailingChannelPagesOnceUntilItDelivers() {
        delivered(Delivery.Outcome.HANDED_OVER);
        delivered(Delivery.Outcome.FAILING);
        delivered(Delivery.Outcome.SUPERSEDED);
        delivered(Delivery.Outcome.DELIVERED);
        delivered(Delivery.Outcome.DELIVERED);
        assertThat(alerts).extracting(Alert::status).containsExactly(Status.FIRING, Status.RESOLVED);
        assertThat(alerts.getFirst().title()).isEqualTo("channel pager does not deliver");
        assertThat(alerts.getFirst().lines()).startsWith("Evenkeel uses chat instead", "503");
        assertThat(alerts.getFirst().label("channel")).isEqualTo("pager");
    }

    private void delivered(Delivery.Outcome outcome) {
        apply(new AlertInput.Delivered(new Delivery("i", 1, "pager",
                outcome == Delivery.Outcome.HANDED_OVER ? "chat" : "pager", outcome, 1, null, "503", T0)));
    }

    @Test
    void stalledHealthChecksPageAfterAMinuteUntilTheyContinue() {
        cluster(ClusterState.UNKNOWN, ClusterState.HEALTHY);
        for (int second = 0; second < 300; second++) {
            now = T0.plusSeconds(second);
            progress(0, now);
            if (second < 100 || second >= 250) {
                progress(3, now);
            }
            apply(new AlertInput.Shared(new DecisionInput.Ticked()));
        }
        assertThat(alerts).extracting(alert -> alert.status() + " " + alert.at())
                .containsExactly("FIRING " + T0.plusSeconds(99 + 6 + 60), "RESOLVED " + T0.plusSeconds(250));
        assertThat(alerts.getFirst().title())
                .isEqualTo("Evenkeel is not checking primary. Failures there go unnoticed");
    }

    @Test
    void aPartitionThatNeverReportsItsProgressPages() {
        cluster(ClusterState.UNKNOWN, ClusterState.HEALTHY);
        for (int second = 0; second < 100; second++) {
            now = T0.plusSeconds(second);
            apply(new AlertInput.Shared(new DecisionInput.Ticked()));
        }
        assertThat(alerts).extracting(alert -> alert.label(Labels.NAME) + " " + alert.label(Labels.PART))
                .containsExactly("PipelineStalled health");
    }

    @Test
    void theLossOfOneOfTwoMastersIsNotTakenForALostQuorum() {
        cluster(ClusterState.UNKNOWN, ClusterState.HEALTHY);
        now = T0.plusSeconds(60);
        apply(new AlertInput.Shared(new DecisionInput.NodeChanged(
                DecisionWorld.transition("m1", NodeState.UP, NodeState.DOWN, now, version++).with(Voters.of(2, 1)))));
        assertThat(alerts).extracting(Alert::subject).containsOnly("primary/m1");
    }

    @Test
    void aFailedClusterDoesNotHideThatNoOtherCanBeJudged() {
        cluster(ClusterState.HEALTHY, ClusterState.FAILED);
        apply(new AlertInput.Shared(new DecisionInput.ClusterChanged(DecisionWorld.transition(DecisionWorld.STANDBY,
                ClusterState.HEALTHY, ClusterState.UNKNOWN, T0, version++))));
        tickAfter(Duration.ofSeconds(1));
        tickAfter(Duration.ofMinutes(2));
        assertThat(alerts.getLast().label(Labels.NAME)).isEqualTo(AlertName.BLIND.label());
        assertThat(alerts.getLast().severity()).isEqualTo(Severity.PAGE);
    }

    @Test
    void afterAFullOutageHealthHasAMinuteToCatchUp() {
        progress(0, T0);
        now = T0.plusSeconds(600);
        apply(new AlertInput.Shared(new DecisionInput.Ticked()));
        now = now.plusSeconds(5);
        progress(0, now);
        apply(new AlertInput.Shared(new DecisionInput.Ticked()));
        now = now.plusSeconds(59);
        apply(new AlertInput.Shared(new DecisionInput.Ticked()));
        assertThat(alerts).isEmpty();
    }

    private void progress(int partition, Instant upTo) {
        apply(new AlertInput.Shared(new DecisionInput.HealthProgressed(new HealthProgress(partition, upTo))));
    }

    @Test
    void aNodeThatWasNotWatchedAndLeavesItsClusterIsReported() {
        for (var to : List.of(NodeState.UNKNOWN, NodeState.RETIRED)) {
            var usual = DecisionWorld.transition("d1", NodeState.JOINING, to, T0, version++);
            var target = new NodeTarget(usual.node(), "i-1", null, "z1", List.of("data"), null, List.of(),
                    NodeTarget.Phase.EXPECTED);
            apply(new AlertInput.Shared(new DecisionInput.NodeChanged(new NodeTransition(target, usual.from(), to, T0,
                    usual.version(), 0, T0, usual.cause(), "because", List.of(), List.of(), "r1"))));
        }
        assertThat(alerts.getLast()).matches(Alert::fires)
                .extracting(Alert::title)
                .asString()
                .contains("has left its cluster");

        now = now.plusSeconds(3_601);
        apply(new AlertInput.Shared(new DecisionInput.Ticked()));
        assertThat(alerts.getLast().fires()).isFalse();
    }

    @ParameterizedTest
    @EnumSource(GateName.class)
    void aHeadlineSaysNotUnlessTheGateIsBrief(GateName gate) {
        node("d1", NodeState.UP, NodeState.DOWN);
        decide(Verdict.WAIT, List.of(GateAnswer.notYet(gate, "its reason")));

        boolean brief = gate == GateName.INPUT_LAG || gate == GateName.ALLOCATION;
        assertThat(alerts.getLast().title()).contains(brief ? "Evenkeel replaces it soon" : "is NOT replaced");
    }

    @Test
    void aHeadlineNamesTheHoldFileWhileItExists() {
        node("d1", NodeState.UP, NodeState.DOWN);
        decide(Verdict.ACT, List.of());

        apply(new AlertInput.Reported(RunProblems.holdFile("host-1", "/var/HOLD", true)));
        assertThat(alerts.getLast().title()).contains("is NOT replaced", "a HOLD file exists on host-1");
        apply(new AlertInput.Reported(RunProblems.holdFile("host-1", "/var/HOLD", false)));
        assertThat(alerts.getLast().title()).endsWith("Evenkeel replaces it now");
    }

    private void decide(Verdict verdict, List<GateAnswer> gates) {
        apply(new AlertInput.Decided(new ActionVerdict(alerts.getFirst().key(), "primary/d1", Action.REPLACE_INSTANCE,
                verdict, "because", gates, T0, 1, "r1")));
    }

    @Test
    void aClusterOfAServiceWithoutAnyStateStopsTheHeartbeat() {
        policy = new AlertPolicy(List
                .of(new DecisionPolicy.Service(new ServiceId("search"), DecisionWorld.PRIMARY, DecisionWorld.STANDBY)),
                Set.of());
        cluster(ClusterState.UNKNOWN, ClusterState.HEALTHY);
        for (int seconds : List.of(0, 120)) {
            now = T0.plusSeconds(seconds);
            apply(new AlertInput.Shared(new DecisionInput.Ticked()));
        }

        assertThat(alerts).filteredOn(AlertName::isBlindness)
                .extracting(Alert::title)
                .contains("Evenkeel has no state for standby. Failures there go unnoticed");
    }

    @Test
    void lostOverridesPageUntilAPersonArms() {
        apply(new AlertInput.Shared(new DecisionInput.OverrideSet(OperatorOverride.afterLoss("new topics", T0))));
        now = T0.plusSeconds(91);
        apply(new AlertInput.Shared(new DecisionInput.Ticked()));
        apply(new AlertInput.Shared(new DecisionInput.OverrideReleased(OverrideKeys.AFTER_LOSS)));

        assertThat(alerts).extracting(alert -> alert.label(Labels.NAME) + " " + alert.severity() + " " + alert.status())
                .containsExactly("OverridesLost PAGE FIRING", "OverridesLost PAGE RESOLVED");
    }

    @Test
    void theAlertSaysWhyAReplacementWaitsForTheRebuild() {
        node("d1", NodeState.UP, NodeState.DOWN);
        decide(Verdict.WAIT,
                List.of(GateAnswer.waitUntil(T0.plusSeconds(1_800), GateName.REBUILD, "its disk may be needed"),
                        GateAnswer.waitUntil(T0.plusSeconds(300), GateName.REPLACE_AFTER, "0 s of 300 s")));
        assertThat(alerts.getLast().title()).isEqualTo("primary/d1 is down. Evenkeel replaces it when its shards are"
                + " rebuilt, or at " + Times.minute(T0.plusSeconds(1_800), T0));
        assertThat(alerts.getLast().lines()).contains("The replacement waits, because its disk may be needed",
                "It starts at " + Times.minute(T0.plusSeconds(300), T0) + " at the earliest",
                "To replace it now: evenkeel replace primary/d1 --reason TEXT");
    }
}
