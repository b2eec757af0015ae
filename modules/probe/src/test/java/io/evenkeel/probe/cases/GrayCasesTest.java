package io.evenkeel.probe.cases;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.decision.policy.FailoverPolicy;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.probe.testing.FakeElasticsearch;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A primary that does not die cleanly: it fails a part of its searches, is overloaded, or returns as another one. */
@Tag("slow")
class GrayCasesTest {

    private static final String ERROR = FakeCluster.error(500, "search_phase_execution_exception", "all shards failed");
    private static final String REJECTED = FakeCluster.error(429, "es_rejected_execution_exception", "queue is full");
    private static final String TIMED_OUT = "{\"timed_out\":true,\"_shards\":{\"failed\":0}}";

    private final CaseWorld world = new CaseWorld().pass(Duration.ofMinutes(2));
    private final FakeCluster primary = world.primary;

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void aShareOfFailedSearchesPagesWithItsNumberAndMovesNothing() {
        primary.each(node -> node.canary(30, 500, ERROR));
        world.watch(primary, 110);

        assertThat(world.pages()).isNotEmpty();
        assertThat(world.pages().getFirst().title())
                .matches("search: \\d\\d % of searches fail. Traffic stays on primary");
        assertThat(world.watch(primary, 100).requests).isEmpty();
    }

    @Test
    void aClusterThatServesOneSearchInFiveHasNotFailed() {
        primary.each(node -> node.canary(80, 500, ERROR));
        world.watch(primary, 120);

        assertThat(world.pages()).extracting(page -> page.label(Labels.NAME)).containsOnly("SearchesFailing");
        assertThat(world.requests).isEmpty();
    }

    @Test
    void aNodeThatAnswersItsProbeButFailsItsSearchesIsNamed() {
        primary.nodes.get(1).canary(500, ERROR);
        world.watch(primary, 90);

        assertThat(world.alert(primary).title()).startsWith("search: 33 % of searches fail");
        assertThat(world.alert(primary).lines().toString()).contains("n2").doesNotContain("n1", "n3");
    }

    @Test
    void aLoadBalancerThatFailsHalfOfTheSearchesPages() {
        try (var balancer = new FakeElasticsearch()) {
            world.endpoint(primary, balancer.url()).watch(primary, 8);
            balancer.canary(50, 504, "Gateway Timeout");
            world.watch(primary, 90);

            assertThat(world.alert(primary).severity()).isEqualTo(Severity.PAGE);
            assertThat(world.alert(primary).title()).contains("50 % of searches fail");
        }
    }

    @Test
    void searchesThatTimeOutWhileOthersCompleteAreOverload() {
        primary.each(node -> node.canary(200, TIMED_OUT).busy(100, 0));
        world.watch(primary, 120);

        assertThat(world.pages()).extracting(page -> page.label(Labels.NAME)).containsOnly("ClusterOverloaded");
        assertThat(world.requests).isEmpty();
    }

    @Test
    void aStalledDiskFailsOverAlthoughItsFullQueuesRejectSearches() {
        primary.each(node -> node.canary(429, REJECTED).busy(0, 100));

        assertThat(world.watch(primary, 80).state(primary)).isEqualTo(ClusterState.OVERLOADED);
        assertThat(world.watch(primary, 40).state(primary)).isEqualTo(ClusterState.FAILED);
        assertThat(world.requests).hasSize(1);
    }

    @Test
    void aStalledDiskWithoutLoadHasFailedAtOnce() {
        primary.each(node -> node.canary(200, TIMED_OUT).busy(0, 0));

        assertThat(world.watch(primary, 12).state(primary)).isEqualTo(ClusterState.FAILED);
        assertThat(world.watch(primary, 85).requests).hasSize(1);
    }

    @Test
    void withFailOverOnOverloadTheFirstPageSaysThatTrafficMoves() {
        world.failOverBy(new FailoverPolicy(Duration.ofSeconds(90), false, true, null));
        primary.each(node -> node.canary(429, REJECTED));

        assertThat(world.watch(primary, 20).pages().getFirst().title())
                .startsWith("search: primary is overloaded. Traffic moves to standby at");
    }

    @Test
    void anOverloadedClusterWithoutTrafficPagesNobody() {
        world.standby.each(node -> node.canary(429, REJECTED));

        assertThat(world.watch(world.standby, 20).alert(world.standby).severity()).isEqualTo(Severity.WARN);
    }

    @Test
    void aClusterThatFlapsPagesWithItsShareAndCanFailOverAtIt() {
        world.failOverBy(new FailoverPolicy(Duration.ofSeconds(90), false, false, 40));
        flap(4);

        assertThat(world.pages()).anyMatch(page -> page.title().contains("% of searches fail"));
        assertThat(world.requests).hasSize(1);
    }

    @Test
    void thePageOfAClusterThatFlapsDoesNotPromiseTheMoveThatWasCalledOff() {
        flap(2);

        assertThat(world.pages()).extracting(Alert::title)
                .filteredOn(title -> title.contains("%"))
                .isNotEmpty()
                .allMatch(title -> title.endsWith("Traffic stays on primary"));
    }

    private void flap(int times) {
        for (int flap = 0; flap < times; flap++) {
            primary.each(node -> node.canary(500, ERROR));
            world.watch(primary, 40);
            primary.each(node -> node.canary(0, 500, ERROR));
            world.watch(primary, 12);
        }
    }

    @Test
    void aRestartAfterOverloadGetsTheWholeDelay() {
        primary.each(node -> node.canary(429, REJECTED));
        world.pass(Duration.ofMinutes(3));
        primary.kill();

        assertThat(world.watch(primary, 85).requests).isEmpty();
        assertThat(world.watch(primary, 15).requests).hasSize(1);
    }

    @Test
    void aFailedClusterThatReturnsWithANewUuidStaysFailedUntilItIsAccepted() {
        primary.each(node -> node.canary(503, ""));
        world.watch(primary, 30);
        primary.each(node -> node.canary(0, 503, "").state(200, FakeCluster.state("new")));
        world.watch(primary, 70);

        assertThat(world.state(primary)).isEqualTo(ClusterState.FAILED);
        assertThat(world.requests).hasSize(1);
        assertThat(world.alert(primary).lines().toString()).contains("evenkeel target accept primary");
        world.accept(primary, "new");
        assertThat(world.watch(primary, 8).state(primary)).isEqualTo(ClusterState.DEGRADED);
    }

    /** A secured cluster that has lost its data has lost its API keys too, and then it does not show its UUID. */
    @Test
    void aFailedClusterThatReturnsAndRejectsTheCredentialsStillPages() {
        primary.each(node -> node.canary(503, ""));
        world.watch(primary, 30);
        primary.each(node -> node.requiring("another key"));
        world.watch(primary, 20);

        assertThat(world.alert(primary).severity()).isEqualTo(Severity.PAGE);
        assertThat(world.alert(primary).title()).contains("may have lost its data");
    }

    @Test
    void nodesThatRejectTheirProbesAreNeitherDownNorAStorm() {
        primary.each(node -> node.local(429, REJECTED));
        world.pass(Duration.ofMinutes(6));

        assertThat(world.alerts).extracting(Alert::title).contains("primary/n1 is overloaded, and rejects requests");
        assertThat(world.pages()).isEmpty();
    }

    @Test
    void anActiveClusterWithoutItsCanaryIndexPages() {
        primary.refuseSearches(404, "index_not_found_exception", "no such index [canary]");

        assertThat(world.pass(Duration.ofMinutes(4)).alert(primary).severity()).isEqualTo(Severity.PAGE);
    }
}
