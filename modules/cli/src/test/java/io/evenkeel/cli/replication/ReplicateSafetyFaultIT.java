package io.evenkeel.cli.replication;

import static io.evenkeel.writer.testing.TwoClusters.PRIMARY;
import static io.evenkeel.writer.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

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

/** {@code evenkeel replicate} never destroys the only copy, and survives its own death. */
@Tag("long")
final class ReplicateSafetyFaultIT extends ShopFixture {

    @Test
    void otherDataUnderTheSameNameIsRefusedButAnEmptyIndexIsReplaced() {
        shop.write("@", IntStream.of(1), 1);
        shop.write("@-empty", IntStream.of(1), 1);
        shop.call(STANDBY, "PUT", "/@/_doc/own", "{}");
        shop.call(STANDBY, "PUT", "/@-empty", "{'settings': {'number_of_shards': 3}}");

        assertThat(shop.once(1)).contains("@ is stopped: the target has other data");

        assertThat(shop.documents(STANDBY, "@")).containsOnlyKeys("own");
        assertThat(shop.retired()).isEmpty();
        shop.assertEqual("@-empty");
    }

    @Test
    void swappedUrlsChangeNothingAlsoIfTheOriginalIsGone() {
        assumeTrue(clusters.certificate(PRIMARY).isEmpty(), "the logins would refuse it");
        shop.fillAndReplicate(10);
        shop.source = shop.url(STANDBY);
        shop.target = shop.url(PRIMARY);
        shop.call(PRIMARY, "DELETE", "/@", "");

        assertThat(shop.once(1)).contains("the order of the two URLs");

        assertThat(shop.get(PRIMARY, "/@*")).isEmpty();
        shop.target = shop.source;
        assertThat(shop.once(2)).contains("the same cluster");
    }

    @ParameterizedTest
    @CsvSource({"PUT, own, written document own", "PUT, 3, written document 3", "DELETE, 3, deleted documents"})
    void aForeignWriteStopsItsIndexUntilAPersonRefillsIt(String method, String id, String reason) {
        shop.fillAndReplicate(10);
        shop.call(STANDBY, method, "/@/_doc/" + id, method.equals("PUT") ? "{'price': 7}" : "");
        var before = shop.documents(STANDBY, "@");
        shop.write("@", IntStream.range(0, 10), 2);

        assertThat(shop.once(1)).contains("@ is stopped: another program has " + reason);
        assertThat(shop.documents(STANDBY, "@")).isEqualTo(before);

        shop.once(0, "--refill", "@");
        shop.assertEqual("@");
        assertThat(shop.documents(STANDBY, shop.retired().getFirst())).isEqualTo(before);
        shop.once(0, "--refill", "@");
        assertThat(shop.retired()).hasSize(1);
    }

    @Test
    void aSequenceNumberWithoutAnEffectStopsNothing() {
        shop.fillAndReplicate(10);
        shop.bulk(STANDBY, "@", Stream.of("{'delete': {'_id': 'nothing'}}"));
        shop.write("@", IntStream.range(0, 20), 2);

        shop.once(0);

        shop.assertEqual("@");
    }

    @Test
    void aForeignWriteRightBeforeOurOwnIsNotOverwritten() throws IOException {
        shop.fillAndReplicate(10);
        shop.write("@", IntStream.of(3), 2);
        try (var proxy = new FaultyProxy(shop.target)) {
            shop.target = proxy.url();
            proxy.fault = (path, _) -> path.contains("/_bulk")
                    && shop.call(STANDBY, "PUT", "/@/_doc/3", "{'price': 7}").isEmpty() ? 500 : 0;

            assertThat(shop.once(1)).contains("another program has written document 3");
        }

        assertThat(shop.documents(STANDBY, "@").get("3")).hasToString("{\"price\":7}");
    }

    @Test
    void aCopyThatAnotherProgramHasDeletedIsNotCreatedAgain() {
        shop.fillAndReplicate(10);
        shop.call(STANDBY, "DELETE", "/@", "");

        assertThat(shop.once(1)).contains("another program has deleted the copy");

        shop.once(0, "--refill", "@");
        shop.assertEqual("@");
    }

    @ParameterizedTest
    @ValueSource(strings = {"POST /@/_close", "DELETE /@", "DELETE /@ and wait"})
    void aRestoredSourceDoesNotTakeTheNewerDocumentsFromTheTarget(String removal) {
        shop.fillAndReplicate(10);
        shop.call(PRIMARY, "PUT", "/_snapshot/@?verify=false", "{'type': 'fs', 'settings': {'location': '@'}}");
        shop.call(PRIMARY, "PUT", "/_snapshot/@/old?wait_for_completion=true",
                "{'indices': '@', 'include_global_state': false}");
        shop.write("@", IntStream.range(10, 20), 1);
        shop.once(0);
        var words = List.of(removal.split(" ", -1));
        shop.call(PRIMARY, words.get(0), words.get(1), "");
        if (words.contains("wait")) {
            shop.once(1);
        }
        shop.call(PRIMARY, "POST", "/_snapshot/@/old/_restore?wait_for_completion=true", "");
        shop.write("@", IntStream.range(100, 150), 1);

        assertThat(shop.once(1)).contains("@ is stopped: the source was restored");

        assertThat(shop.documents(STANDBY, words.contains("wait") ? shop.retired().getFirst() : "@")).hasSize(20);
        shop.once(0, "--refill", "@");
        shop.assertEqual("@");
    }

    @Test
    void anotherClusterAtTheAddressOfTheSourceDeletesNothing() throws IOException {
        shop.fillAndReplicate(10);
        var spec = ElasticsearchNodeSpec.alone("new", "primary", "127.0.0.1", FreePorts.find(), FreePorts.find(), "a");
        var empty = clusters.startAnother(spec);
        try (var proxy = new FaultyProxy(shop.source)) {
            shop.source = proxy.url();
            shop.start();
            shop.awaitLog("10 documents in 1 index");

            proxy.cluster = empty.url();

            shop.awaitLog("@ is stopped: the source is another cluster");
            assertThat(shop.documents(STANDBY, "@")).hasSize(10);
            proxy.cluster = shop.url(PRIMARY);
            shop.write("@", IntStream.of(10), 1);
            shop.awaitEqual("@");
        } finally {
            empty.kill9();
        }
    }

    @Test
    void afterAKillInTheFirstFillItContinuesWhereItWas() throws Exception {
        shop.create("@", 1, "");
        shop.write("@", IntStream.range(0, 20_000), 1);
        try (var proxy = new FaultyProxy(shop.target)) {
            var bulks = new AtomicInteger();
            shop.target = proxy.url();
            var process = shop.start();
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

            shop.once(0);
        }

        shop.assertEqual("@");
        assertThat(shop.get(STANDBY, "/@/_stats/indexing").at("/_all/primaries/indexing/index_total").asInt())
                .isBetween(20_000, 25_000);
    }

    @Test
    void theLateWritesOfAFrozenProcessOverwriteNothingAndStopNothing() throws Exception {
        shop.create("@", 1, "");
        shop.write("@", IntStream.range(0, 10), 1);
        shop.once(0);
        shop.write("@", IntStream.of(1, 2, 10, 11), 2);
        try (var proxy = new FaultyProxy(shop.target)) {
            var late = new CompletableFuture<Runnable>();
            proxy.fault = (path,
                    forward) -> path.contains("/_bulk") && late.complete(forward) ? 504 : late.isDone() ? 504 : 0;
            shop.target = proxy.url();
            var frozen = shop.start();
            var request = late.get(Shop.LIMIT.toSeconds(), TimeUnit.SECONDS);
            frozen.kill9();
            shop.target = shop.url(STANDBY);
            shop.write("@", IntStream.of(1, 10), 3);
            shop.delete("@", IntStream.of(2, 11));
            shop.once(0);

            request.run();
        }

        assertThat(Shop.differences(shop.documents(PRIMARY, "@"), shop.documents(STANDBY, "@")))
                .containsExactly("11: null and {\"price\":2}");
        shop.once(0);
        shop.assertEqual("@");
    }

    @Test
    void aDeleteArrivesAfterTheAnswerToItsClaimWasLost() throws IOException {
        shop.fillAndReplicate(10);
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

            shop.once(0);

            assertThat(isLost).isTrue();
        }
        shop.assertEqual("@");
    }

    @Test
    void aTemplateOfTheTargetDoesNotFilterTheCopy() {
        shop.call(STANDBY, "PUT", "/_template/@",
                "{'index_patterns': ['@'], 'mappings': {'_source': {'excludes': ['price']}}}");
        shop.write("@", IntStream.of(1), 1);

        assertThat(shop.once(1)).contains("@ is stopped", "its _source is filtered");

        shop.call(STANDBY, "DELETE", "/_template/@", "");
        shop.once(0, "--refill", "@");
        shop.assertEqual("@");
    }

    @Test
    void aStoppedCopyOutlivesItsSourceUntilAPersonPutsItAside() {
        shop.fillAndReplicate(10);
        shop.call(STANDBY, "PUT", "/@/_doc/own", "{}");
        shop.once(1);
        shop.call(PRIMARY, "DELETE", "/@", "");

        assertThat(shop.once(1)).contains("@ is stopped");

        shop.once(1, "--refill", "@");
        assertThat(shop.documents(STANDBY, shop.retired().getFirst())).hasSize(11);
    }

    @Test
    void twoProcessesDoNoHarm() throws IOException {
        shop.create("@", 2, "");
        shop.write("@", IntStream.range(0, 20_000), 1);
        shop.start();
        shop.start();
        for (int round = 0; round < 6; round++) {
            shop.write("@", IntStream.range(100, 2_000), round);
            shop.delete("@", IntStream.of(round));
            shop.awaitEqual("@");
        }
        shop.once(0);
        shop.call(PRIMARY, "DELETE", "/@", "");
        shop.write("@", IntStream.range(0, 1_000), 1);

        shop.awaitEqual("@");

        assertThat(shop.log()).doesNotContain("is stopped", "ERROR");
        assertThat(shop.retired()).hasSize(1);
    }
}
