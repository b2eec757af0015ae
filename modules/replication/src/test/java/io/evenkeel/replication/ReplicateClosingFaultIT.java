package io.evenkeel.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.replication.testing.ShopFixture;
import io.evenkeel.replication.testing.ShopReplication;
import io.evenkeel.replication.testing.Synonyms;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNodeSpec;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A copy follows when its source is closed, opened, or gets a new static setting. It is never left closed. */
@Tag("long")
@Tag("replication")
@Tag("on-elasticsearch-8")
@Tag("on-whole-opensearch")
final class ReplicateClosingFaultIT extends ShopFixture {

    private static final String ANALYZER = "{'analysis.analyzer.own.tokenizer': 'standard'}";

    @BeforeEach
    void allowClose() {
        replication.allowClose();
    }

    /** Unlike synonyms, a file of stop words needs no module. */
    private static void addStopWords(Shop shop, ShopReplication replication) throws IOException {
        shop.call(PRIMARY, "PUT", "/@/_doc/1", "{'name': 'red shoe'}");
        replication.catchUp();
        shop.writeConfigFile(PRIMARY, "@.txt", "red");
        shop.changeStatic(PRIMARY, "@",
                "{'analysis.analyzer.default': {'type': 'standard', 'stopwords_path': '@.txt'}}");
    }

    private String readSettings() {
        return shop.get(STANDBY, "/@/_settings").toString();
    }

    /** Case 223. */
    @Test
    void newSynonymsArriveWithoutAResync() {
        assumeTrue(TwoClusters.hasAllModules(), "synonyms need the module analysis-common");
        shop.call(PRIMARY, "PUT", "/@", Synonyms.definition(Synonyms.inline("tv, television")));
        shop.call(PRIMARY, "PUT", "/@/_doc/1", "{'name': 'television'}");
        replication.catchUp();
        shop.changeStatic(PRIMARY, "@", Synonyms.inline("telly, television"));
        shop.call(PRIMARY, "PUT", "/@/_doc/2", "{'name': 'television'}");

        replication.catchUp();

        assertThat(shop.search(STANDBY, "@", "name:telly")).containsExactly("1", "2");
        assertThat(shop.search(STANDBY, "@", "name:tv")).isEmpty();
        assertThat(shop.retired()).isEmpty();
        replication.assertComparesEqual();
    }

    @Test
    void anAnalyzerIsAddedBeforeTheDocumentsThatNeedItAndIsRemovedWithItsSource() {
        replication.createAndCatchUp(10);
        shop.changeStatic(PRIMARY, "@",
                "{'analysis.analyzer.default': {'type': 'standard', 'stopwords': 'red'}, 'codec': 'best_compression'}");
        shop.call(PRIMARY, "PUT", "/@/_doc/new", "{'name': 'red shoe'}");
        replication.catchUp();
        assertThat(shop.search(STANDBY, "@", "name:red")).isEqualTo(shop.search(PRIMARY, "@", "name:red")).isEmpty();

        shop.changeStatic(PRIMARY, "@",
                "{'analysis.analyzer.default': {'type': null, 'stopwords': null}, 'codec': null}");
        shop.call(PRIMARY, "PUT", "/@/_doc/newer", "{'name': 'red hat'}");
        replication.catchUp();

        assertThat(shop.search(STANDBY, "@", "name:red")).containsExactly("newer");
        assertThat(readSettings()).doesNotContain("analyzer", "codec");
    }

    @Test
    void aCompleteCopyIsClosedAndOpenedWithItsSource() {
        replication.createAndCatchUp(10);
        shop.call(PRIMARY, "POST", "/@/_close?wait_for_active_shards=1", "");

        assertThat(replication.catchUp().indices()).map(IndexStatus::state).containsExactly(IndexStatus.State.CLOSED);
        assertThat(shop.isOpen(STANDBY, "@")).isFalse();

        shop.changeStatic(PRIMARY, "@", ANALYZER);
        shop.change(PRIMARY, "1=2 2=");
        replication.catchUp();
        shop.assertEqual("@");
        replication.assertComparesEqual();
    }

    @Test
    void aCopyThatLacksAWriteIsNotClosedAndIsNotCalledCompleteIfItWasClosedBefore() {
        replication.createAndCatchUp(10);
        shop.change(PRIMARY, "1=2");
        shop.call(PRIMARY, "POST", "/@/_close?wait_for_active_shards=1", "");
        replication.assertFails(FailureCode.INDEX_CLOSED);
        assertThat(shop.isOpen(STANDBY, "@")).isTrue();

        shop.call(STANDBY, "POST", "/@/_close?wait_for_active_shards=1", "");

        replication.assertFails(FailureCode.INDEX_CLOSED);
    }

    @Test
    void aCopyThatAnOperatorHasClosedStaysClosed() {
        replication.createAndCatchUp(10);
        shop.call(STANDBY, "POST", "/@/_close?wait_for_active_shards=1", "");

        replication.assertFails(FailureCode.INDEX_CLOSED);

        assertThat(shop.isOpen(STANDBY, "@")).isFalse();
    }

    @Test
    void theCopyOfAClosedIndexIsKeptWhenThatIsDeleted() {
        replication.createAndCatchUp(10);
        shop.write("@-other", IntStream.of(1), 1);
        shop.call(PRIMARY, "POST", "/@/_close?wait_for_active_shards=1", "");
        replication.catchUp();
        shop.call(PRIMARY, "DELETE", "/@", "");

        replication.catchUp();

        assertThat(shop.retired()).singleElement()
                .satisfies(kept -> assertThat(shop.count(STANDBY, kept)).isEqualTo(10));
    }

    @Test
    void anIndexThatWasClosedInTheOldPrimaryOpensAfterTheRewind() throws Exception {
        replication.createAndCatchUp(10);
        shop.call(PRIMARY, "POST", "/@/_close?wait_for_active_shards=1", "");
        shop.change(STANDBY, "1=2");

        replication.rewind();
        replication.catchUp();

        assertThat(shop.changes(PRIMARY, 10)).isEqualTo("1=2");
    }

    @Test
    void aCopyWithAForeignWriteIsNotClosed() throws IOException {
        replication.createAndCatchUp(10);
        shop.changeStatic(PRIMARY, "@", ANALYZER);
        shop.change(STANDBY, "1=2");

        replication.assertFails(FailureCode.FOREIGN_WRITE);

        assertThat(readSettings()).doesNotContain("analyzer");
    }

    @Test
    void aMissingFileIsFoundWithoutClosingTheCopy() throws IOException {
        addStopWords(shop, replication);
        try (var proxy = new FaultyProxy(shop.target)) {
            shop.target = proxy.url();
            var closes = new AtomicInteger();
            proxy.fault = (path, _) -> {
                closes.addAndGet(path.contains("/_close") ? 1 : 0);
                return 0;
            };
            replication.assertFails(FailureCode.DEFINITION_CONFLICT);
            assertThat(closes).hasValue(0);

            shop.writeConfigFile(STANDBY, "@.txt", "red");
            replication.catchUp();
        }
        assertThat(shop.search(STANDBY, "@", "name:red")).isEmpty();
    }

    @Test
    void aCopyWhoseOldFileIsGoneIsNotClosedBecauseItCouldNotBeOpenedAgain() throws IOException {
        addStopWords(shop, replication);
        var file = shop.writeConfigFile(STANDBY, "@.txt", "red");
        replication.catchUp();
        Files.delete(file);
        shop.changeStatic(PRIMARY, "@", "{'analysis.analyzer.default': {'stopwords_path': null, 'stopwords': 'shoe'}}");

        replication.assertFails(FailureCode.DEFINITION_CONFLICT);

        assertThat(shop.count(STANDBY, "@")).isOne();
    }

    /** The master has the file, so it accepts the settings. The data node then fails to start the shard. */
    @Test
    void aCopyThatFailsToOpenGetsItsOldSettingsBack() throws IOException {
        var master = ElasticsearchNodeSpec.alone(shop.name + "-master", shop.name, "127.0.0.1", FreePorts.find(),
                FreePorts.find(), "a");
        var nodes = clusters.startAnother(List.of(nodeOf(master, "master", master.httpPort(), master.transportPort()),
                nodeOf(master, "data", FreePorts.find(), FreePorts.find())));
        try (var own = new Shop(shop.source, nodes.getFirst().url(), clusters.processes())) {
            var copying = new ShopReplication(own);
            copying.allowClose();
            addStopWords(own, copying);
            own.writeConfigFile(STANDBY, "@.txt", "red");

            assertThat(copying.assertFails(FailureCode.DEFINITION_CONFLICT).message())
                    .contains("has failed in the target");

            assertThat(own.search(STANDBY, "@", "name:red")).containsExactly("1");
            assertThat(own.get(STANDBY, "/@/_settings").toString()).doesNotContain("stopwords_path");
        } finally {
            nodes.forEach(ElasticsearchNode::loseDisk);
        }
    }

    private static ElasticsearchNodeSpec nodeOf(ElasticsearchNodeSpec master, String role, int httpPort,
            int transportPort) {
        return new ElasticsearchNodeSpec(master.clusterName() + "-" + role, master.clusterName(), master.host(),
                httpPort, transportPort, List.of(role), master.zone(), Map.of(), master.seedHosts(),
                role.equals("master") ? master.initialMasterNodes() : List.of(), master.heapMb(), Map.of());
    }

    /** The next process has no option to close, and cannot reach the source. */
    @ParameterizedTest
    @ValueSource(strings = {"/_settings", "/_open"})
    void aCopyThatAKilledProcessHasLeftClosedIsReopenedAlthoughTheSourceIsDead(String killedAt) throws IOException {
        replication.createAndCatchUp(10);
        shop.changeStatic(PRIMARY, "@", ANALYZER);
        try (var proxy = new FaultyProxy(shop.target)) {
            shop.target = proxy.url();
            var process = new CompletableFuture<ChildProcess>();
            proxy.fault = (path, _) -> {
                if (path.contains(killedAt) && !shop.isOpen(STANDBY, "@")) {
                    process.join().kill9();
                    return FaultyProxy.DROP;
                }
                return 0;
            };
            process.complete(replication.start());
            assertThat(process.join().await(Shop.LIMIT)).isTrue();
        }
        assertThat(shop.isOpen(STANDBY, "@")).isFalse();
        shop.target = shop.url(STANDBY);
        shop.source = URI.create("http://127.0.0.1:1");

        assertThatThrownBy(new ShopReplication(shop)::catchUp).hasCauseInstanceOf(ClusterException.class);

        assertThat(shop.count(STANDBY, "@")).isEqualTo(10);
        shop.source = shop.url(PRIMARY);
        replication.catchUp();
        replication.assertComparesEqual();
    }

    @Test
    void aForgedClosureOpensNoIndexOutsideTheSelection() {
        replication.createAndCatchUp(1);
        shop.call(STANDBY, "PUT", "/@-other", "{}");
        shop.call(STANDBY, "POST", "/@-other/_close", "");
        String uuid = shop.get(STANDBY, "/@-other/_settings").findPath("uuid").asText();
        shop.edit(STANDBY, Registry.INDEX, document -> {
            if (document.has("closures")) {
                document.withObjectProperty("closures")
                        .putObject(shop.name + "-other")
                        .put("uuid", uuid)
                        .put("at", "2027-01-01T00:00:00Z")
                        .put("undo", "x");
            }
        });

        replication.of("@*,-@-other").catchUp();

        assertThat(shop.isOpen(STANDBY, "@-other")).isFalse();
    }
}
