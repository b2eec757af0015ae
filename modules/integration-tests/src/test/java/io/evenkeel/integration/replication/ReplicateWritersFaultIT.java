package io.evenkeel.integration.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.elasticsearch.client.ClusterAccess;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.replication.cluster.Pace;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.service.Ownership;
import io.evenkeel.replication.service.ReplicatedService;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.testkit.elasticsearch.NodeCredentials;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.GroupState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What real writers do besides copying: they choose an owner that can work, and they check its copies. */
@Tag("long")
@Tag("replication")
final class ReplicateWritersFaultIT extends ShopServiceFixture {

    /** How {@code Ownership} checks a cluster, once a second. */
    private static final String CHECK = "/_cluster/state/version?";
    private static final List<ServiceId> FOUR = Stream.of("a", "b", "c", "d").map(ServiceId::new).toList();

    @Test
    void aWriterReportsTheProgressOfAnInitialSyncAndExportsItsMetrics() throws Exception {
        shop.create("@", 1, "");
        shop.write("@", IntStream.range(0, 100_000), 1);
        service = new ShopService(shop, clusters, broker.bootstrapServers(), registry.url());
        try (var slow = new FaultyProxy(shop.source)) {
            slow.fault = (path, _) -> {
                LockSupport.parkNanos(path.contains("_search") ? Duration.ofMillis(500).toNanos() : 0);
                return 0;
            };
            service.startWriter(slow.url());

            var progress = await().atMost(Shop.LIMIT)
                    .until(() -> Optional.ofNullable(service.read(STANDBY).data()).map(ReplicatedData::sync),
                            Optional::isPresent)
                    .orElseThrow();
            assertThat(progress.documentsPerSecond()).isPositive();
            assertThat(progress.remainingSeconds()).isPositive();

            slow.fault = FaultyProxy.NONE;
            service.awaitCaughtUp(STANDBY);
            // The lags come from the stored positions, but the progress from the last poll, which can be older.
            await().atMost(Shop.LIMIT).untilAsserted(() -> assertThat(service.read(STANDBY).data().sync()).isNull());
            var served = Pattern.compile("metrics are served.*port=\"?(\\d+)").matcher(shop.log());
            assertThat(served.find()).as(shop.log()).isTrue();
            int port = Integer.parseInt(served.group(1));
            assertThat(ShopCommands.readMetric(port, "documents_total")).isEqualTo(100_000);
            assertThat(ShopCommands.readMetric(port, "write_lag_seconds")).isNotNegative();
            assertThat(ShopCommands.readMetric(port, "delete_lag_seconds")).isNotNegative();
        }
    }

    @Test
    void aWriterThatLosesAClusterGivesWayButADeadClusterMovesNothing() throws Exception {
        shop.write("@", IntStream.range(0, 10), 1);
        service = new ShopService(shop, clusters, broker.bootstrapServers(), registry.url());
        try (var ofFirst = new FaultyProxy(shop.source); var ofSecond = new FaultyProxy(shop.source)) {
            service.startWriter(ofFirst.url());
            service.awaitCaughtUp(STANDBY);
            service.startWriter(ofSecond.url());
            await().atMost(Shop.LIMIT)
                    .until(() -> service.describeGroup().members().size() == 2
                            && service.describeGroup().groupState() == GroupState.STABLE);
            assertThat(countStarts()).as("a new writer takes nothing over").isOne();

            ofFirst.fault = (_, _) -> FaultyProxy.DROP;
            shop.change(PRIMARY, "1=2");
            shop.awaitEqual("@");

            var checks = new AtomicInteger();
            ofSecond.fault = (path, _) -> {
                checks.addAndGet(path.startsWith(CHECK) ? 1 : 0);
                return FaultyProxy.DROP;
            };
            await().atMost(Shop.LIMIT).until(() -> checks.get() > 25);

            assertThat(countStarts()).isEqualTo(2);

            ofFirst.fault = FaultyProxy.NONE;
            shop.change(PRIMARY, "2=2");
            shop.awaitEqual("@");
        }
    }

    @Test
    void aWriterThatJoinsLaterTakesHalfOfTheServicesOnceItReachesTheirClusters() throws Exception {
        var kafka = new KafkaSettings(Map.of("bootstrap.servers", broker.bootstrapServers()));
        var topics = new Topics(shop.name + ".");
        try (var proxy = new FaultyProxy(shop.source);
                var direct = replication.connectAsSuperuser(PRIMARY);
                var faulty = new ClusterClient(new ClusterAccess(List.of(proxy.url()),
                        RequestCredentials.of(NodeCredentials.HEADER), NodeCredentials::tls), "primary");
                var first = new Ownership(fourServices(direct), kafka, topics, () -> true)) {
            await().atMost(Shop.LIMIT).until(() -> listOwned(first).size() == 4);
            var checks = new AtomicInteger();
            proxy.fault = (_, _) -> {
                checks.incrementAndGet();
                return 503;
            };
            try (var second = new Ownership(fourServices(faulty), kafka, topics, () -> true)) {
                await().atMost(Shop.LIMIT).failFast(() -> !listOwned(second).isEmpty()).until(() -> checks.get() > 50);

                proxy.fault = FaultyProxy.NONE;
                await().atMost(Shop.LIMIT).until(() -> listOwned(first).size() == 2 && listOwned(second).size() == 2);
                assertThat(listOwned(first)).doesNotContainAnyElementsOf(listOwned(second));
            }
            await().atMost(Shop.LIMIT).until(() -> listOwned(first).size() == 4);
        }
    }

    private static List<ReplicatedService> fourServices(ClusterClient client) {
        return FOUR.stream()
                .map(id -> new ReplicatedService(new DecisionPolicy.Service(id, PRIMARY, STANDBY),
                        Map.of(PRIMARY, new ReplicatedCluster(client), STANDBY, new ReplicatedCluster(client)),
                        Map.of(), Map.of(), Pace.DEFAULT))
                .toList();
    }

    private static List<ServiceId> listOwned(Ownership writer) {
        return FOUR.stream().filter(writer::owns).toList();
    }

    private long countStarts() throws IOException {
        return shop.log().lines().filter(line -> line.contains("source=\"primary\"")).count();
    }

    @Test
    void aWriterReportsACopyThatDiffers() throws Exception {
        shop.write("@", IntStream.range(0, 100), 77);
        try (var proxy = new FaultyProxy(shop.source)) {
            shop.source = proxy.url();
            proxy.rewrite = body -> body.replace(": 77}", ": 78}");
            replication.catchUp();
        }
        shop.source = shop.url(PRIMARY);
        var problems = new CopyOnWriteArrayList<ProblemReported>();

        startService();

        try (var _ = service.followProblems(problems::add)) {
            await().atMost(Shop.LIMIT)
                    .untilAsserted(
                            () -> assertThat(problems).anyMatch(problem -> problem.name() == AlertName.DOCUMENTS_DIFFER
                                    && problem.status() == Alert.Status.FIRING && problem.severity() == Severity.PAGE));
        }
    }
}
