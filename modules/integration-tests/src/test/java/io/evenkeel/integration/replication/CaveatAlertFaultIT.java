package io.evenkeel.integration.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.embedded.registry.SchemaRegistry;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.replication.testing.ShopFixture;
import io.evenkeel.testkit.kafka.SharedKafka;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A copy with a caveat keeps protecting its service. */
@Tag("long")
@Tag("replication")
final class CaveatAlertFaultIT extends ShopFixture {

    private final List<ProblemReported> problems = new CopyOnWriteArrayList<>();

    private void awaitAlert(Alert.Status status) {
        await().atMost(Shop.LIMIT)
                .untilAsserted(() -> assertThat(problems).filteredOn(problem -> problem.source().endsWith("/copies"))
                        .isNotEmpty()
                        .last()
                        .extracting(ProblemReported::name, ProblemReported::status)
                        .containsExactly(AlertName.DEFINITIONS_DIFFER, status));
    }

    @Test
    void aServiceAlertsAboutACopyThatNeedsAResyncUntilItGetsOne() throws Exception {
        shop.call(PRIMARY, "PUT", "/@", """
                {'settings': {'mapping.exclude_source_vectors': false},
                 'mappings': {'properties': {'v': {'type': 'dense_vector', 'dims': 2}}}}""");
        shop.call(PRIMARY, "PUT", "/@/_doc/1", "{'v': [3, 4]}");
        try (var proxy = new FaultyProxy(shop.source)) {
            shop.source = proxy.url();
            proxy.rewrite = body -> body.replace("_vectors\":\"false", "_vectors\":\"true");
            replication.catchUp();
        }
        shop.source = shop.url(PRIMARY);
        try (var registry = new SchemaRegistry(clusters.processes().directory().resolve(shop.name + ".json"))) {
            registry.start();
            try (var service = new ShopService(shop, clusters, SharedKafka.bootstrapServers(), registry.url());
                    var _ = service.followProblems(problems::add)) {
                service.startWriter();
                awaitAlert(Alert.Status.FIRING);
                service.awaitCaughtUp(STANDBY);

                service.command(0, "rewind @ --resync @ --yes");
                awaitAlert(Alert.Status.RESOLVED);
                shop.awaitEqual("@");
            }
        }
    }
}
