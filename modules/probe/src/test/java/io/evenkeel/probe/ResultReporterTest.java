package io.evenkeel.probe;

import static io.evenkeel.probe.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.NodeTarget.Phase;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeResult.NodeProbed;
import io.evenkeel.core.probe.ProbeResult.NodeReported;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.core.probe.ProbeResult.Purpose;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.probe.discovery.DiscoverySettings;
import io.evenkeel.probe.http.Credentials;
import io.evenkeel.probe.reliability.IsolationDetector;
import io.evenkeel.probe.reliability.PauseDetector;
import io.evenkeel.probe.schedule.ResultOutbox;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ResultReporterTest {

    private static final Vantage VANTAGE = new Vantage("a", "zone-a");
    private static final Outcome HEALTHY = new Outcome.Success();
    private static final Outcome SILENT = new Outcome.Failure(FailureReason.READ_TIMEOUT, "no answer");

    private final AtomicLong now = new AtomicLong();
    private final List<ProbeResult> results = new CopyOnWriteArrayList<>();
    private final ResultOutbox outbox = new ResultOutbox(result -> {
        results.add(result);
        return CompletableFuture.completedFuture(null);
    }, 1000, now::get);
    private final PauseDetector pauses = new PauseDetector(now.get());
    private final ResultReporter reporter =
            new ResultReporter(VANTAGE, "test/1", outbox, new IsolationDetector(now.get()), pauses, now::get);

    @BeforeEach
    void start() {
        outbox.start();
    }

    @AfterEach
    void close() {
        outbox.close();
    }

    @Test
    void aResultHasTheLatenessOfItsProbe() {
        reporter.probeNode(target("a", "n1"), cluster("a"), Purpose.SCHEDULED, Duration.ofMillis(1200), () -> HEALTHY);
        reporter.probeCluster(cluster("a"), ProbeResult.Purpose.SCHEDULED, Duration.ofMillis(700),
                () -> new ClusterView(1, 1, Proof.SERVED, ClusterView.HealthStatus.GREEN, ClusterView.Master.SEEN, ""));

        await().untilAsserted(() -> assertThat(results).extracting(result -> result.timing().lateness())
                .containsExactly(Duration.ofMillis(1200), Duration.ofMillis(700)));
    }

    @Test
    void aResponseThatSuddenlyTakesLongIsSlow() {
        for (int i = 0; i < 20; i++) {
            probe("a", "n1", () -> after(Duration.ofMillis(3), HEALTHY));
        }
        probe("a", "n1", () -> after(Duration.ofMillis(600), HEALTHY));
        probe("a", "n1", () -> after(Duration.ofMillis(3), HEALTHY));

        await().untilAsserted(() -> assertThat(results).hasSize(22));
        assertThat(reasons().subList(0, 20)).containsOnly("healthy");
        assertThat(reasons().get(20)).isEqualTo("SLOW: took 600 ms, usually 3 ms");
        assertThat(reasons().get(21)).isEqualTo("healthy");
    }

    @Test
    void aPauseOfTheAgentDoesNotMakeATargetSlow() {
        for (int i = 0; i < 20; i++) {
            probe("a", "n1", () -> HEALTHY);
        }

        probe("a", "n1", () -> stopped(Duration.ofMillis(700), HEALTHY));

        await().untilAsserted(() -> assertThat(reasons()).hasSize(21).containsOnly("healthy"));
    }

    @Test
    void aPauseDiscardsOnlyTheResultsThatItHasTouched() {
        probe("a", "n1", () -> stopped(Duration.ofMillis(400), SILENT));
        probe("a", "n2", () -> stopped(Duration.ofMillis(3500), HEALTHY));
        reporter.probeNode(target("a", "n3"), cluster("a"), Purpose.SCHEDULED, Duration.ofMillis(3500), () -> SILENT);
        probe("a", "n1", () -> stopped(Duration.ofMillis(400), HEALTHY));
        probe("a", "n1", () -> SILENT);

        await().untilAsserted(() -> assertThat(reasons()).containsExactly("healthy", "READ_TIMEOUT: no answer"));
        assertThat(results).allMatch(result -> result.source().unreliableReason() == null);
    }

    @Test
    void anAgentThatPausesAgainAndAgainIsUnreliable() {
        for (int i = 0; i < 3; i++) {
            probe("a", "n1", () -> stopped(Duration.ofMillis(2100), SILENT));
        }

        await().untilAsserted(() -> assertThat(results).extracting(result -> result.source().unreliableReason())
                .containsExactly("was stopped for 2.1 s"));
    }

    @Test
    void anAgentThatIsCutOffDistrustsItselfBeforeItsNextProbesOfNodes() {
        List.of("a", "b").forEach(cluster -> probe(cluster, "n1", () -> HEALTHY));
        for (String cluster : List.of("a", "b")) {
            reporter.probeCluster(cluster(cluster), Purpose.SCHEDULED, Duration.ZERO, () -> new ClusterView(1, 0,
                    Proof.SILENT, ClusterView.HealthStatus.UNKNOWN, ClusterView.Master.UNKNOWN, ""));
        }

        await().untilAsserted(() -> assertThat(results).hasSize(4));
        assertThat(results.getLast().source().unreliableReason()).isEqualTo("2 of 2 targets of other clusters fail");
    }

    @Test
    void resultsAreUnreliableWhileAllTargetsFail() {
        probe("b", "n1", () -> SILENT);
        probe("b", "n2", () -> SILENT);
        probe("a", "n1", () -> SILENT);
        probe("b", "n2", () -> HEALTHY);
        probe("a", "n1", () -> SILENT);

        await().untilAsserted(() -> assertThat(results).extracting(result -> result.source().unreliableReason())
                .containsExactly(null, null, "2 of 2 targets of other clusters fail", null, null));
    }

    @Test
    void anUnhealthyResponseMakesTheAgentReliableAgain() {
        probe("b", "n1", () -> new Outcome.Failure(FailureReason.OVERLOADED, "HTTP 429"));
        probe("b", "n2", () -> SILENT);
        probe("a", "n1", () -> SILENT);

        await().untilAsserted(() -> assertThat(results).hasSize(3)
                .allSatisfy(result -> assertThat(result.source().unreliableReason()).isNull()));
    }

    @Test
    void localNodeReportsHaveTheirOwnNumbers() {
        probe("a", "n1", () -> HEALTHY);
        reporter.reportLocalNode(target("a", "n1"), HEALTHY, Duration.ofSeconds(1),
                new ResultReporter.Span(now.get(), now.get(), Duration.ZERO));
        probe("a", "n1", () -> HEALTHY);

        await().untilAsserted(
                () -> assertThat(results).extracting(result -> result.source().counter()).containsExactly(1L, 1L, 2L));
        assertThat(results.get(1)).isInstanceOf(NodeReported.class);
        assertThat(reporter.probes()).isEqualTo(2);
    }

    private void probe(String cluster, String node, Supplier<Outcome> probe) {
        pauses.beat(now.get());
        reporter.probeNode(target(cluster, node), cluster(cluster), Purpose.SCHEDULED, Duration.ZERO, probe);
    }

    /** The agent was stopped meanwhile. */
    private Outcome stopped(Duration time, Outcome then) {
        now.addAndGet(time.toNanos());
        return then;
    }

    /** The agent was running meanwhile. */
    private Outcome after(Duration time, Outcome then) {
        long end = now.get() + time.toNanos();
        while (now.get() < end) {
            now.set(Math.min(end, now.get() + PauseDetector.BEAT.toNanos()));
            pauses.beat(now.get());
        }
        return then;
    }

    private List<String> reasons() {
        return results.stream().map(NodeProbed.class::cast).map(result -> switch (result.outcome()) {
            case Outcome.Success _ -> "healthy";
            case Outcome.Failure(var reason, var detail) -> reason + ": " + detail;
        }).toList();
    }

    private static NodeTarget target(String cluster, String node) {
        return new NodeTarget(new NodeId(new ClusterId(cluster), node), "i-1", "http://127.0.0.1:1", "", List.of(),
                null, List.of(VANTAGE), Phase.EXPECTED);
    }

    private static ClusterSettings cluster(String id) {
        return new ClusterSettings(new ClusterId(id), "search",
                DiscoverySettings.of(List.of("http://127.0.0.1:1"), List.of(), List.of()), "canary",
                new ProbePace(Duration.ofSeconds(1), Duration.ofMillis(300)), List.of(VANTAGE), Credentials.NONE);
    }
}
