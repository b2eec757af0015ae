package io.evenkeel.integration.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.Shop;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the names of a service find in the standby, with a real writer. Its {@code maxLag} is 15 s. */
@Tag("long")
@Tag("verdict")
final class NamesFaultIT extends ShopServiceFixture {

    @AutoClose
    private final FaultyProxy toPrimary = new FaultyProxy(shop.url(PRIMARY));
    @AutoClose
    private final FaultyProxy toStandby = new FaultyProxy(shop.url(STANDBY));

    NamesFaultIT() throws IOException {
        shop.source = toPrimary.url();
        shop.target = toStandby.url();
    }

    @Test
    void aRebuildKeepsItsAliasWorkingAndIsFinishedWithoutTheSourceOrItsWriter() throws Exception {
        shop.create("@-1", 1, "'aliases': {'@.live': {}}");
        shop.write("@-1", IntStream.range(0, 200), 1);
        var writer = startService();
        shop.create("@-2", 1, "");
        shop.write("@-2", IntStream.range(0, 300), 2);
        shop.awaitEqual("@-2");

        shop.call(PRIMARY, "DELETE", "/@-1", "");
        await().during(Duration.ofSeconds(4)).until(() -> count("@.live") == 200);
        // The standby refuses the move, so that it is still pending when the source and the writer die.
        toStandby.fault = (path, _) -> path.startsWith("/_aliases") ? 503 : 0;
        shop.call(PRIMARY, "PUT", "/@-2/_alias/@.live", "{'filter': {'term': {'price': 2}}}");
        await().atMost(Shop.LIMIT).until(() -> describeReport().contains("pendingAliases\":[{"));
        writer.kill9();
        assertThat(shop.alias("@.live")).containsExactly("@-1");
        toPrimary.fault = (_, _) -> FaultyProxy.DROP;
        toStandby.fault = FaultyProxy.NONE;
        service.startWriter();

        await().atMost(Shop.LIMIT).until(() -> count("@.live") == 300);
        assertThat(shop.get(STANDBY, "/@-2/_alias")).isEqualTo(shop.get(PRIMARY, "/@-2/_alias"));

        // An operator prefers the old index, and the writer leaves the alias there.
        await().pollDelay(Duration.ofSeconds(1)).until(() -> count("@.live") == 300);
        shop.call(STANDBY, "POST", "/_aliases", """
                {'actions': [{'remove': {'index': '@-2', 'alias': '@.live'}},
                             {'add': {'index': '@-1', 'alias': '@.live'}}]}""");
        await().during(Duration.ofSeconds(8)).atMost(Duration.ofSeconds(12)).until(() -> count("@.live") == 200);
    }

    private String describeReport() {
        return shop.get(STANDBY, "/evenkeel-replication/_source/report-@").toString();
    }

    private int count(String name) {
        return shop.get(STANDBY, "/" + name + "/_count").path("count").asInt(-1);
    }

    @Test
    void anIndexThatNobodyRefreshesHasItsNestedDocuments() throws Exception {
        shop.call(PRIMARY, "PUT", "/@", """
                {'settings': {'number_of_replicas': 0, 'refresh_interval': '1h'},
                 'mappings': {'properties': {'parts': {'type': 'nested'}}}}""");
        shop.write("@", IntStream.range(0, 1), 1);
        startService();
        shop.bulk(PRIMARY, "@",
                IntStream.range(0, 300).mapToObj(_ -> "{'index': {}}\n{'parts': [{'a': 1}, {'a': 2}]}"));

        await().during(Duration.ofSeconds(22))
                .atMost(Shop.LIMIT)
                .failFast(() -> !service.read(STANDBY).data().shortfalls().isEmpty())
                .until(() -> true);

        assertThat(describeReport()).contains("\"old\":901");
        assertThat(count("@")).isEqualTo(301);
    }
}
