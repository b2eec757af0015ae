package io.evenkeel.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.admin.DataAge;
import io.evenkeel.admin.status.ActionRow;
import io.evenkeel.admin.status.AlertRow;
import io.evenkeel.admin.status.ClusterRow;
import io.evenkeel.admin.status.FallbackRow;
import io.evenkeel.admin.status.FleetStatus;
import io.evenkeel.admin.status.Headline;
import io.evenkeel.admin.status.OverrideRow;
import io.evenkeel.admin.status.QueueRow;
import io.evenkeel.admin.status.ReplicationRow;
import io.evenkeel.admin.status.ServiceRow;
import io.evenkeel.admin.status.ServiceRow.Failover;
import io.evenkeel.admin.status.ServiceRow.Readiness;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.SearchFallback.Availability;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.facts.SyncProgress;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.SearchQuality;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.operator.Expiry;
import io.evenkeel.core.operator.OperatorOverride;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StatusReportTest {
    private static final Instant NOW = Instant.parse("2026-11-22T10:32:42Z");
    private static final Instant FAILED_AT = NOW.minusSeconds(49);
    private static final Failover READY = new Failover(Readiness.READY, "", null);

    private Instant asOf = NOW.minusMillis(800);
    private final List<AlertRow> alerts = new ArrayList<>();
    private final List<ActionRow> inProgress = new ArrayList<>();
    private final List<OverrideRow> overrides = new ArrayList<>();
    private final List<ServiceRow> services = new ArrayList<>(List.of(new ServiceRow("logs", "logs-a", "logs-b", true,
            ClusterState.HEALTHY, READY, aliasOn("logs-b"), null, null)));
    private final List<ClusterRow> clusters =
            new ArrayList<>(List.of(cluster("logs-a", ClusterState.HEALTHY, NodeState.UP)));

    private final List<QueueRow> queues = new ArrayList<>();
    private final List<ReplicationRow> replications = new ArrayList<>();

    private static ClusterRow cluster(String name, ClusterState state, NodeState nodeState) {
        var node = new ClusterRow.Node("n1", nodeState, FAILED_AT, "zone-a", List.of("master"), "");
        return new ClusterRow(name, state, FAILED_AT, "", Voters.count(Stream.of(nodeState)), null, List.of(node),
                null);
    }

    private static FallbackRow aliasOn(String cluster) {
        return new FallbackRow(cluster, Availability.AVAILABLE, "it has the fallback alias");
    }

    private FleetStatus status() {
        var last = new ActionRow("", "replace logs-a/n9", List.of("logs-a"), NOW.minus(Duration.ofDays(3)), "");
        return new FleetStatus(new DataAge(asOf, NOW), "3f9c01", List.of(), null, alerts, services, queues,
                replications, inProgress, overrides, clusters, last);
    }

    private String text() {
        return StatusReport.render(status(), List.of(), StatusReport.Detail.PROBLEMS);
    }

    private void failSearch(@Nullable String suppressed) {
        var waiting = new Failover(Readiness.BLOCKED, "search-b healthy for 21 s of 60 s", NOW.plusSeconds(39));
        services.add(new ServiceRow("search", "search-a", "search-b", true, ClusterState.FAILED, waiting,
                aliasOn("search-b"), null, null));
        clusters.add(cluster("search-a", ClusterState.FAILED, NodeState.DOWN));
        alerts.add(new AlertRow("search-a@1", Alert.Severity.PAGE, "search-a is FAILED", "search-a", FAILED_AT, "ann",
                suppressed, "evenkeel why search-a@1", "runbook", null));
    }

    @Test
    void aCalmFleetHasNoTables() {
        assertThat(text()).isEqualTo("""
                OK: 1 service served, 1 cluster healthy, 1 node up
                Nothing needs attention, nothing in progress. 1 of 1 services could fail over now.
                Searches of 1 of 1 services could fall back now.
                Last action: replace logs-a/n9, 3 d ago

                as of 10:32:41 UTC (0.8 s ago), policy 3f9c01
                """);
    }

    @ParameterizedTest
    @EnumSource(names = "READY", mode = EnumSource.Mode.EXCLUDE)
    void theFirstLineNamesAServiceThatIsNotProtected(Readiness readiness) {
        services.add(new ServiceRow("shop", "logs-a", "logs-b", true, ClusterState.HEALTHY,
                new Failover(readiness, "ann holds shop", null), aliasOn("logs-b"), null, null));

        assertThat(status().headline().text()).startsWith("OK: ").endsWith(switch (readiness) {
            case UNCHECKED -> "The data of shop is not checked.";
            case NEEDS_APPROVAL -> "A failover of shop would need your approval.";
            case AT_RISK -> "The failover of shop is at risk.";
            default -> "But shop would not fail over now.";
        });
    }

    @Test
    void searchesThatCouldNotFallBackAreListedInACalmFleet() {
        services.add(new ServiceRow("shop", "logs-a", "logs-b", true, ClusterState.HEALTHY, READY,
                new FallbackRow("logs-b", Availability.UNAVAILABLE, "orders is missing"), null, null));
        services.add(new ServiceRow("wiki", "logs-a", "logs-b", true, ClusterState.HEALTHY, READY,
                new FallbackRow("logs-b", Availability.UNKNOWN, "the credentials are rejected"), null, null));

        assertThat(text()).contains("Searches of 1 of 3 services could fall back now.", """
                SEARCHES OF  FALL BACK NOW
                shop         no, not to logs-b: orders is missing
                wiki         unknown for logs-b: the credentials are rejected
                """);
    }

    @Test
    void anInitialSyncIsShownWithItsRateAndItsRemainingTime() {
        replications.add(new ReplicationRow("logs", "logs-b", ReplicationReading.State.COPYING, null, 0L, null,
                new SyncProgress(42, 12_000, 180L), List.of("logs-1", "logs-2")));

        assertThat(text()).contains("""
                SYNC OF  INTO    PROGRESS
                logs     logs-b  42 %, 12,000 documents/s, about 3 min left
                """, """
                EXTERNAL VERSIONS OF  KEPT FOR
                logs                  logs-1, logs-2
                """);
    }

    @Test
    void theLagOfEachQueuedIndexIsShownAndUnknownIsNotZero() {
        queues.add(new QueueRow("logs", "logs-a", "products", 1200L, 14L, false, null, NOW.minusSeconds(40),
                "compared all 9"));
        queues.add(new QueueRow("logs", "logs-b", "products", 0L, 0L, true, "a new history", null, null));
        queues.add(new QueueRow("logs", "logs-b", "users", null, null, false, "Kafka does not answer", null, null));

        assertThat(text()).contains("""
                QUEUED INDEX     LAG                   LAST EQUAL  COVERAGE        PROBLEM
                logs-a/products  1200 documents, 14 s  40 s ago    compared all 9  -
                logs-b/products  0 documents, 0 s      unknown     -               needs restore: a new history
                logs-b/users     unknown               unknown     -               Kafka does not answer
                """);
    }

    @Test
    void onlyWhatIsNotNormalIsListed() {
        failSearch(null);
        alerts.add(new AlertRow("search-a/n1@1", Alert.Severity.WARN, "", "search-a", FAILED_AT, null, "explained", "",
                "runbook", null));
        inProgress.add(new ActionRow("", "replace logs-a/n2", List.of("logs-a"), NOW.minusSeconds(14), "requested"));
        overrides.add(OverrideRow.of(new OperatorOverride.Hold(new OperatorOverride.Terms("1", Subject.parse("logs-b"),
                Author.verified("ann"), "upgrade", NOW, new Expiry.At(NOW.plusSeconds(600))), false)));

        assertThat(text()).isEqualTo("""
                search is served by search-a, which is FAILED. 1 incident needs attention.

                NEEDS ATTENTION
                  page  search-a is FAILED  49 s    acknowledged by ann
                        evenkeel why search-a@1
                  1 more alert is suppressed or only for information: evenkeel alerts

                SERVICE  CLIENTS GET  STATE   LAST DRILL  FAILOVER NOW
                search   search-a     FAILED  never       in 39 s: search-b healthy for 21 s of 60 s
                1 other is served by the primary and could fail over now

                SEARCHES OF  FALL BACK NOW
                search       yes, to search-b: it has the fallback alias

                IN PROGRESS        SINCE  STEP
                replace logs-a/n2  14 s   requested

                OVERRIDES    ENDS       SET        BY   ID  REASON
                hold logs-b  in 10 min  0.0 s ago  ann  1   upgrade

                CLUSTER   STATE   SINCE  NODES UP  VOTERS  NOT UP  SEARCHES
                search-a  FAILED  49 s   0/1       0/1     all     -
                1 other is healthy with every node up

                as of 10:32:41 UTC (0.8 s ago), policy 3f9c01
                """);
    }

    @Test
    void oldDataComesFirst() {
        failSearch(null);
        asOf = NOW.minusSeconds(280);

        assertThat(text()).startsWith("UNKNOWN: no data since 10:28:02 UTC (4 min ago).");
    }

    @Test
    void aClusterThatIsNotJudgedIsNotOk() {
        clusters.add(cluster("new", ClusterState.UNKNOWN, NodeState.UNKNOWN));

        assertThat(text()).startsWith("UNKNOWN: Evenkeel cannot judge 1 cluster.");
    }

    @Test
    void aSilenceDoesNotHideAFailedService() {
        failSearch("silenced by bob");

        assertThat(status().headline().verdict()).isEqualTo(Headline.Verdict.NEEDS_ATTENTION);
    }

    @Test
    void theStatusOfOneClusterIgnoresTheOthers() {
        failSearch(null);

        assertThat(status().narrowTo("logs-a").orElseThrow().headline().verdict()).isEqualTo(Headline.Verdict.OK);
        assertThat(status().narrowTo("search-a").orElseThrow().incidents()).hasSize(1);
    }

    @Test
    void noHeadlineIsGreenWhileMostNodesOfAnActiveClusterFail() {
        clusters.set(0, cluster("logs-a", ClusterState.HEALTHY, NodeState.SUSPECT));

        assertThat(status().headline())
                .isEqualTo(new Headline(Headline.Verdict.NEEDS_ATTENTION, "Most nodes of logs-a fail their probes."));
    }

    @Test
    void failingSearchesAreShownEvenWithoutAnAlert() {
        var searches = new SearchQuality(SearchQuality.Finding.FAILING, 33, 33, 2, 40, true, List.of("n2"));
        clusters.set(0,
                new ClusterRow("logs-a", ClusterState.DEGRADED, FAILED_AT, "", Voters.NONE, searches, List.of(), null));

        assertThat(text()).startsWith("Searches of logs-a: 33 % failed, 2 % slow, mean 40 ms.")
                .contains("bad nodes: n2");
    }
}
