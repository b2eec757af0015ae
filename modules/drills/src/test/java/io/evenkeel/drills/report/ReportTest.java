package io.evenkeel.drills.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.admin.PastEvent;
import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.testing.OddNames;
import io.evenkeel.core.text.Product;
import io.evenkeel.drills.load.DrillClient;
import io.evenkeel.drills.load.Ledger;
import io.evenkeel.drills.load.Round;
import io.evenkeel.drills.load.WriteKind;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReportTest {

    private static final Instant FAULT = Instant.parse("2026-11-22T10:00:00Z");
    private static final DrillClient.Plan PLAN = new DrillClient.Plan("plain", URI.create("http://search.test"), false,
            WriteKind.REPLICATED, "evenkeel-drill", true);

    /**
     * One round a second from 2 s before the fault. A point is served, an x has failed, and an f is an outdated
     * fallback.
     */
    private static ClientFigures figures(String history, int recoveredAfter) {
        var rounds = IntStream.range(0, history.length()).mapToObj(i -> {
            char kind = history.charAt(i);
            var start = FAULT.plusSeconds(i - 2L);
            var answer = new Round.SearchOutcome(start.plusMillis(100), kind == 'f', kind == 'f');
            return new Round(start, answer.at(), kind == 'x' ? Optional.empty() : Optional.of(answer), true);
        }).toList();
        return ClientFigures.of(PLAN, rounds, new Ledger.Counts(50, 0, 10, 0, 0), 1, FAULT,
                FAULT.plusSeconds(recoveredAfter));
    }

    private static PastEvent cluster(String name, ClusterState to, int after) {
        var at = FAULT.plusSeconds(after);
        return new PastEvent(at, new ClusterTransition(new ClusterId(name), ClusterState.UNKNOWN, to, at, 2, 1, FAULT,
                "<script>alert(1)</script>", Voters.NONE, List.of(), List.of(), "r1"));
    }

    @ParameterizedTest
    @CsvSource({"........, 0", "x......., 0", "..xxx..., 3100", "..x..x.., 2200", "..xxxxxx, 5100"})
    void theOutageAddsUpEachTimeFromAFailureToTheNextAnswer(String history, long millis) {
        assertThat(figures(history, 60).outage()).hasMillis(millis);
    }

    @Test
    void theWayBackIsCountedSeparately() {
        var figures = figures("..xx....x..", 5);

        assertThat(figures.outage()).hasMillis(2_100);
        assertThat(figures.outageOnWayBack()).hasMillis(1_100);
        assertThat(figures.reads()).isEqualTo(new ClientFigures.Reads(11, 3, 0, 0, Duration.ofSeconds(3)));
        assertThat(figures.rpo()).hasSeconds(2);
    }

    @Test
    void aFallbackThatLagsIsCountedAndIsNoFailure() {
        var figures = figures("..fff..", 60);

        assertThat(figures.outage()).isZero();
        assertThat(figures.reads()).isEqualTo(new ClientFigures.Reads(7, 0, 3, 3, Duration.ofSeconds(1)));
    }

    @Test
    void searchesThatFailUntilTheEndAreAPause() {
        assertThat(figures("..xxxx", 60).reads().longestPause()).hasMillis(3_900);
    }

    @Test
    void theFirstDetectionAndTheLastRecoveryOfItsOwnClustersCount() {
        var events = List.of(cluster("other", ClusterState.FAILED, 1), cluster("primary", ClusterState.FAILED, 2),
                cluster("primary", ClusterState.HEALTHY, 10), cluster("primary", ClusterState.FAILED, 20),
                cluster("primary", ClusterState.HEALTHY, 30));
        var detected = new RecoveryTimeline.Milestone(RecoveryTimeline.Stage.DETECTED, Duration.ofSeconds(2));

        assertThat(RecoveryTimeline.of(events, Set.of("primary"), FAULT, null).stages()).containsExactly(detected,
                new RecoveryTimeline.Milestone(RecoveryTimeline.Stage.HEALTHY, Duration.ofSeconds(30)));
        assertThat(RecoveryTimeline.of(events.subList(0, 4), Set.of("primary"), FAULT, null).stages())
                .containsExactly(detected);
    }

    @Test
    void nothingIsFullyHealthyWhileTheFailedClusterIsDown() {
        var events = List.of(cluster("primary", ClusterState.FAILED, 2), cluster("standby", ClusterState.HEALTHY, 87));

        assertThat(RecoveryTimeline.of(events, Set.of("primary", "standby"), FAULT, null).stages())
                .extracting(RecoveryTimeline.Milestone::stage)
                .containsExactly(RecoveryTimeline.Stage.DETECTED);
    }

    @Test
    void theTimelineSaysWhatTheStandbyLackedWhenTheFailoverWasDecided() {
        String missing = "standby lacks at least 40 writes, in orders";
        var gates = List.of(GateAnswer.yes(GateName.HOLD, "no hold"), GateAnswer.yes(GateName.CATCH_UP, missing));
        var events = Stream.of(Verdict.WAIT, Verdict.ACT)
                .map(verdict -> new PastEvent(FAULT,
                        new ActionVerdict("incident", "shop", Action.FAIL_OVER, verdict, "a reason", gates, FAULT, 1,
                                "r1")))
                .toList();

        assertThat(RecoveryTimeline.of(events, Set.of("shop"), FAULT, null).timeline())
                .extracting(RecoveryTimeline.Entry::text)
                .containsExactly("shop: WAIT, a reason", "shop: ACT, a reason", missing);
    }

    @Test
    void thePageEscapesAllTextAndRefersToNoOtherFile() {
        var course = RecoveryTimeline.of(List.of(cluster("primary", ClusterState.FAILED, 2)), Set.of("primary"), FAULT,
                null);
        var report = new Report("3f9a", "<script>", "<script>", FAULT, Duration.ofMinutes(1), DrillRun.Status.FAILED,
                List.of("<script>"), List.of(new Report.Objective("<script>", Duration.ZERO, Duration.ofSeconds(3))),
                List.of(figures("..xxx...", 60)), course, List.of("<script>"));

        assertThat(new ReportPage(report).html())
                .contains(Product.VERSION, "FAILED", "missed", "&lt;script&gt;alert(1)", "<svg")
                .doesNotContain("<script", "href=", "src=", "url(");
    }

    @Test
    void anOddNameAddsNoMarkupToThePage() {
        assertThat(OddNames.all()).allSatisfy(name -> assertThat(markupWith(name)).isEqualTo(markupWith("shop")));
    }

    private static String markupWith(String name) {
        var course =
                new RecoveryTimeline(List.of(), 0, 0, List.of(new RecoveryTimeline.Entry(Duration.ZERO, "Node", name)));
        var report = new Report(name, name, name, FAULT, Duration.ofMinutes(1), DrillRun.Status.FAILED, List.of(name),
                List.of(new Report.Objective(name, Duration.ZERO, Duration.ZERO)), List.of(), course, List.of(name));
        return new ReportPage(report).html().replaceAll("[^<>\"]", "");
    }

    @Test
    void failuresOfTheWarmUpAreNotReported() {
        var figures = figures("x.......", 60);

        assertThat(figures.reads().failed()).isZero();
        assertThat(figures.seconds()).allMatch(second -> second.served() == second.rounds());
    }

    @Test
    void aWriteThatTheFaultInterruptsFailsAtTheFaultAndIsNoFailedSearch() {
        var start = FAULT.minusMillis(100);
        var round = new Round(start, FAULT.plusSeconds(1), Optional.of(new Round.SearchOutcome(start, false, false)),
                false);

        assertThat(ClientFigures.of(PLAN, List.of(round), new Ledger.Counts(0, 1, 0, 0, 0), 0, FAULT, null).seconds())
                .containsExactly(new ClientFigures.Second(0, 1, 1, 0, 0));
    }
}
