package io.evenkeel.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static io.evenkeel.replication.ReplicationStatus.Outcome.CAUGHT_UP;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.replication.ReplicationStatus.Outcome;
import io.evenkeel.replication.cluster.Pace;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.service.CopyComparison;
import io.evenkeel.replication.service.ReplicatedService;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.LiveReplication;
import io.evenkeel.replication.testing.ShopFixture;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Blocks, odd documents, slow requests and lost shards hold up nothing else, and cause no false report. */
@Tag("long")
@Tag("replication")
final class ReplicateOddFaultsFaultIT extends ShopFixture {

    private static final Duration SOON = Duration.ofSeconds(8);

    private void catchUp() {
        var status = LiveReplication.settle(shop, "@*");
        assertThat(status.outcome()).as("%s", status).isEqualTo(CAUGHT_UP);
    }

    private void awaitCopied(LiveReplication live, String id) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(shop.get(STANDBY, "/@/_doc/" + id).path("found").asBoolean())
                        .as("%s", live.status())
                        .isTrue());
    }

    /** opensearch-project/cross-cluster-replication#198. */
    @ParameterizedTest
    @ValueSource(strings = {"primary", "standby"})
    void anIndexWithAMetadataBlockHoldsUpNoOtherIndex(String cluster) {
        shop.write("@-bad", IntStream.of(1), 1);
        shop.write("@", IntStream.of(1), 1);
        try (var live = new LiveReplication(shop, "@*")) {
            live.awaitStatus(ReplicationStatus::isSettled);
            shop.call(new ClusterId(cluster), "PUT", "/@-bad/_settings", "{'index.blocks.metadata': true}");
            shop.write("@", IntStream.of(2), 1);

            awaitCopied(live, "2");
        } finally {
            shop.call(new ClusterId(cluster), "PUT", "/@-bad/_settings", "{'index.blocks.metadata': false}");
        }
    }

    /** elastic/elasticsearch#120084: a reindex must accept each of these blocks in its source. */
    @ParameterizedTest
    @ValueSource(strings = {"read_only", "read_only_allow_delete"})
    void aReadOnlyIndexIsCopied(String block) {
        shop.write("@", IntStream.range(0, 5), 1);
        shop.call(PRIMARY, "POST", "/@/_refresh", "");
        shop.call(PRIMARY, "PUT", "/@/_settings", "{'index.blocks." + block + "': true}");
        try {
            catchUp();
        } finally {
            shop.call(PRIMARY, "PUT", "/@/_settings", "{'index.blocks." + block + "': false}");
        }
        shop.assertEqual("@");
    }

    @Test
    void aProxyThatForbidsTheSearchesOfOneIndexHoldsUpNoOtherIndex() throws IOException {
        shop.create("@-bad", 4, "");
        shop.write("@-bad", IntStream.range(0, 20), 1);
        shop.write("@", IntStream.of(1), 1);
        try (var proxy = new FaultyProxy(shop.source)) {
            shop.source = proxy.url();
            proxy.fault = (path, _) -> path.contains("-bad/_search?") ? 403 : 0;

            assertThat(LiveReplication.settle(shop, "@*").outcome()).isEqualTo(ReplicationStatus.Outcome.WAITING);
        }
        shop.assertEqual("@");
    }

    @Test
    void aDeleteInTheStandbyWhileThePrimaryHangsIsNotUndone() throws IOException {
        replication.createAndCatchUp(10);
        shop.write("@", IntStream.of(3), 2);
        try (var proxy = new FaultyProxy(shop.source)) {
            shop.source = proxy.url();
            var hasHung = new AtomicBoolean();
            proxy.fault = (path, _) -> {
                if (path.contains("/_refresh") && !hasHung.getAndSet(true)) {
                    shop.call(STANDBY, "DELETE", "/@/_doc/3", "");
                }
                return 0;
            };

            replication.assertFails(FailureCode.FOREIGN_WRITE);
        }

        assertThat(shop.documents(STANDBY, "@")).hasSize(9).doesNotContainKey("3");
    }

    @Test
    void anIndexWhoseWritesAreNotDurableYetHoldsUpNoOtherIndex() {
        shop.write("@", IntStream.of(1), 1);
        shop.call(PRIMARY, "PUT", "/@-slow", """
                {'settings': {'number_of_shards': 4, 'number_of_replicas': 0, 'translog.sync_interval': '60s'}}""");
        catchUp();
        shop.write("@-slow", IntStream.range(0, 40), 1);
        shop.call(PRIMARY, "PUT", "/@-slow/_settings", "{'translog.durability': 'async'}");
        shop.write("@-slow", IntStream.range(40, 80), 1);
        try (var live = new LiveReplication(shop, "@*")) {
            var later = Instant.now().plusSeconds(2);
            live.awaitStatus(status -> status.polledAt().isAfter(later));
            shop.write("@", IntStream.of(2), 1);

            awaitCopied(live, "2");
        }
    }

    /** elasticsearch-dump/elasticsearch-dump#431: one filtered alias for each customer. */
    @Test
    void manyNewAliasesOnASlowNetworkHoldUpNoDocument() throws IOException {
        shop.write("@", IntStream.of(1), 1);
        shop.write("@-orders", IntStream.of(1), 1);
        var isAdding = new AtomicBoolean();
        try (var proxy = new FaultyProxy(shop.target)) {
            shop.target = proxy.url();
            try (var live = new LiveReplication(shop, "@*")) {
                live.awaitStatus(ReplicationStatus::isSettled);
                proxy.fault = (path, _) -> {
                    isAdding.compareAndSet(false, path.equals("/_aliases"));
                    Thread.sleep(35);
                    return 0;
                };
                String add = "{'add': {'index': '@-orders', 'alias': '@.%1$d', 'filter': {'term': {'price': %1$d}}}}";
                shop.call(PRIMARY, "POST", "/_aliases",
                        IntStream.range(0, 100)
                                .mapToObj(add::formatted)
                                .collect(Collectors.joining(",", "{'actions': [", "]}")));
                await().atMost(SOON).untilTrue(isAdding);
                shop.write("@", IntStream.of(2), 1);

                awaitCopied(live, "2");
            }
        }
    }

    /** elastic/elasticsearch#48432: the user must learn which document cannot be parsed. */
    @Test
    void aDocumentThatEndsWithACommentHidesNoOtherDocument() {
        shop.create("@", 1, "");
        assumeTrue(shop.put("comment", shop.expand("{'price': 1} // cheap").getBytes(UTF_8)));
        shop.write("@", IntStream.range(0, 3), 1);
        assumeTrue(shop.put("line", shop.expand("{'price': 1}\n").getBytes(UTF_8)));

        var status = LiveReplication.settle(shop, "@*");

        assertThat(shop.count(STANDBY, "@") + status.indices().getFirst().progress().rejected()).as("%s", status)
                .isEqualTo(5);
    }

    @Test
    void aDocumentThatEndsWithACommentHidesNoUpdate() {
        shop.create("@", 1, "");
        shop.write("@", IntStream.range(0, 3), 1);
        catchUp();
        assumeTrue(shop.put("0", shop.expand("{'price': 2} // cheap").getBytes(UTF_8)));
        shop.change(PRIMARY, "1=2");
        assumeTrue(shop.put("2", shop.expand("{'price': 2}\n").getBytes(UTF_8)));

        var status = LiveReplication.settle(shop, "@*");

        assertThat(shop.get(STANDBY, "/@/_doc/1").at("/_source/price").asInt()).as("%s", status).isEqualTo(2);
    }

    /** elastic/elasticsearch#22471: documents that the target refuses must not end the copy. */
    @Test
    void moreRejectedDocumentsThanTheResultWindowHoldUpNoOtherDocument() {
        shop.call(PRIMARY, "PUT", "/@", "{'settings': {'max_result_window': 5}, 'mappings': {'dynamic': false}}");
        shop.write("@", IntStream.range(0, 20), 1);
        shop.call(PRIMARY, "PUT", "/@/_mapping", "{'dynamic': 'strict'}");
        LiveReplication.settle(shop, "@*");
        shop.call(PRIMARY, "PUT", "/@/_doc/good", "{}");

        var status = LiveReplication.settle(shop, "@*");

        assertThat(status.indices().getFirst().state()).as("%s", status).isEqualTo(IndexStatus.State.INCOMPLETE);
        assertThat(shop.count(STANDBY, "@")).isOne();
    }

    @Test
    void aLostShardHoldsUpNoShardThatWasEmptySoFar() throws IOException {
        shop.call(PRIMARY, "PUT", "/@", """
                {'settings': {'number_of_shards': 2, 'number_of_replicas': 0, 'refresh_interval': -1}}""");
        catchUp();
        int lost = 1 - shop.get(PRIMARY, "/@/_search_shards?routing=a").findPath("shard").asInt();
        shop.loseShard(PRIMARY, lost);
        shop.change(PRIMARY, "a=1");
        try (var live = new LiveReplication(shop, "@*")) {
            awaitCopied(live, "a");
        }
    }

    @Test
    void aCopyWhoseShardWasEmptiedIsNotReportedAsComplete() throws IOException {
        shop.create("@", 1, "");
        shop.write("@", IntStream.range(0, 5), 1);
        var claims = new LinkedHashSet<IndexStatus.State>();
        try (var live = new LiveReplication(shop, "@*")) {
            live.awaitStatus(ReplicationStatus::isSettled);
            shop.loseShard(STANDBY, 0);
            var lostAt = Instant.now();
            shop.call(STANDBY, "POST", "/_cluster/reroute", """
                    {'commands': [{'allocate_empty_primary':
                        {'index': '@', 'shard': 0, 'node': 'standby', 'accept_data_loss': true}}]}""");

            live.awaitStatus(status -> {
                var index = status.indices().getFirst();
                var complete = index.progress().completeAsOf();
                if (complete != null && complete.isAfter(lostAt)) {
                    claims.add(index.state());
                }
                return index.state() == IndexStatus.State.STOPPED;
            });
        }
        assertThat(shop.count(STANDBY, "@")).isZero();
        assertThat(claims).as("the states in which the empty copy was reported as complete").isEmpty();
    }

    @Test
    void aKillAfterAnAppliedBatchLeavesNoDocumentThatTheSourceDeletesMeanwhile() throws Exception {
        shop.create("@", 1, "");
        shop.write("@", IntStream.range(0, 30), 1);
        var applied = new CompletableFuture<Boolean>();
        try (var proxy = new FaultyProxy(shop.target)) {
            shop.target = proxy.url();
            proxy.fault = (path, forward) -> {
                if (path.startsWith(shop.expand("/@/_bulk"))) {
                    forward.run();
                    applied.complete(true);
                }
                return applied.isDone() ? FaultyProxy.DROP : 0;
            };
            var process = replication.start();
            await().atMost(Duration.ofSeconds(20)).until(applied::isDone);
            process.kill9();
        }
        shop.target = shop.url(STANDBY);
        shop.change(PRIMARY, "0= 1=2 2= 2=3");

        catchUp();

        shop.assertEqual("@");
    }

    @Test
    void theComparisonFindsNoDifferenceWhileDocumentsComeAndGo() throws Exception {
        shop.create("@", 2, "");
        shop.write("@", IntStream.range(0, 20), 1);
        var random = new Random(89);
        try (var live = new LiveReplication(shop, "@*");
                var service =
                        new ReplicatedService(new DecisionPolicy.Service(new ServiceId("search"), PRIMARY, STANDBY),
                                Map.of(PRIMARY, new ReplicatedCluster(replication.connectAsSuperuser(PRIMARY)), STANDBY,
                                        new ReplicatedCluster(replication.connectAsSuperuser(STANDBY))),
                                Map.of(), Map.of(), Pace.DEFAULT)) {
            live.awaitStatus(ReplicationStatus::isSettled);
            var comparison = new CopyComparison(service,
                    () -> Optional.of(new CopyComparison.Running(PRIMARY, live.status(), (_, _) -> {})),
                    InstantSource.system());
            for (var end = Instant.now().plus(SOON); Instant.now().isBefore(end);) {
                shop.change(PRIMARY, random.nextInt(20) + "=" + (random.nextBoolean() ? random.nextInt(2) : ""));
                comparison.takeTurn(Duration.ZERO);
                assertThat(comparison.findDifferences().stream())
                        .noneMatch(problem -> problem.status() == Alert.Status.FIRING);
            }
            assertThat(comparison.findDifferences()).isPresent();
        }
    }

    @Test
    void theShardLimitOfTheTargetIsNamedAndReplicationContinuesWhenItIsRaised() {
        shop.create("@", 2, "");
        shop.call(STANDBY, "PUT", "/@-other", "");
        shop.call(STANDBY, "PUT", "/_cluster/settings", "{'persistent': {'cluster.max_shards_per_node': 1}}");
        try {
            var failure = replication.of("@").once(Outcome.WAITING).indices().getFirst().failure();
            assertThat(failure.message()).contains("cluster.max_shards_per_node").doesNotContain("plugins");
        } finally {
            shop.call(STANDBY, "PUT", "/_cluster/settings", "{'persistent': {'cluster.max_shards_per_node': null}}");
        }
        replication.of("@").catchUp();
    }
}
