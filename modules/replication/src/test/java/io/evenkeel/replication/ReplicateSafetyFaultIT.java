package io.evenkeel.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static io.evenkeel.replication.ReplicationStatus.Outcome.CAUGHT_UP;
import static io.evenkeel.replication.ReplicationStatus.Outcome.INCOMPLETE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.replication.testing.ShopFixture;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNodeSpec;
import io.evenkeel.testkit.process.FreePorts;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Replication never destroys the only copy, and survives its own death. */
@Tag("slow")
@Tag("on-elasticsearch-8")
@Tag("on-whole-opensearch")
final class ReplicateSafetyFaultIT extends ShopFixture {

    @Test
    void otherDataUnderTheSameNameIsRefusedButAnEmptyIndexIsReplaced() {
        shop.write("@", IntStream.of(1), 1);
        shop.write("@-empty", IntStream.of(1), 1);
        shop.call(STANDBY, "PUT", "/@/_doc/own", "{}");
        shop.call(STANDBY, "PUT", "/@-empty", "{'settings': {'number_of_shards': 3}}");

        replication.assertFails(FailureCode.TARGET_OCCUPIED);

        assertThat(shop.documents(STANDBY, "@")).containsOnlyKeys("own");
        assertThat(shop.retired()).isEmpty();
        shop.assertEqual("@-empty");
    }

    @Test
    void swappedUrlsChangeNothingAlsoIfTheOriginalIsGone() {
        assumeTrue(clusters.certificate(PRIMARY).isEmpty(), "the API keys would refuse it");
        replication.createAndCatchUp(10);
        shop.source = shop.url(STANDBY);
        shop.target = shop.url(PRIMARY);
        shop.call(PRIMARY, "DELETE", "/@", "");

        replication.assertFails(FailureCode.SOURCE_IS_COPY);

        assertThat(shop.get(PRIMARY, "/@*")).isEmpty();
        shop.target = shop.source;
        assertThatThrownBy(replication::catchUp).hasMessage(FailureCode.SAME_CLUSTER.name());
    }

    @ParameterizedTest
    @CsvSource({"PUT, own", "PUT, 3", "DELETE, 3"})
    void aForeignWriteStopsItsIndexUntilAnOperatorResyncsIt(String method, String id) {
        replication.createAndCatchUp(10);
        shop.call(STANDBY, method, "/@/_doc/" + id, method.equals("PUT") ? "{'price': 7}" : "");
        var before = shop.documents(STANDBY, "@");
        shop.write("@", IntStream.range(0, 10), 2);

        replication.assertFails(FailureCode.FOREIGN_WRITE);
        assertThat(shop.documents(STANDBY, "@")).isEqualTo(before);

        replication.resync("@", CAUGHT_UP);
        shop.assertEqual("@");
        assertThat(shop.documents(STANDBY, shop.retired().getFirst())).isEqualTo(before);
        replication.resync("@", CAUGHT_UP);
        assertThat(shop.retired()).hasSize(1);
    }

    @Test
    void aSequenceNumberWithoutAnEffectStopsNothing() {
        replication.createAndCatchUp(10);
        shop.bulk(STANDBY, "@", Stream.of("{'delete': {'_id': 'nothing'}}"));
        shop.write("@", IntStream.range(0, 20), 2);

        replication.catchUp();

        shop.assertEqual("@");
    }

    @Test
    void aForeignWriteRightBeforeOurOwnIsNotOverwritten() throws IOException {
        replication.createAndCatchUp(10);
        shop.write("@", IntStream.of(3), 2);
        try (var proxy = new FaultyProxy(shop.target)) {
            shop.target = proxy.url();
            proxy.fault = (path, _) -> path.contains("/_bulk")
                    && shop.call(STANDBY, "PUT", "/@/_doc/3", "{'price': 7}").isEmpty() ? 500 : 0;

            replication.assertFails(FailureCode.FOREIGN_WRITE);
        }

        assertThat(shop.documents(STANDBY, "@").get("3")).hasToString("{\"price\":7}");
    }

    @Test
    void aCopyThatAnotherProgramHasDeletedIsNotCreatedAgain() {
        replication.createAndCatchUp(10);
        shop.call(STANDBY, "DELETE", "/@", "");

        replication.assertFails(FailureCode.FOREIGN_WRITE);

        replication.resync("@", CAUGHT_UP);
        shop.assertEqual("@");
    }

    @ParameterizedTest
    @ValueSource(strings = {"POST /@/_close", "DELETE /@", "DELETE /@ and wait"})
    void aRestoredSourceDoesNotTakeTheNewerDocumentsFromTheTarget(String removal) {
        replication.createAndCatchUp(10);
        shop.call(PRIMARY, "PUT", "/_snapshot/@?verify=false", "{'type': 'fs', 'settings': {'location': '@'}}");
        shop.call(PRIMARY, "PUT", "/_snapshot/@/old?wait_for_completion=true",
                "{'indices': '@', 'include_global_state': false}");
        shop.write("@", IntStream.range(10, 20), 1);
        replication.catchUp();
        var words = List.of(removal.split(" ", -1));
        shop.call(PRIMARY, words.get(0), words.get(1), "");
        if (words.contains("wait")) {
            replication.once(INCOMPLETE);
        }
        shop.call(PRIMARY, "POST", "/_snapshot/@/old/_restore?wait_for_completion=true", "");
        shop.write("@", IntStream.range(100, 150), 1);

        replication.assertFails(FailureCode.SOURCE_LOST_WRITES);

        assertThat(shop.documents(STANDBY, words.contains("wait") ? shop.retired().getFirst() : "@")).hasSize(20);
        replication.resync("@", CAUGHT_UP);
        shop.assertEqual("@");
    }

    @Test
    void anotherClusterAtTheAddressOfTheSourceDeletesNothing() throws IOException {
        replication.createAndCatchUp(10);
        var spec = ElasticsearchNodeSpec.alone("new", "primary", "127.0.0.1", FreePorts.find(), FreePorts.find(), "a");
        var empty = clusters.startAnother(spec);
        try (var proxy = new FaultyProxy(shop.source)) {
            shop.source = proxy.url();
            replication.start();
            replication.awaitFollowing();

            proxy.cluster = empty.url();

            replication.awaitIndex(
                    index -> index.failure() != null && index.failure().code() == FailureCode.SOURCE_REPLACED);
            assertThat(shop.documents(STANDBY, "@")).hasSize(10);
            proxy.cluster = shop.url(PRIMARY);
            shop.write("@", IntStream.of(10), 1);
            shop.awaitEqual("@");
        } finally {
            empty.kill9();
        }
    }

    @Test
    void afterAKillInTheInitialSyncItContinuesWhereItWas() throws Exception {
        shop.create("@", 1, "");
        shop.write("@", IntStream.range(0, 20_000), 1);
        try (var proxy = new FaultyProxy(shop.target)) {
            var bulks = new AtomicInteger();
            shop.target = proxy.url();
            var process = replication.start();
            // The target applies the fifth request, and the process dies before the answer.
            proxy.fault = (path, forward) -> {
                if (path.contains("/_bulk") && bulks.incrementAndGet() == 5) {
                    forward.run();
                    process.kill9();
                    return 500;
                }
                return 0;
            };
            assertThat(process.await(Shop.LIMIT)).isTrue();

            replication.catchUp();
        }

        shop.assertEqual("@");
        assertThat(shop.get(STANDBY, "/@/_stats/indexing").at("/_all/primaries/indexing/index_total").asInt())
                .isBetween(20_000, 25_000);
    }

    @Test
    void theLateWritesOfAFrozenProcessOverwriteNothingAndStopNothing() throws Exception {
        shop.create("@", 1, "");
        shop.write("@", IntStream.range(0, 10), 1);
        replication.catchUp();
        shop.write("@", IntStream.of(1, 2, 10, 11), 2);
        try (var proxy = new FaultyProxy(shop.target)) {
            var late = new CompletableFuture<Runnable>();
            proxy.fault = (path,
                    forward) -> path.contains("/_bulk") && late.complete(forward) ? 504 : late.isDone() ? 504 : 0;
            shop.target = proxy.url();
            var frozen = replication.start();
            var request = late.get(Shop.LIMIT.toSeconds(), TimeUnit.SECONDS);
            frozen.kill9();
            shop.target = shop.url(STANDBY);
            shop.write("@", IntStream.of(1, 10), 3);
            shop.delete("@", IntStream.of(2, 11));
            replication.catchUp();

            request.run();
        }

        assertThat(Shop.differences(shop.documents(PRIMARY, "@"), shop.documents(STANDBY, "@")))
                .containsExactly("11: null and {\"price\":2}");
        replication.catchUp();
        shop.assertEqual("@");
    }

    @Test
    void aDeleteArrivesAfterTheAnswerToItsClaimWasLost() throws IOException {
        replication.createAndCatchUp(10);
        shop.delete("@", IntStream.of(3));
        try (var proxy = new FaultyProxy(shop.target)) {
            var isNext = new AtomicBoolean();
            var isLost = new AtomicBoolean();
            shop.target = proxy.url();
            proxy.fault = (path, forward) -> {
                if (path.contains("if_seq_no") && isNext.get() && !isLost.getAndSet(true)) {
                    forward.run();
                    return 500;
                }
                isNext.compareAndSet(false, path.contains("/_mget"));
                return 0;
            };

            replication.catchUp();

            assertThat(isLost).isTrue();
        }
        shop.assertEqual("@");
    }

    @Test
    void aTemplateOfTheTargetDoesNotFilterTheCopy() {
        shop.call(STANDBY, "PUT", "/_template/@",
                "{'index_patterns': ['@'], 'mappings': {'_source': {'excludes': ['price']}}}");
        shop.write("@", IntStream.of(1), 1);

        replication.catchUp();

        shop.assertEqual("@");
    }

    @Test
    void aStoppedCopyOutlivesItsSourceUntilAPersonPutsItAside() {
        replication.createAndCatchUp(10);
        shop.call(STANDBY, "PUT", "/@/_doc/own", "{}");
        replication.once(INCOMPLETE);
        shop.call(PRIMARY, "DELETE", "/@", "");

        replication.assertFails(FailureCode.FOREIGN_WRITE);

        replication.resync("@", INCOMPLETE);
        assertThat(shop.documents(STANDBY, shop.retired().getFirst())).hasSize(11);
    }

    @Test
    void stateFromANewerVersionIsUsedAndItsUnknownStopIsRespected() {
        replication.createAndCatchUp(10);
        shop.edit(STANDBY, Registry.INDEX, document -> document.put("added", 1));
        shop.change(PRIMARY, "1=2");
        replication.catchUp();

        shop.edit(STANDBY, Registry.INDEX,
                document -> document.putObject("stopped").put("code", "ADDED").put("message", "a new reason"));
        shop.change(PRIMARY, "2=2");

        replication.assertFails(FailureCode.UNKNOWN);
        assertThat(shop.changes(STANDBY, 10)).isEqualTo("1=2");
    }

    @Test
    void unreadableStateInTheSourceDoesNotHideThatTheUrlsAreSwapped() {
        assumeTrue(clusters.certificate(PRIMARY).isEmpty(), "the API keys would refuse it");
        replication.createAndCatchUp(10);
        shop.edit(STANDBY, Registry.INDEX, document -> document.put("links", "another format"));
        shop.call(PRIMARY, "DELETE", "/@", "");
        shop.source = shop.url(STANDBY);
        shop.target = shop.url(PRIMARY);

        replication.assertFails(FailureCode.STATE_UNREADABLE);
        assertThat(shop.get(PRIMARY, "/@*")).isEmpty();
    }

    @Test
    void twoProcessesDoNoHarm() throws IOException {
        shop.create("@", 2, "");
        shop.write("@", IntStream.range(0, 20_000), 1);
        replication.start();
        replication.start();
        for (int round = 0; round < 6; round++) {
            shop.write("@", IntStream.range(100, 2_000), round);
            shop.delete("@", IntStream.of(round));
            shop.awaitEqual("@");
        }
        replication.catchUp();
        shop.call(PRIMARY, "DELETE", "/@", "");
        shop.write("@", IntStream.range(0, 1_000), 1);

        shop.awaitEqual("@");

        replication.assertNeverStopped();
        assertThat(shop.retired()).hasSize(1);
    }
}
