package io.evenkeel.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static io.evenkeel.replication.ReplicationStatus.Outcome.CAUGHT_UP;
import static io.evenkeel.replication.ReplicationStatus.Outcome.INCOMPLETE;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.FaultyProxy.Answer;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.replication.testing.ShopFixture;
import io.evenkeel.testkit.elasticsearch.Indices;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replication when the source loses data, or only seems to. */
@Tag("slow")
@Tag("on-elasticsearch-8")
@Tag("on-whole-opensearch")
final class ReplicateLossFaultIT extends ShopFixture {

    @Test
    void aShardThatLosesItsHistoryStopsItsIndexAndTheTargetKeepsItsDocuments() {
        replication.createAndCatchUp(100);
        var before = shop.documents(STANDBY, "@");
        shop.call(PRIMARY, "POST", "/_cluster/reroute", """
                {'commands': [
                 {'cancel': {'index': '@', 'shard': 0, 'node': 'primary', 'allow_primary': true}},
                 {'allocate_empty_primary': {'index': '@', 'shard': 0, 'node': 'primary',
                                             'accept_data_loss': true}}]}""");
        shop.call(PRIMARY, "GET", "/_cluster/health/@?wait_for_status=green", "");
        assertThat(shop.documents(PRIMARY, "@")).hasSizeBetween(1, 99);
        // The empty shard passes the sequence numbers that were copied.
        shop.write("@", IntStream.range(100, 400), 2);

        replication.assertFails(FailureCode.SOURCE_LOST_WRITES);

        assertThat(shop.documents(STANDBY, "@")).isEqualTo(before);
    }

    @Test
    void aFullDiskExpiresAnOldCopyAtOnceButOnlyBesideACompleteSuccessor() throws IOException {
        replication.createAndCatchUp(100);
        try (var proxy = new FaultyProxy(shop.target)) {
            shop.target = proxy.url();
            fillDisk(proxy, 99);
            shop.call(PRIMARY, "DELETE", "/@", "");
            replication.once(INCOMPLETE);
            assertThat(shop.retired()).as("without a successor").hasSize(1);

            shop.write("@", IntStream.range(0, 49), 2);
            replication.catchUp();
            assertThat(shop.retired()).as("beside less than half of the documents").hasSize(1);

            fillDisk(proxy, 85);
            shop.write("@", IntStream.of(49), 2);
            replication.catchUp();
            assertThat(shop.retired()).as("with enough space").hasSize(1);

            fillDisk(proxy, 86);
            replication.catchUp();
        }
        assertThat(shop.retired()).isEmpty();
        shop.assertEqual("@");
    }

    /** A frozen node is always full, but holds no copy. */
    private void fillDisk(FaultyProxy proxy, int percent) {
        String node = "{'roles': ['%s'], 'fs': {'total': {'total_in_bytes': 100, 'available_in_bytes': %d}}}";
        proxy.answers.put("/_nodes/stats/fs",
                new Answer(200,
                        shop.expand("{'nodes': {'a': %s, 'b': %s, 'c': %s}}".formatted(node.formatted("data", 90),
                                node.formatted("data_content", 100 - percent), node.formatted("data_frozen", 5)))));
    }

    @Test
    void aNodeWithAnOlderClusterStateDoesNotMakeANewIndexLookDeleted() throws IOException {
        var outdated = recordAnswersWithoutTheIndex();
        replication.createAndCatchUp(10);
        try (var proxy = new FaultyProxy(shop.source)) {
            shop.source = proxy.url();
            replication.start();
            replication.awaitFollowing();

            proxy.answers.putAll(outdated);

            replication.awaitStatus(
                    status -> status.failure() != null && status.failure().code() == FailureCode.TRANSIENT);
            proxy.answers.clear();
            shop.write("@", IntStream.of(10), 1);
            shop.awaitEqual("@");
        }
        assertThat(shop.retired()).isEmpty();
    }

    @Test
    void aNewProcessDoesNotTrustAClusterStateFromBeforeTheIndex() throws IOException {
        var outdated = recordAnswersWithoutTheIndex();
        replication.createAndCatchUp(10);
        try (var proxy = new FaultyProxy(shop.source)) {
            var polls = new AtomicInteger();
            shop.source = proxy.url();
            proxy.answers.putAll(outdated);
            proxy.fault = (path, _) -> {
                if (path.startsWith("/_cluster/state") && polls.incrementAndGet() == 8) {
                    proxy.answers.clear();
                }
                return 0;
            };

            replication.catchUp();
        }
        assertThat(shop.retired()).isEmpty();
    }

    /** A node that lags would give them later. */
    private Map<String, Answer> recordAnswersWithoutTheIndex() {
        return Map.of("/_cluster/state", record("/_cluster/state/version,blocks,metadata/@*"),
                shop.expand("/@/_settings"), record("/@/_settings"));
    }

    private Answer record(String path) {
        return Answer.of(Indices.send(shop.url(PRIMARY), "GET", shop.expand(path), ""));
    }

    @Test
    void a503AtTheFirstPollIsRetried() throws IOException {
        String failing = "/_cluster/state";
        shop.write("@", IntStream.range(0, 10), 1);
        try (var source = new FaultyProxy(shop.source); var target = new FaultyProxy(shop.target)) {
            var toSource = new AtomicInteger();
            var toTarget = new AtomicInteger();
            shop.source = source.url();
            shop.target = target.url();
            source.fault = (path, _) -> path.startsWith(failing) && toSource.incrementAndGet() <= 2 ? 503 : 0;
            target.fault = (path, _) -> path.startsWith(failing) && toTarget.incrementAndGet() <= 2 ? 503 : 0;

            replication.catchUp();
        }

        shop.assertEqual("@");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aKillAtTheCloneOfARebuildLosesNeitherCopy(boolean isCloned) throws IOException {
        replication.createAndCatchUp(100);
        var before = shop.documents(STANDBY, "@");
        try (var proxy = new FaultyProxy(shop.target)) {
            shop.target = proxy.url();
            var process = replication.start();
            proxy.fault = (path, forward) -> {
                if (!path.contains("/_clone")) {
                    return 0;
                }
                if (isCloned) {
                    forward.run();
                }
                process.kill9();
                return 500;
            };
            shop.call(PRIMARY, "DELETE", "/@", "");
            shop.write("@", IntStream.range(0, 30), 2);
            assertThat(process.await(Shop.LIMIT)).isTrue();
        }
        assertThat(shop.retired()).hasSize(isCloned ? 1 : 0);
        shop.target = shop.url(STANDBY);

        replication.catchUp();

        shop.assertEqual("@");
        assertThat(shop.retired()).hasSize(1);
        assertThat(shop.documents(STANDBY, shop.retired().getFirst())).isEqualTo(before);
    }

    /** The steps of "Get a deleted index back" in replicate.md. */
    @Test
    void theDocumentedStepsBringADeletedIndexBack() throws IOException {
        replication.createAndCatchUp(100);
        var before = shop.documents(PRIMARY, "@");
        shop.call(PRIMARY, "DELETE", "/@", "");
        replication.once(INCOMPLETE);

        String old = shop.get(STANDBY, "/_cat/indices/evenkeel-retired-@*?expand_wildcards=all&format=json")
                .at("/0/index")
                .asText();
        shop.call(STANDBY, "POST", "/" + old + "/_clone/@-rescued",
                "{'settings': {'index.hidden': null, 'index.blocks.write': null}}");
        copyBack("@-rescued");
        shop.call(PRIMARY, "PUT", "/@-rescued/_alias/@", "");
        assertThat(shop.documents(PRIMARY, "@")).isEqualTo(before);
        shop.write("@", IntStream.of(100), 2);
        replication.resync("@-rescued", CAUGHT_UP);
        assertThat(shop.retired()).hasSize(2).allSatisfy(copy -> shop.call(STANDBY, "DELETE", "/" + copy, ""));

        shop.delete("@", IntStream.of(1));
        assertThat(replication.catchUp().retired()).isEmpty();
        assertThat(shop.alias("@")).containsExactly("@-rescued");
        shop.assertEqual("@");
    }

    /** Through proxies, because the API keys of a secured cluster allow only one direction. */
    private void copyBack(String index) throws IOException {
        try (var standby = new FaultyProxy(shop.url(STANDBY)); var primary = new FaultyProxy(shop.url(PRIMARY))) {
            shop.source = standby.url();
            shop.target = primary.url();
            replication.of(index).catchUp();
        }
        shop.source = shop.url(PRIMARY);
        shop.target = shop.url(STANDBY);
    }
}
