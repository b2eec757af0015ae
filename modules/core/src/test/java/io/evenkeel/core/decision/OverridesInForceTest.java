package io.evenkeel.core.decision;

import static io.evenkeel.core.decision.DecisionWorld.PRIMARY;
import static io.evenkeel.core.decision.DecisionWorld.T0;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.core.action.ActionOutcome.Status;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.decision.gate.Gates;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.operator.Expiry;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.operator.OperatorOverride.Kind;
import io.evenkeel.core.remedy.CommandLine;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The safe override always wins (docs/operate/control.md). */
class OverridesInForceTest {

    private static DecisionWorld world(boolean armed) {
        return new DecisionWorld(armed);
    }

    private static OperatorOverride override(String by, Kind kind, String subject, Instant now, Duration lasting) {
        return kind.with(new OperatorOverride.Terms(by, kind.subject(subject), Author.verified(by), "work", now,
                lasting.isZero() ? Expiry.never() : new Expiry.At(now.plus(lasting))));
    }

    private static DecisionWorld give(DecisionWorld world, String by, Kind kind, String subject) {
        return world.apply(new DecisionInput.OverrideSet(override(by, kind, subject, world.now, Duration.ZERO)));
    }

    @Test
    void aShortHoldOfEverythingEndsNoEndlessOne() {
        var world = give(world(true), "ann", Kind.HOLD, "*");
        world.apply(new DecisionInput.OverrideSet(override("bob", Kind.HOLD, "*", world.now, Duration.ofSeconds(25))));
        assertThat(world.node("d1", NodeState.DOWN).later(60).later(100_000).requests).isEmpty();
    }

    @Test
    void theReleaseOfAHoldOfEverythingMustNameAPerson() {
        assertThatThrownBy(() -> Author.typed(" ")).hasMessageContaining("the name is empty");
    }

    @Test
    void aShortOverrideOfSomebodyElseEndsNoLongOne() {
        var world = world(true);
        world.apply(
                new DecisionInput.OverrideSet(override("ann", Kind.HOLD, "primary", world.now, Duration.ofHours(2))));
        world.apply(new DecisionInput.OverrideSet(
                override("bob", Kind.HOLD, "primary", world.now, Duration.ofSeconds(25))));
        world.node("d1", NodeState.DOWN).later(7_199);
        assertThat(world.requests).isEmpty();
        assertThat(world.last().reason()).contains("ann");
        assertThat(world.later(61).requests).as("a minute after ann's override").hasSize(1);
    }

    @Test
    void releasingYourOwnHoldEndsNoOther() {
        var world = give(give(world(true), "ann", Kind.HOLD, "primary"), "bob", Kind.HOLD, "primary");
        world.node("d1", NodeState.DOWN).apply(new DecisionInput.OverrideReleased("hold/primary#bob")).later(600);
        assertThat(world.requests).isEmpty();
        world.apply(new DecisionInput.OverrideReleased("hold/primary#ann")).later(60);
        assertThat(world.requests).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"primary, search", "primary, search/failover", "*, search", "search, primary", "search/failover, *",
            "search, standby"})
    void disarmingWinsOverEveryOtherArm(String armed, String disarmed) {
        var world = give(give(world(false), "ann", Kind.ARM, armed).later(1), "bob", Kind.DISARM, disarmed);
        give(world.later(1), "eve", Kind.ARM, disarmed.equals("*") ? "primary" : "*");
        world.cluster(PRIMARY, ClusterState.FAILED).later(600);
        assertThat(world.requests).isEmpty();
        assertThat(world.last().verdict()).isEqualTo(Verdict.DRY_RUN);
        assertThat(world.last().reason()).contains("bob has disarmed");
    }

    @Test
    void disarmingEverythingWinsOverAPolicyThatArms() {
        var world = give(world(true), "ann", Kind.DISARM, "*").node("d1", NodeState.DOWN).later(3_600);
        assertThat(world.requests).isEmpty();
        assertThat(give(world, "bob", Kind.ARM, "primary").later(1).requests).as("another subject").isEmpty();
        assertThat(give(world, "bob", Kind.ARM, "*").later(1).requests).as("the same subject").hasSize(1);
    }

    @Test
    void aSubjectThatIsArmedAgainForAWhileIsDisarmedAfterwards() {
        var world = give(world(true), "ann", Kind.DISARM, "primary").later(1);
        world.apply(new DecisionInput.OverrideSet(
                override("ann", Kind.ARM, "primary/replace", world.now, Duration.ofMinutes(5))));
        world.node("d1", NodeState.DOWN).later(60);
        assertThat(world.requests).hasSize(1);
        world.outcome(world.requests.getFirst(), Status.FAILED).later(600);
        assertThat(world.requests).hasSize(1);
    }

    /** The alert of the node quotes the last verdict, with its command. */
    @Test
    void aDisarmingDuringADryRunIsPublishedAndSoIsItsEnd() {
        var world = world(false).node("d1", NodeState.DOWN).later(60);

        give(world, "ann", Kind.DISARM, "primary").later(1);
        assertThat(world.last().reason()).contains("ann has disarmed");
        assertThat(CommandLine.of(world.last().gates().getLast().remedies()))
                .containsSubsequence("evenkeel arm primary --id ann", "evenkeel arm primary replace");

        world.apply(new DecisionInput.OverrideReleased("disarm/primary#ann")).later(1);
        assertThat(world.last().reason()).endsWith("is in dry run");
    }

    @Test
    void disarmingOneActionLeavesTheOther() {
        var world = give(world(true), "ann", Kind.DISARM, "primary/failover").node("d1", NodeState.DOWN).later(60);
        assertThat(world.requests).hasSize(1);
        assertThat(world.cluster(PRIMARY, ClusterState.FAILED).later(60).requests).hasSize(1);
    }

    @Test
    void disarmingStopsARequestThatWasMadeAlready() {
        var world = world(true).node("d1", NodeState.DOWN).later(60);
        var disarmed = override("ann", Kind.DISARM, "primary", world.now, Duration.ZERO);
        assertThat(Gates.beforeTheCall(world.requests.getFirst(), List.of(disarmed), world.now))
                .filteredOn(answer -> !answer.isYes())
                .extracting(answer -> answer.gate().label())
                .containsExactly("armed");
    }

    @Test
    void eachBlockNamesTheCommandThatEndsIt() {
        var world = give(give(world(true), "ann", Kind.HOLD, "search"), "bob", Kind.HOLD, "*");
        world.cluster(PRIMARY, ClusterState.FAILED);
        assertThat(world.last().gates()).filteredOn(gate -> gate.gate() == GateName.HOLD)
                .singleElement()
                .satisfies(gate -> assertThat(CommandLine.of(gate.remedies())).contains(
                        "evenkeel release search --id ann", "evenkeel release '*' --by NAME --reason TEXT --id bob"));
    }

    @Test
    void anOverrideThatCannotBeReadStandsUntilItIsReleased() {
        var hold = override("3f9a", Kind.HOLD, "primary/d1", T0, Duration.ofHours(1));
        assertThat(OperatorOverride.unreadable(hold.key(), T0)).hasValueSatisfying(unreadable -> {
            assertThat(unreadable.key()).isEqualTo(hold.key());
            assertThat(unreadable.covers("primary/d1")).isTrue();
            assertThat(unreadable.activeAt(T0.plus(Duration.ofDays(90)))).isTrue();
        });
        assertThat(OperatorOverride.unreadable("newer/primary#1", T0)).isEmpty();
        assertThat(OperatorOverride.unreadable("arm/primary#1", T0)).as("it must allow nothing").isEmpty();
    }

    @Test
    void theScopeSaysWhatAnOverrideDoesNotStop() {
        var services = world(true).policy.services();
        var clusters = List.of(PRIMARY, DecisionWorld.STANDBY);
        assertThat(OverrideScope.of(override("ann", Kind.HOLD, "search", T0, Duration.ZERO), clusters, services))
                .isEqualTo(new OverrideScope(List.of("search does not fail over"),
                        List.of("nodes of primary may still be replaced", "nodes of standby may still be replaced",
                                "searches of search may still fall back")));
        assertThat(OverrideScope.of(override("ann", Kind.HOLD, "primary/d1", T0, Duration.ZERO), clusters, services))
                .isEqualTo(new OverrideScope(List.of("primary/d1 is not replaced"),
                        List.of("other nodes of primary may still be replaced", "search may still fail over")));
        assertThat(OverrideScope.of(override("ann", Kind.DISARM, "primary/replace", T0, Duration.ZERO), clusters,
                services))
                .isEqualTo(new OverrideScope(List.of("no node of primary is replaced"),
                        List.of("nodes of standby may still be replaced", "search may still fail over")));
        assertThat(OverrideScope.of(override("ann", Kind.HOLD, "*", T0, Duration.ZERO), clusters, services))
                .isEqualTo(new OverrideScope(List.of("no node is replaced", "no service fails over"),
                        List.of("searches may still fall back")));
        assertThat(OverrideScope.of(override("ann", Kind.SILENCE, "primary", T0, Duration.ZERO), clusters, services)
                .possible()).contains("nodes of primary may still be replaced", "search may still fail over");
        assertThat(
                OverrideScope.of(override("ann", Kind.SILENCE, "name=NodeDown", T0, Duration.ZERO), clusters, services)
                        .possible())
                .containsExactly("nodes may still be replaced", "services may still fail over");
    }
}
