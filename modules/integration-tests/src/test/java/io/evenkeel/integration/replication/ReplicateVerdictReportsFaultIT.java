package io.evenkeel.integration.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.data.DataVerdict;
import io.evenkeel.core.facts.ReplicationReading.State;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.testkit.process.ChildProcess;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The verdict follows what clients would find in the standby, however an application rebuilds its indices. */
@Tag("long")
@Tag("replication")
final class ReplicateVerdictReportsFaultIT extends ShopServiceFixture {

    private static final String LIVE = "'aliases': {'@.live': {}}";
    /** Replication refuses an index with this mapping. */
    private static final String FILTERED = "'mappings': {'_source': {'excludes': ['secret']}}";
    private static final Duration BEYOND_MAX_LAG = Duration.ofSeconds(18);

    @AutoClose
    private FaultyProxy standby;

    @BeforeEach
    void startProxy() throws IOException {
        standby = new FaultyProxy(shop.target);
        shop.target = standby.url();
    }

    private void fill(String index, String definition) {
        shop.create(index, 1, definition);
        shop.write(index, IntStream.range(0, 500), 1);
    }

    /** Returns the writer, when the standby is ready. */
    private ChildProcess start(String entry) throws IOException, InterruptedException {
        service = new ShopService(shop, clusters, broker.bootstrapServers(), registry.url());
        service.editIndices("{syncedBy: replication, maxLag: 15s, " + entry + "}");
        var writer = service.startWriter();
        service.awaitCaughtUp(STANDBY);
        awaitVerdict(DataVerdict.CaughtUp.class, Shop.LIMIT);
        return writer;
    }

    private void changeAliases(String actions) {
        shop.call(PRIMARY, "POST", "/_aliases", "{'actions': [" + actions + "]}");
    }

    private void stallCopying() {
        standby.fault = (path, _) -> path.contains("/_bulk") ? 429 : 0;
    }

    /** Zero if the standby does not know the name. */
    private int countInStandby(String name) {
        shop.get(STANDBY, "/" + name + "/_refresh");
        return shop.get(STANDBY, "/" + name + "/_count").path("count").asInt();
    }

    private void assertVerdict(Class<? extends DataVerdict> expected) {
        var verdict = service.judge(STANDBY, null);
        assertThat(verdict)
                .as("%s; the standby finds %d documents through %s; %s", verdict, countInStandby("@.live"),
                        shop.alias("@.live"), service.read(STANDBY))
                .isInstanceOf(expected);
    }

    private void awaitVerdict(Class<? extends DataVerdict> expected, Duration limit) {
        await().atMost(limit).pollInterval(Duration.ofMillis(500)).untilAsserted(() -> assertVerdict(expected));
    }

    /** Waits for a report from a poll of the source that began after this call. */
    private void awaitPoll() {
        var began = Instant.now().plusSeconds(1);
        await().atMost(Shop.LIMIT)
                .until(() -> service.read(STANDBY)
                        .data()
                        .lags()
                        .stream()
                        .anyMatch(lag -> lag.writesAsOf().isAfter(began))
                        || service.read(STANDBY).data().checkedAt().isAfter(began.plusSeconds(2)));
    }

    private void awaitAlias(String... indices) {
        await().untilAsserted(() -> assertThat(shop.alias("@.live")).containsExactlyInAnyOrder(indices));
    }

    private void assertBlockedUntilCopied(String name, int documents) {
        awaitPoll();
        assertThat(countInStandby(name)).isLessThan(documents * 9 / 10);
        assertVerdict(DataVerdict.Behind.class);

        standby.fault = FaultyProxy.NONE;
        awaitVerdict(DataVerdict.CaughtUp.class, Duration.ofSeconds(30));
        assertThat(countInStandby(name)).isEqualTo(documents);
    }

    /** The swap is from https://github.com/open-metadata/OpenMetadata/pull/28667. */
    @Test
    void anAliasThatTakesTheNameOfItsOldIndexBlocksUntilTheNestedRebuildIsCopied() throws Exception {
        fill("@.live", "");
        var writer = start("name: '@*'");
        shop.create("@-v2", 2, "'mappings': {'properties': {'parts': {'type': 'nested'}}}");
        changeAliases("{'remove_index': {'index': '@.live'}}, {'add': {'index': '@-v2', 'alias': '@.live'}}");
        awaitAlias("@-v2");
        String document = "{'index': {'_id': '%d'}}\n{'parts': [{'a': 1}, {'a': 2}, {'a': 3}]}";
        shop.bulk(PRIMARY, "@.live", IntStream.range(0, 400).mapToObj(id -> document.formatted(id % 200)));
        shop.awaitEqual("@.live");

        stallCopying();
        shop.bulk(PRIMARY, "@.live", IntStream.range(200, 500).mapToObj(document::formatted));
        awaitPoll();
        writer.kill9();
        service.startWriter();

        assertBlockedUntilCopied("@.live", 500);
    }

    @Test
    void anAliasOfTwoIndicesThatMovesBeforeTheyHaveDocumentsBlocksUntilTheyAreCopied() throws Exception {
        fill("@-de-v1", LIVE);
        fill("@-en-v1", LIVE);
        start("name: '@*'");
        shop.create("@-de-v2", 1, "");
        shop.create("@-en-v2", 1, "");
        changeAliases("{'remove': {'index': '@-*-v1', 'alias': '@.live'}},"
                + "{'add': {'index': '@-*-v2', 'alias': '@.live'}}");
        awaitAlias("@-de-v2", "@-en-v2");

        stallCopying();
        shop.write("@-de-v2", IntStream.range(0, 500), 2);
        shop.write("@-en-v2", IntStream.range(0, 500), 2);

        assertBlockedUntilCopied("@.live", 1_000);
    }

    @Test
    void anAliasThatReturnsInTwoStepsToItsEmptiedIndexBlocksUntilTheNewDocumentsAreCopied() throws Exception {
        fill("@-blue", LIVE);
        fill("@-green", "");
        start("name: '@*', aliasesOnly: true");
        changeAliases("{'remove': {'index': '@-blue', 'alias': '@.live'}},"
                + "{'add': {'index': '@-green', 'alias': '@.live'}}");
        awaitAlias("@-green");
        shop.delete("@-blue", IntStream.range(0, 500));
        shop.awaitEqual("@-blue");
        changeAliases("{'add': {'index': '@-blue', 'alias': '@.live'}}");
        awaitAlias("@-blue", "@-green");
        changeAliases("{'remove': {'index': '@-green', 'alias': '@.live'}}");
        awaitAlias("@-blue");

        stallCopying();
        shop.write("@.live", IntStream.range(0, 500), 2);

        assertBlockedUntilCopied("@.live", 500);
    }

    /** Deleting the old index after the swap is from https://github.com/elastic/elasticsearch/issues/69860. */
    @Test
    void anAliasThatMovesToAnExcludedIndexBlocksAlsoIfItsOldIndexIsDeleted() throws Exception {
        fill("@-v1", LIVE);
        fill("@-orders", "");
        start("name: '@*,-@-tmp-*'");
        shop.write("@-tmp-v2", IntStream.range(0, 900), 2);

        changeAliases("{'remove_index': {'index': '@-v1'}}, {'add': {'index': '@-tmp-v2', 'alias': '@.live'}}");

        awaitVerdict(DataVerdict.Behind.class, BEYOND_MAX_LAG);
        assertThat(countInStandby("@.live")).isLessThan(900);
    }

    @Test
    void aRefusedRebuildBlocksOnlyOnceItHasTheAliasAlsoAfterAKillOfTheWriter() throws Exception {
        fill("@-v1", LIVE);
        var writer = start("name: '@*', aliasesOnly: true");
        shop.create("@-v2", 1, FILTERED);
        shop.write("@-v2", IntStream.range(0, 900), 2);
        service.awaitState(STANDBY, State.REFUSED);
        awaitPoll();
        assertVerdict(DataVerdict.CaughtUp.class);

        changeAliases("{'remove_index': {'index': '@-v1'}}, {'add': {'index': '@-v2', 'alias': '@.live'}}");
        var limit = Instant.now().plus(BEYOND_MAX_LAG);
        awaitPoll();
        writer.kill9();
        service.startWriter();

        await().atMost(Shop.LIMIT).until(() -> service.read(STANDBY).data().checkedAt().isAfter(limit));
        assertThat(countInStandby("@.live")).isLessThan(900);
        assertVerdict(DataVerdict.Behind.class);
    }

    @Test
    void rolloversOfAnAliasWithoutAWriteIndexBlockNothingWhileAFewWritesArePending() throws Exception {
        fill("@-000001", LIVE);
        start("name: '@*'");
        for (int next = 2; next <= 4; next++) {
            shop.call(PRIMARY, "POST", "/@.live/_rollover", "");
            awaitAlias("@-00000" + next);
            shop.call(PRIMARY, "DELETE", "/@-00000" + (next - 1), "");
            stallCopying();
            shop.write("@.live", IntStream.range(0, 20), next);
            awaitPoll();

            assertVerdict(DataVerdict.CaughtUp.class);
            standby.fault = FaultyProxy.NONE;
            shop.awaitEqual("@.live");
        }
    }

    @Test
    void aRestoreOfAStoppedIndexInTheSourceIsReportedAsALoss() throws Exception {
        fill("@", LIVE);
        shop.call(PRIMARY, "PUT", "/_snapshot/@", "{'type': 'fs', 'settings': {'location': '@'}}");
        shop.call(PRIMARY, "PUT", "/_snapshot/@/old?wait_for_completion=true", "{'indices': '@'}");
        shop.write("@", IntStream.range(500, 900), 1);
        start("name: '@*'");
        shop.change(STANDBY, "1=3");
        shop.change(PRIMARY, "1=2");
        service.awaitState(STANDBY, State.WRITTEN);

        shop.call(PRIMARY, "DELETE", "/@", "");
        shop.call(PRIMARY, "POST", "/_snapshot/@/old/_restore?wait_for_completion=true", "{'indices': '@'}");

        await().atMost(BEYOND_MAX_LAG)
                .untilAsserted(
                        () -> assertThat(service.read(STANDBY).state())
                                .as("%d documents, %s, %s", countInStandby("@"), service.judge(STANDBY, null),
                                        service.read(STANDBY))
                                .isEqualTo(State.SOURCE_LOST));
        assertThat(countInStandby("@")).isEqualTo(900);
    }
}
