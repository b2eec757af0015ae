package io.evenkeel.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.admin.testing.InMemoryLog;
import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.operator.Instruction;
import io.evenkeel.core.operator.OperatorCommand;
import io.evenkeel.core.operator.OperatorOverride.Kind;
import io.evenkeel.core.operator.OverrideRelease;
import io.evenkeel.core.testing.SampleAlerts;
import io.evenkeel.events.PolicyRecord;
import io.evenkeel.events.Topics;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class OperatorActionsTest {
    private static final Topics TOPICS = new Topics();
    private static final Attribution ANN = new Attribution(Author.verified("ann"), "upgrade");
    private static final Duration HOUR = Duration.ofHours(1);

    private Instant now = SampleAlerts.T0;
    private final InMemoryLog log = new InMemoryLog(() -> now);
    private final FleetView fleet = log.view("primary");
    private final OperatorActions operator =
            new OperatorActions(fleet, new History(TOPICS, log, () -> now), log, () -> now);

    private void decide(String incident, String service) {
        log.publish(TOPICS.decisions(), new ActionVerdict(incident, service, Action.FAIL_OVER, Verdict.WAIT, "approval",
                List.of(), now, 7, "r1"));
    }

    @Test
    void holdsWorkWhileNothingCanBeRead() throws Exception {
        log.setReadable(false);
        var hold = operator.hold(Subject.parse("primary"), HOUR, false, ANN);
        var everything = operator.hold(Subject.everything(), null, false, ANN);

        log.setReadable(true);
        assertThat(fleet.overrides().all()).containsExactly(everything, hold);
    }

    @Test
    void anOverrideNeedsANameAndAReason() {
        assertThatThrownBy(
                () -> operator.hold(Subject.everything(), null, false, new Attribution(Author.verified("ann"), " ")))
                .hasMessageContaining("the reason is empty");
        assertThatThrownBy(
                () -> operator.hold(Subject.everything(), null, false, new Attribution(Author.typed(""), "upgrade")))
                .hasMessageContaining("the name is empty");
    }

    @Test
    void aHoldThatSilencesAlertsMustExpire() {
        assertThatThrownBy(() -> operator.hold(Subject.everything(), null, true, ANN))
                .hasMessageContainingAll("nothing is held", "--for");
    }

    @Test
    void aMisspeltSubjectIsNotHeld() {
        assertThatThrownBy(() -> operator.hold(Subject.parse("primry"), HOUR, false, ANN))
                .hasMessageContainingAll("primry", "primary");
        assertThat(fleet.overrides().all()).isEmpty();
    }

    @Test
    void aShortHoldOfEverythingLeavesAnEndlessOne() throws Exception {
        var endless = operator.hold(Subject.everything(), null, false, ANN);
        var brief = operator.hold(Subject.everything(), HOUR, false, ANN);
        assertThat(fleet.overrides().all()).containsExactlyInAnyOrder(endless, brief);
    }

    @Test
    void aHoldOfEverythingEndsOnlyWithANameAndAReason() throws Exception {
        var hold = operator.hold(Subject.everything(), null, false, ANN);
        assertThatThrownBy(() -> operator.release(Kind.HOLD, Subject.everything(), ANN.by(), "", null))
                .hasMessageContaining("evenkeel release '*' --by NAME --reason TEXT --id " + hold.id());
        assertThatThrownBy(
                () -> operator.release(Kind.HOLD, Subject.everything(), Author.verified("bob"), "fixed", null))
                .hasMessageContaining("Others have");

        operator.release(Kind.HOLD, Subject.everything(), Author.verified("bob"), "fixed", hold.id());

        assertThat(fleet.overrides().all()).isEmpty();
    }

    @Test
    void theHistoryNamesTheAuthorsOfPoliciesAndOfChangesToOtherTopics() throws Exception {
        log.publish(TOPICS.policies(), new PolicyRecord("r2", 1, 2, "{", Author.typed("bob")));
        operator.note("requested to retire old", Author.typed("ann"));

        assertThat(fleet.recentChanges()).extracting(Change::text)
                .containsExactly("ann (not verified) requested to retire old",
                        "bob (not verified) published the policy r2");
    }

    @Test
    void aReasonCannotAddALineToWhatOthersRead() throws Exception {
        var hold = operator.hold(Subject.everything(), null, false,
                new Attribution(Author.typed("eve"), "r\nann holds it"));

        assertThat(hold.reason()).isEqualTo("r ann holds it");
    }

    @Test
    void aReleaseLeavesTheOverridesOfOthers() throws Exception {
        operator.hold(Subject.parse("primary"), HOUR, false, ANN);
        var bobs = operator.hold(Subject.parse("primary"), HOUR, false,
                new Attribution(Author.verified("bob"), "new disks"));

        assertThat(operator.release(Kind.HOLD, Subject.parse("primary"), ANN.by(), "", null).remaining())
                .containsExactly(bobs);
        assertThat(fleet.overrides().all()).containsExactly(bobs);
    }

    @Test
    void anOverrideThatCannotBeDecodedIsListedAndCanBeReleased() throws Exception {
        log.append(TOPICS.overrides(), "hold/primary#1", new byte[0], _ -> "of a newer version");
        assertThat(fleet.overrides().of(Kind.HOLD)).hasSize(1);

        operator.release(Kind.HOLD, Subject.parse("primary"), ANN.by(), "", "1");

        assertThat(fleet.overrides().all()).isEmpty();
    }

    @Test
    void anApprovalNamesItsServiceIfThereAreSeveral() throws Exception {
        decide(SampleAlerts.INCIDENT, "search");
        decide(SampleAlerts.INCIDENT, "catalogue");

        assertThatThrownBy(() -> operator.approve(SampleAlerts.INCIDENT, null, HOUR, ANN))
                .hasMessageContainingAll("say which action", "search", "catalogue");
        operator.approve(SampleAlerts.INCIDENT, "search", HOUR, ANN);

        assertThat(log.operatorCommands()).singleElement()
                .returns(new Instruction.Approve(SampleAlerts.INCIDENT, "search", 7L), OperatorCommand::instruction);
    }

    @Test
    void withoutTheRegistryOnlyKnownIncidentsAreAccepted() throws Exception {
        decide(SampleAlerts.INCIDENT, "search");
        log.publish(TOPICS.alerts(), SampleAlerts.failed());
        log.stopRegistry();

        operator.approve(SampleAlerts.INCIDENT, "search", HOUR, ANN);
        operator.acknowledge(SampleAlerts.INCIDENT, ANN);
        assertThatThrownBy(() -> operator.acknowledge("typo@1", ANN)).isInstanceOf(CommandRejectedException.class);

        assertThat(log.operatorCommands()).hasSize(2);
    }

    @Test
    void anApprovalReadsNoDecisionsOfEarlierDays() throws Exception {
        now = SampleAlerts.T0.minus(Duration.ofDays(1));
        decide("primary@1", "search");
        now = SampleAlerts.T0;
        decide(SampleAlerts.INCIDENT, "search");

        operator.approve(SampleAlerts.INCIDENT, null, HOUR, ANN);

        assertThat(log.recordsRead()).isOne();
    }

    @Test
    void theSilencesOfOneAuthorCannotSlowTheAlertsDown() throws Exception {
        String large = "name=~(.*.*.*.*.*.*.*.*){99}";
        operator.putSilence(Subject.parse(large + 1), HOUR, ANN);
        operator.putSilence(Subject.parse(large + 2), HOUR, ANN);

        assertThatThrownBy(() -> operator.putSilence(Subject.parse(large + 3), HOUR, ANN))
                .hasMessageContaining("too many silences");
        assertThatThrownBy(() -> operator.silence(Subject.parse(large + 2), HOUR, ANN))
                .hasMessageContaining("too many silences");
        operator.putSilence(Subject.parse(large + 2), HOUR, ANN);
        operator.putSilence(Subject.parse(large + 3), HOUR, new Attribution(Author.verified("bob"), "upgrade"));
        assertThat(fleet.overrides().all()).hasSize(3);
    }

    @Test
    void aLongReasonIsCutBecauseDecisionsQuoteIt() throws Exception {
        String reason = "x".repeat(100_000);

        assertThat(List.of(operator.hold(Subject.everything(), null, false, new Attribution(ANN.by(), reason)).reason(),
                OperatorCommand.acknowledgement("1", "primary@1", ANN.by(), reason, now).reason(),
                new OverrideRelease("hold/*#1", ANN.by(), reason).reason())).extracting(String::length)
                .containsOnly(1_000);
    }
}
