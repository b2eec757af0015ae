package io.evenkeel.core.whatif;

import static io.evenkeel.core.whatif.Fleet.PRIMARY;
import static io.evenkeel.core.whatif.Fleet.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.FailoverCheck;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.VantageState;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.policy.PolicySet;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class FailoverCheckTest {

    private final Fleet fleet = Fleet.inThreeZones();

    private FailoverCheck check() {
        return FailoverCheck.of(fleet.state(), fleet.policy(), Fleet.SEARCH, fleet.now());
    }

    @Test
    void aServiceWithAHealthyStandbyCouldFailOver() {
        assertThat(check().isYes()).isTrue();
        assertThat(check().active()).isEqualTo(PRIMARY);
        assertThat(check().activeState()).as("the real state").isEqualTo(ClusterState.HEALTHY);
        assertThat(check().decision().gates()).allMatch(GateAnswer::isYes)
                .extracting(answer -> answer.gate().label())
                .contains("evidence", "votes", "standby", "armed");
        assertThat(check().decision().gates()).anyMatch(
                gate -> gate.detail().equals("assumed: FAILED, and all 3 vantage points see it; it is HEALTHY now"));
    }

    @Test
    void aServiceWhoseRecordCannotBeChangedCouldNotFailOver() {
        fleet.trafficChecked(List.of("the record is an alias"));
        assertThat(check().isYes()).isFalse();
        assertThat(check().problems()).containsExactly("the record is an alias");
        fleet.trafficChecked(List.of());
        assertThat(check().isYes()).isTrue();
        fleet.later(3_600);
        assertThat(check().problems()).singleElement().asString().contains("last checked at");
    }

    @Test
    void theCheckChangesNoState() {
        var before = fleet.state().toString();
        check();
        assertThat(fleet.state().toString()).isEqualTo(before);
    }

    @Test
    void servicesThatAreCheckedTogetherGetTheSameResultsAsAlone() {
        var services = List.of(Fleet.SEARCH, new Service(new ServiceId("blog"), PRIMARY, STANDBY),
                new Service(new ServiceId("wiki"), STANDBY, PRIMARY));
        fleet.services(services).hold("blog");

        for (var primary : List.of(ClusterState.HEALTHY, ClusterState.FAILED)) {
            fleet.is(PRIMARY, primary);
            assertThat(services.stream().map(FailoverCheck.forMany(fleet.state(), fleet.policy(), fleet.now())))
                    .containsExactlyElementsOf(services.stream()
                            .map(service -> FailoverCheck.of(fleet.state(), fleet.policy(), service, fleet.now()))
                            .toList());
        }
    }

    @Test
    void aDryRunCouldNotFailOver() {
        fleet.dryRun();
        assertThat(check().isYes()).isFalse();
        assertThat(check().decision().verdict()).isEqualTo(Verdict.DRY_RUN);
    }

    @Test
    void theCheckSaysWhenTheStandbyWillBeReady() {
        fleet.is(STANDBY, ClusterState.DEGRADED).later(5).is(STANDBY, ClusterState.HEALTHY).later(20);
        assertThat(check().decision()).satisfies(decision -> {
            assertThat(decision.verdict()).isEqualTo(Verdict.WAIT);
            assertThat(decision.reason()).startsWith("standby: standby has been HEALTHY for 20 s, and 60 s are needed");
            assertThat(decision.nextCheckAt()).isEqualTo(fleet.now().plusSeconds(40));
        });
    }

    @Test
    void vantagesThatAreSilentNowHaveNoVote() {
        fleet.vantage(PRIMARY, "va", VantageState.SILENT).vantage(PRIMARY, "vb", VantageState.UNRELIABLE);
        assertThat(check().decision().reason()).startsWith("votes: 1 of 3 vantage points see it DOWN, 2 needed")
                .endsWith("not counted, silent or unreliable: va, vb");
    }

    @Test
    void aHoldOnTheStandbyBlocksTheFailover() {
        fleet.hold("standby");
        assertThat(check().decision().decidedBy()).contains(GateName.HOLD);
    }

    @Test
    void aFailoverInProgressIsReported() {
        fleet.is(PRIMARY, ClusterState.FAILED).later(90);
        assertThat(check().decision().reason()).startsWith("active-cluster: a switch is in progress");
    }

    @Test
    void aFailedStandbyIsTheReason() {
        fleet.is(STANDBY, ClusterState.FAILED).later(1);
        assertThat(check().decision().reason()).startsWith("standby: standby is FAILED");
    }

    @Test
    void whatOnlyRunKnowsIsPartOfTheAnswer() {
        var policies = new PolicySet(HealthPolicy.defaults("r1"), new TreeMap<>(), fleet.policy());
        var check = new DecisionSnapshot(fleet.state(), policies, fleet.now(), List.of("a file"), List.of())
                .failover(Fleet.SEARCH);

        assertThat(check.isYes()).isFalse();
        assertThat(check.problems()).containsExactly("a file");
    }
}
