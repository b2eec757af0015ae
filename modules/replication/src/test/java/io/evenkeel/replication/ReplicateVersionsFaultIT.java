package io.evenkeel.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.replication.rewind.WriteRecovery;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.replication.testing.ShopFixture;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application that writes with external versions gets the same answers from the copy as from its source. */
@Tag("slow")
@Tag("on-whole-opensearch")
@Tag("on-elasticsearch-8")
final class ReplicateVersionsFaultIT extends ShopFixture {

    private static final int IDS = 200;

    private final Random random = new Random(Long.getLong("seed", 0));
    /** The highest version of each document, as one cluster would have it. */
    private final Map<Integer, Long> ledger = new HashMap<>();
    private long offset;

    private record Change(int id, long version) {}

    /** Checks the status of each write against the ledger. */
    private void send(ClusterId cluster, List<Change> changes) {
        String body = changes.stream()
                .map(change -> "{'index': {'_id': '%d', 'version_type': 'external', 'version': %d}}\n{'price': %2$d}\n"
                        .formatted(change.id(), change.version()))
                .collect(Collectors.joining());
        var items = shop.call(cluster, "POST", "/@/_bulk", body).path("items");
        for (int i = 0; i < changes.size(); i++) {
            var change = changes.get(i);
            var known = ledger.get(change.id());
            int expected = known == null ? 201 : known < change.version() ? 200 : 409;
            assertThat(items.path(i).at("/index/status").asInt()).as("%s after %s", change, known).isEqualTo(expected);
            ledger.merge(change.id(), change.version(), Math::max);
        }
    }

    /** Uses Kafka's offsets as versions. */
    private List<Change> consume(int count) {
        return IntStream.range(0, count).mapToObj(_ -> new Change(random.nextInt(IDS), offset++)).toList();
    }

    private void load(int documents, IntToLongFunction version) {
        send(PRIMARY, IntStream.range(0, documents).mapToObj(id -> new Change(id, version.applyAsLong(id))).toList());
    }

    private Map<Integer, Long> readVersions(ClusterId cluster) {
        shop.call(cluster, "POST", "/@/_refresh", "");
        var versions = new TreeMap<Integer, Long>();
        for (JsonNode hit : shop.get(cluster, "/@/_search?size=10000&version=true&_source=false").at("/hits/hits")) {
            versions.put(hit.path("_id").asInt(), hit.path("_version").asLong());
        }
        return versions;
    }

    private boolean catchUpKeepsVersions() {
        var status = replication.catchUp();
        assertThat(status.warnings()).isEmpty();
        return status.indices().getFirst().progress().keepsVersions();
    }

    @Test
    void eachWriteGetsTheStatusThatOneClusterWouldGiveThroughAFailoverAndAFailback() throws Exception {
        shop.create("@", 2, "");
        var first = consume(3_000);
        send(PRIMARY, first);
        assertThat(catchUpKeepsVersions()).isTrue();
        var replicated = new HashMap<>(ledger);
        var unreplicated = consume(150);
        send(PRIMARY, unreplicated);
        ledger.putAll(replicated);

        send(STANDBY, first.subList(2_700, 3_000));
        send(STANDBY, unreplicated.subList(0, 20));
        replication.rewind();
        assertThat(catchUpKeepsVersions()).isTrue();
        assertThat(readVersions(PRIMARY)).isEqualTo(ledger);
        replication.assertComparesEqual();
        replication.rewind();

        send(PRIMARY, unreplicated);
        assertThat(catchUpKeepsVersions()).isTrue();
        assertThat(readVersions(STANDBY)).isEqualTo(ledger);
        assertThat(shop.get(PRIMARY, "/@/_settings").toString()).doesNotContain("gc_deletes");
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void aRecoveredWriteHasItsVersion() throws Exception {
        shop.create("@", 2, "");
        load(20, id -> 100);
        replication.catchUp();
        send(PRIMARY, List.of(new Change(1, 200), new Change(50, 300)));
        shop.call(PRIMARY, "PUT", "/@/_doc/2?version_type=external&version=400", "{'price': 100}");
        ledger.put(2, 400L);
        replication.rewind();
        replication.catchUp();
        assertThat(replication.recover(WriteRecovery.Mode.LIST)).isEqualTo("1:PENDING 2:PENDING 50:MISSING");

        replication.recover(WriteRecovery.Mode.CREATE);
        replication.catchUp();

        assertThat(readVersions(STANDBY)).isEqualTo(ledger).isEqualTo(readVersions(PRIMARY));
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void anExistingCopyGetsItsVersionsAndCompareShowsTheDifferenceUntilThen() {
        shop.create("@", 3, "");
        load(5_000, id -> id);
        replication.keepVersions(false);
        assertThat(catchUpKeepsVersions()).isFalse();
        replication.assertComparesEqual();
        replication.keepVersions(null);
        var result = replication.compareDocuments().getFirst();
        assertThat(result.differing()).isEqualTo(4_999);
        assertThat(result.examples().getFirst()).contains("has version 1 in standby");

        assertThat(catchUpKeepsVersions()).isTrue();

        assertThat(readVersions(STANDBY)).isEqualTo(ledger);
        replication.assertComparesEqual();
        shop.delete("@", IntStream.range(0, 50).map(id -> id * 97));
        replication.catchUp();
        shop.assertEqual("@");
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void aSingleSkippedNumberIsEnoughAndHoldsForAllShards() {
        shop.create("@", 3, "");
        load(6_000, id -> id == 5_000 ? 3 : 1);

        assertThat(catchUpKeepsVersions()).isTrue();
        assertThat(readVersions(STANDBY)).isEqualTo(ledger);
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void aCounterIsRecognizedAlsoIfEachPassReadsOneDocument() {
        shop.create("@", 1, "");
        for (int id = 0; id < 3; id++) {
            send(PRIMARY, List.of(new Change(id, id + 1)));
            replication.catchUp();
        }

        assertThat(readVersions(STANDBY)).isEqualTo(ledger);
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void aCounterOfEachDocumentNeedsTheOption() {
        shop.create("@", 1, "");
        IntStream.rangeClosed(1, 3).forEach(version -> load(20, _ -> version));
        assertThat(catchUpKeepsVersions()).isFalse();

        replication.keepVersions(true);
        replication.catchUp();
        replication.keepVersions(null);

        assertThat(catchUpKeepsVersions()).isTrue();
        assertThat(readVersions(STANDBY)).isEqualTo(ledger);
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void aBusyIndexWithInternalVersionsIsNeverRecognized() throws Exception {
        shop.create("@", 1, "");
        shop.write("@", IntStream.range(0, 5_000), 0);
        replication.start();
        for (int round = 1; round < 100; round++) {
            shop.write("@", random.ints(300, 0, round % 2 == 0 ? 5_000 : 10), round);
        }
        shop.awaitEqual("@");

        assertThat(replication.readStatuses()).flatMap(ReplicationStatus::indices)
                .noneMatch(index -> index.progress().keepsVersions());
        assertThat(catchUpKeepsVersions()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("long")
    @Tag("replication")
    void aDocumentThatIsCreatedAgainGetsItsLowerVersionIfTheTargetAllowsThat(boolean allows) throws Exception {
        shop.create("@", 1, "");
        load(2, _ -> 100);
        replication.catchUp();
        shop.call(PRIMARY, "PUT", "/@/_settings", "{'gc_deletes': -1}");
        shop.change(PRIMARY, "0= 1=");
        ledger.clear();
        load(2, _ -> 7);
        shop.call(PRIMARY, "PUT", "/@/_settings", "{'gc_deletes': null}");

        try (var proxy = new FaultyProxy(shop.target)) {
            shop.target = proxy.url();
            proxy.fault = (path, _) -> !allows && path.equals(shop.expand("/@/_settings")) ? 400 : 0;
            assertThat(replication.catchUp().warnings()).hasSize(allows ? 0 : 1);
        }

        shop.assertEqual("@");
        assertThat(readVersions(STANDBY).equals(ledger)).isEqualTo(allows);
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void aWriterThatIsFrozenAcrossAFailoverOverwritesNoNewerWrite() throws Exception {
        shop.create("@", 1, "");
        load(IDS, id -> id + 10);
        offset = 1_000;
        replication.catchUp();
        var replicated = new HashMap<>(ledger);
        var isFrozen = new AtomicBoolean();
        var thaw = new CompletableFuture<Void>();
        var hasArrived = new AtomicBoolean();
        var late = consume(100);
        send(PRIMARY, late);
        ledger.putAll(replicated);
        try (var proxy = new FaultyProxy(shop.target)) {
            shop.target = proxy.url();
            proxy.fault = (path, forward) -> {
                if (path.startsWith(shop.expand("/@/_bulk")) && !isFrozen.getAndSet(true)) {
                    thaw.join();
                    forward.run();
                    hasArrived.set(true);
                    return FaultyProxy.DROP;
                }
                return 0;
            };
            var process = replication.start();
            await().atMost(Shop.LIMIT).untilTrue(isFrozen);
            process.pause();
            shop.target = proxy.cluster;

            send(STANDBY, consume(100));
            replication.rewind();
            thaw.complete(null);
            await().atMost(Shop.LIMIT).untilTrue(hasArrived);
            process.resume();

            replication.catchUp();
            process.kill9();
        }
        var versions = readVersions(STANDBY);
        assertThat(versions).as("some late writes were applied").isNotEqualTo(ledger).isEqualTo(readVersions(PRIMARY));
        ledger.forEach((id, version) -> assertThat(versions.get(id)).isGreaterThanOrEqualTo(version));
        shop.assertEqual("@");
    }
}
