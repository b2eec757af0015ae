package io.evenkeel.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.NodeTarget.Phase;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.facts.IndexData;
import io.evenkeel.core.facts.IndexData.Documents;
import io.evenkeel.core.probe.ClusterView.Master;
import io.evenkeel.core.probe.ClusterView.Members;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.core.probe.SearchProgress;
import io.evenkeel.probe.cluster.ClusterProbe;
import io.evenkeel.probe.data.DataProbe;
import io.evenkeel.probe.http.ClusterIdentity;
import io.evenkeel.probe.http.Credentials;
import io.evenkeel.probe.http.ProbeHttp;
import io.evenkeel.probe.node.DiskWatch;
import io.evenkeel.probe.node.NodeProbe;
import io.evenkeel.testkit.elasticsearch.ElasticsearchDistribution;
import io.evenkeel.testkit.elasticsearch.ElasticsearchHealth;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNodeSpec;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.process.FreePorts;
import io.evenkeel.testkit.process.LabProcesses;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The agent's requests, to the real server. */
@Tag("long")
@Tag("modules")
final class ProbesFaultIT {

    private static final String HOST = "127.0.41.1";
    private static final Duration START = Duration.ofSeconds(90);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Outcome HEALTHY = new Outcome.Success();

    private final ProbeHttp http = new ProbeHttp(Credentials.NONE, 4);
    private final NodeProbe nodes = new NodeProbe(http);
    private final DiskWatch disks = new DiskWatch(http, System::nanoTime);

    @AfterEach
    void close() {
        http.close();
    }

    @Test
    void aNodeReportsItsMembersAndThatItsDiskIsBeyondItsWatermark() throws Exception {
        try (var processes = LabProcesses.over(Files.createTempDirectory("evenkeel-probes-it"));
                var cluster = new ClusterProbe(http)) {
            // More than any disk has.
            var watermarks = Map.of("cluster.routing.allocation.disk.watermark.low", "3pb",
                    "cluster.routing.allocation.disk.watermark.high", "2pb",
                    "cluster.routing.allocation.disk.watermark.flood_stage", "1pb");
            var node = node(processes, List.of("master", "data"), List.of("n1"), watermarks);
            node.start();
            ElasticsearchHealth.awaitGreen(List.of(node), START, _ -> {});
            var target = target(node);

            assertThat(nodes.probe(target.url(), "n1", "it", TIMEOUT)).isEqualTo(HEALTHY);
            assertThat(cluster.probe(List.of(target.url()), "canary", TIMEOUT).members())
                    .isEqualTo(new Members.Listed(new TreeSet<>(Set.of("n1"))));
            disks.refreshIfDue(target, TIMEOUT);
            assertThat(disks.check(target, HEALTHY)).isInstanceOfSatisfying(Outcome.Failure.class, failure -> {
                assertThat(failure.reason()).isEqualTo(FailureReason.DISK);
                assertThat(failure.detail()).contains("flood stage at 1048576.0 GB");
            });
        }
    }

    @Test
    void withoutAMasterANodeIsStillHealthy() throws Exception {
        try (var processes = LabProcesses.over(Files.createTempDirectory("evenkeel-probes-it"));
                var cluster = new ClusterProbe(http)) {
            var node = node(processes, List.of("data"), List.of(), Map.of("discovery.initial_state_timeout", "0s"));
            node.start();
            var target = target(node);
            await().atMost(START)
                    .pollInterval(Duration.ofMillis(500))
                    .untilAsserted(() -> assertThat(nodes.probe(target.url(), "n1", "it", TIMEOUT)).isEqualTo(HEALTHY));

            disks.refreshIfDue(target, Duration.ofMillis(500));

            assertThat(disks.check(target, HEALTHY)).isEqualTo(HEALTHY);
            assertThat(nodes.probe(target.url(), "n1", "it", TIMEOUT)).isEqualTo(HEALTHY);
            var view = cluster.probe(List.of(target.url()), "canary", TIMEOUT);
            assertThat(view.master()).isEqualTo(Master.ABSENT);
            assertThat(view.members()).isEqualTo(new Members.Unknown());
        }
    }

    @Test
    void aComparisonFindsWhatEachClusterLacks() throws Exception {
        try (var one = LabProcesses.over(Files.createTempDirectory("evenkeel-probes-it"));
                var two = LabProcesses.over(Files.createTempDirectory("evenkeel-probes-it"))) {
            var primary = startAlone(one);
            var standby = startAlone(two);
            var now = Instant.parse("2026-11-22T10:00:00Z");
            Indices.call(standby, "PUT", "/orders",
                    "{\"mappings\": {\"properties\": {\"at\": {\"type\": \"date_nanos\"}}}}");
            Indices.writeOrder(primary, "lost", now.minusSeconds(300));
            Indices.writeOrder(primary, "copied", now.minusSeconds(200));
            Indices.writeOrder(standby, "copied", now.minusSeconds(200).plusNanos(999_999));
            Indices.writeOrder(primary, "new", now);
            var copied = new Documents(1, now.minusSeconds(200));

            var sides = compare("at", now, primary, standby).sides();

            assertThat(sides.getFirst().indices()).containsExactly(new IndexData("orders", true, new Documents(3, now),
                    new Documents(2, copied.newest()), now.minusSeconds(300)), IndexData.missing("absent"),
                    IndexData.missing("absent-*"));
            assertThat(sides.getLast().index("orders")).isEqualTo(new IndexData("orders", true, copied, copied, null));
            assertThat(compare("typo", now, primary, standby).problem()).contains("Check its timeField");
            assertFutureDocumentsAreCountedInstead(primary, standby, now);
            assertThat(sides).map(DataComparison.Side::history).doesNotContainNull().doesNotHaveDuplicates();
            Indices.call(primary, "POST", "/orders/_close", "");
            // A closed index is skipped, so that the other indices of its cluster are still read.
            var closed = compare("at", now, primary, standby);
            assertThat(closed.problem()).isNull();
            assertThat(closed.sides()).map(side -> side.index("orders"))
                    .containsExactly(IndexData.missing("orders"),
                            new IndexData("orders", true, copied, copied, copied.newest()));
            assertThat(closed.sides().getLast().history()).isEqualTo(sides.getLast().history());
            Indices.createUnassignable(standby, "absent");
            assertThat(compare("at", now, standby).sides()).singleElement().matches(DataComparison.Side::partial);
            assertFirstDocumentsAreDueAfterMaxLag(primary, now);
        }
    }

    /** Case 268. */
    private void assertFutureDocumentsAreCountedInstead(URI primary, URI standby, Instant now) {
        var probe = probe("at", primary, standby);
        var odd = List.of("odd-1", "odd-2");
        odd.forEach(id -> Indices.writeOrder(primary, id, now.plus(Duration.ofDays(365))));
        assertThat(probe.compare(now).sides().getFirst().index("orders").all()).isEqualTo(new Documents(3, now));
        assertThat(probe.compare(now.plusSeconds(121)).problem())
                .contains("lacks 2 documents whose at is in the future");

        odd.forEach(id -> Indices.writeOrder(standby, id, now.plus(Duration.ofDays(365))));
        assertThat(probe.compare(now.plusSeconds(150)).problem()).isNull();
    }

    private void assertFirstDocumentsAreDueAfterMaxLag(URI node, Instant now) {
        var probe = new DataProbe(
                new DecisionPolicy.Service(new ServiceId("search"), new ClusterId("a"), new ClusterId("b"),
                        DirectIndices.of(DirectIndex.replicated("shop", Duration.ofSeconds(20)))),
                List.of(new DataProbe.Cluster(new ClusterId("a"), http, ClusterIdentity.NEW,
                        () -> List.of(node.toString()))));
        probe.compare(now);
        Indices.call(node, "PUT", "/shop/_doc/1?refresh=true", "{}");

        assertThat(Stream.of(19, 20)
                .map(seconds -> probe.compare(now.plusSeconds(seconds)).sides().getFirst().index("shop").due().count()))
                .containsExactly(0L, 1L);
    }

    @Test
    void theCountersOfANodeTellOverloadFromAStall() throws Exception {
        try (var processes = LabProcesses.over(Files.createTempDirectory("evenkeel-probes-it"))) {
            var node = node(processes, List.of("master", "data"), List.of("n1"),
                    Map.of("thread_pool.search.size", "1", "thread_pool.search.queue_size", "100"));
            node.start();
            ElasticsearchHealth.awaitGreen(List.of(node), START, _ -> {});
            var url = node.url();
            Indices.call(url, "PUT", "/canary/_doc/1?refresh=true", "{}");
            Indices.call(url, "POST", "/words/_bulk?refresh=true",
                    ("{\"index\": {}}\n{\"text\": \"" + "a ".repeat(1000) + "\"}\n").repeat(2000));
            var clients = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
            try {
                // The queue is longer than the probe's most patient search, so only the counters show progress.
                var load = searchSlowly(clients, url, 5, 80);
                awaitProgress(url, SearchProgress.COMPLETING, 1);
                load.forEach(search -> search.cancel(true));

                searchSlowly(clients, url, 500, 1);
                awaitProgress(url, SearchProgress.STALLED, 3);

                searchSlowly(clients, url, 500, 110);
                awaitProgress(url, SearchProgress.REJECTING, 3);
            } finally {
                clients.shutdownNow();
                node.kill9();
            }
        }
    }

    /** A sloppy phrase that repeats one word is slow: 5 words take about a second, and 500 outlast the test. */
    private static List<CompletableFuture<HttpResponse<Void>>> searchSlowly(HttpClient clients, URI node, int words,
            int searches) {
        var request = HttpRequest
                .newBuilder(node.resolve("/words/_search?size=1&q=text:%22" + "a+".repeat(words) + "%22~1000"))
                .build();
        return Stream.generate(() -> clients.sendAsync(request, HttpResponse.BodyHandlers.discarding()))
                .limit(searches)
                .toList();
    }

    private static void awaitProgress(URI node, SearchProgress expected, int inARow) {
        try (var own = new ProbeHttp(Credentials.NONE, 16); var cluster = new ClusterProbe(own)) {
            var seen = new ArrayList<SearchProgress>();
            await().atMost(START).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
                var view = cluster.probeNext(List.of(), List.of(node.toString()), "canary", Duration.ofSeconds(1));
                seen.add(view.progress());
                assertThat(seen).containsSequence(Collections.nCopies(inARow, expected));
            });
        }
    }

    private DataComparison compare(String timeField, Instant now, URI... nodes) {
        return probe(timeField, nodes).compare(now);
    }

    private DataProbe probe(String timeField, URI... nodes) {
        var clusters = Stream.of(nodes)
                .map(node -> new DataProbe.Cluster(new ClusterId("c" + node.getPort()), http, ClusterIdentity.NEW,
                        () -> List.of(node.toString())))
                .toList();
        var direct = DirectIndices.of(new DirectIndex("orders", timeField, DecisionPolicy.MAX_LAG),
                new DirectIndex("absent", "other", Duration.ofHours(1)),
                new DirectIndex("absent-*", "other", Duration.ofSeconds(1)));
        return new DataProbe(
                new DecisionPolicy.Service(new ServiceId("search"), new ClusterId("a"), new ClusterId("b"), direct),
                clusters);
    }

    private static URI startAlone(LabProcesses processes) {
        var node = node(processes, List.of("master", "data"), List.of("n1"), Map.of());
        node.start();
        ElasticsearchHealth.awaitGreen(List.of(node), START, _ -> {});
        return node.url();
    }

    private static ElasticsearchNode node(LabProcesses processes, List<String> roles, List<String> initialMasters,
            Map<String, String> settings) {
        var ports = FreePorts.find(List.of(HOST));
        var spec = new ElasticsearchNodeSpec("n1", "it", HOST, ports, ports + 1, roles, "zone-a", Map.of(),
                initialMasters.isEmpty() ? List.of() : List.of(HOST + ":" + (ports + 1)), initialMasters, 256,
                settings);
        return new ElasticsearchNode(spec, ElasticsearchDistribution.unpack(processes.directory()), processes);
    }

    private static NodeTarget target(ElasticsearchNode node) {
        return new NodeTarget(new NodeId(new ClusterId("it"), "n1"), "i-1", node.url().toString(), "zone-a", List.of(),
                null, List.of(), Phase.EXPECTED);
    }
}
