package io.evenkeel.integration.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.Shop;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.MemberDescription;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What real writers do besides copying: they choose an owner that can work, and they check its copies. */
@Tag("long")
@Tag("replication")
final class ReplicateWritersFaultIT extends ShopServiceFixture {

    /** How {@code Ownership} checks a cluster, once a second. */
    private static final String CHECK = "/_cluster/state/version?";

    @Test
    void aWriterThatLosesAClusterGivesWayButADeadClusterMovesNothing() throws Exception {
        shop.write("@", IntStream.range(0, 10), 1);
        service = new ShopService(shop, clusters, broker.bootstrapServers(), registry.url());
        try (var ofFirst = new FaultyProxy(shop.source); var ofSecond = new FaultyProxy(shop.source)) {
            service.startWriter(ofFirst.url());
            service.awaitCaughtUp(STANDBY);
            service.startWriter(ofSecond.url());
            await().atMost(Shop.LIMIT)
                    .until(() -> service.describeGroup().members().size() == 2 && findOwner().isPresent());
            assertThat(countStarts()).as("a new writer takes nothing over").isOne();

            ofFirst.fault = (_, _) -> FaultyProxy.DROP;
            shop.change(PRIMARY, "1=2");
            shop.awaitEqual("@");

            var owner = findOwner();
            var checks = new AtomicInteger();
            ofSecond.fault = (path, _) -> {
                checks.addAndGet(path.startsWith(CHECK) ? 1 : 0);
                return FaultyProxy.DROP;
            };
            await().atMost(Shop.LIMIT).until(() -> checks.get() > 25);
            assertThat(findOwner()).isEqualTo(owner);
            assertThat(countStarts()).isEqualTo(2);

            ofFirst.fault = FaultyProxy.NONE;
            shop.change(PRIMARY, "2=2");
            shop.awaitEqual("@");
        }
    }

    private Optional<String> findOwner() throws Exception {
        return service.describeGroup()
                .members()
                .stream()
                .filter(member -> !member.assignment().topicPartitions().isEmpty())
                .map(MemberDescription::consumerId)
                .findFirst();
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
