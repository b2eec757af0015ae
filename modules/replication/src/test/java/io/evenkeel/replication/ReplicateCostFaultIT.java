package io.evenkeel.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.elasticsearch.client.ClusterAccess;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.rewind.Rewind;
import io.evenkeel.replication.rewind.WriteFilter;
import io.evenkeel.replication.rewind.WriteRecovery;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.replication.rules.UnreplicatedWrite;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.LiveReplication;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.replication.testing.ShopFixture;
import io.evenkeel.testkit.elasticsearch.NodeCredentials;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replication sends few requests, overlaps them, and lets no long work delay short work. Cases 227 and 228. */
@Tag("long")
@Tag("replication")
@Tag("on-elasticsearch-8")
@Tag("on-opensearch-3")
final class ReplicateCostFaultIT extends ShopFixture {

    @AutoClose
    private final FaultyProxy source = new FaultyProxy(shop.source);

    @AutoClose
    private final FaultyProxy target = new FaultyProxy(shop.target);

    private final List<String> requests = new CopyOnWriteArrayList<>();

    /** Holds requests back until the test ends. */
    private final CountDownLatch released = new CountDownLatch(1);

    ReplicateCostFaultIT() throws IOException {
        shop.source = source.url();
        shop.target = target.url();
    }

    @AfterEach
    void release() {
        released.countDown();
    }

    private void recordRequestsOf(FaultyProxy cluster) {
        requests.clear();
        cluster.fault = (path, _) -> {
            requests.add(path);
            return 0;
        };
    }

    private long count(String part) {
        return requests.stream().filter(path -> path.contains(part)).count();
    }

    @Test
    void aRoundWithNewWritesSendsFourOrFiveRequestsToTheSourceBesideItsPoll() {
        shop.create("@", 1, "");
        shop.write("@", IntStream.range(0, 10), 1);
        try (var live = new LiveReplication(shop, "@")) {
            live.awaitStatus(ReplicationStatus::isSettled);

            recordRequestsOf(source);
            var polls = ConcurrentHashMap.<Instant>newKeySet();
            for (int round = 0; round < 10; round++) {
                shop.write("@", IntStream.of(round), 2);
                var written = Instant.now();
                live.awaitStatus(status -> {
                    polls.add(status.polledAt());
                    return status.indices().getFirst().hasCaughtUpWith(written);
                });
            }
            // A poll reads the state and the statistics. A round refreshes, searches, and reads both again for
            // durability. Where scripts run, it also measures the new documents.
            int perRound = TwoClusters.hasAllModules() ? 5 : 4;
            assertThat(count("/_refresh")).isEqualTo(10);
            assertThat(requests).hasSizeLessThanOrEqualTo(2 * (polls.size() + 2) + perRound * 10);
        }
    }

    @Test
    void theNextBatchIsReadWhileThisOneIsWritten() {
        shop.create("@", 1, "");
        shop.write("@", IntStream.range(0, 500), 1);
        recordRequestsOf(source);
        var overlapped = new AtomicBoolean();
        target.fault = (path, _) -> {
            if (path.contains("/_bulk") && !overlapped.get()) {
                await().atMost(Duration.ofSeconds(20)).until(() -> count("/_search?") >= 2);
                overlapped.set(true);
            }
            return 0;
        };

        assertThat(LiveReplication.settle(shop, "@").outcome()).isEqualTo(ReplicationStatus.Outcome.CAUGHT_UP);

        assertThat(overlapped).isTrue();
        shop.assertEqual("@");
    }

    @Test
    void bulkRequestsToADistantClusterAreCompressed() {
        target.fault = (_, _) -> {
            Thread.sleep(10);
            return 0;
        };
        shop.create("@", 1, "");
        shop.bulk(PRIMARY, "@",
                IntStream.range(0, 100).mapToObj(_ -> "{'index': {}}\n{'text': '" + "shoe ".repeat(2_000) + "'}"));

        replication.catchUp();

        shop.assertEqual("@");
        assertThat(target.sentBytes).hasValueLessThan(100 * 10_000 / 10);
    }

    @Test
    void manyIndicesShareTheWritesOfTheRegistryAndTheRequestsForTheirAliases() {
        int indices = 30;
        for (int number = 0; number < indices; number++) {
            shop.create("@-" + number, 1, "'aliases': {'@-%1$d-read': {}, '@-%1$d-write': {}}".formatted(number));
        }
        recordRequestsOf(target);
        replication.catchUp();

        assertThat(shop.alias("@-*-read")).hasSize(indices);
        assertThat(count("/_doc/registry?pipeline")).isLessThan(2 * indices);
        assertThat(count("/_aliases")).isLessThan(indices);
    }

    @Test
    void manyShardsWithFewWritesShareTheirReadsOfTheStatistics() {
        int shards = 40;
        shop.create("@", shards, "");
        shop.write("@", IntStream.range(0, 400), 1);
        replication.catchUp();
        try (var live = new LiveReplication(shop, "@")) {
            live.awaitStatus(ReplicationStatus::isSettled);
            source.fault = (path, _) -> {
                requests.add(path);
                Thread.sleep(path.contains("/_stats") ? 200 : 0);
                return 0;
            };
            shop.write("@", IntStream.range(400, 600), 1);
            var written = Instant.now();
            live.awaitStatus(status -> status.indices().getFirst().hasCaughtUpWith(written));

            assertThat(count("/_stats")).isLessThan(shards);
        }
        shop.assertEqual("@");
    }

    @ParameterizedTest
    @ValueSource(ints = {2_500, 60_000})
    void anInitialSyncThatFillsItsLaneDelaysNoIndexThatFollows(int documents) {
        replication.createAndCatchUp(10);
        shop.create("@-large", 5, "");
        shop.write("@-large", IntStream.range(0, documents), 1);
        var held = new AtomicInteger();
        target.fault = (path, _) -> {
            if (path.contains("-large/_bulk")) {
                held.incrementAndGet();
                released.await();
            }
            return 0;
        };
        try (var live = new LiveReplication(shop, "@*")) {
            await().atMost(Shop.LIMIT).until(() -> held.get() == 4);

            shop.change(PRIMARY, "1=2 2=");
            var written = Instant.now();

            live.awaitStatus(status -> status.indices().getFirst().hasCaughtUpWith(written));
            assertThat(held).hasValue(4);
            released.countDown();
        }
    }

    @Test
    void aSlowSearchForDeletesDelaysNoOtherShardOfItsIndex() {
        replication.createAndCatchUp(100);
        source.fault = (path, _) -> {
            if (path.contains("keep_alive") && path.contains("_shards:0")) {
                released.await();
            }
            return 0;
        };
        shop.delete("@", IntStream.range(0, 20));
        var deleted = Instant.now();

        try (var live = new LiveReplication(shop, "@")) {
            var status = live.awaitStatus(now -> now.indices()
                    .stream()
                    .flatMap(index -> index.progress().shards().stream())
                    .anyMatch(shard -> shard.deletesAsOf() != null && shard.deletesAsOf().isAfter(deleted)));

            assertThat(status.indices().getFirst().progress().shards().getFirst().deletesAsOf()).isNull();
            released.countDown();
        }
    }

    @Test
    void aBatchThatTimesOutOnASlowLinkIsSentInSmallerParts() {
        shop.create("@", 1, "");
        var random = new Random(0);
        shop.bulk(PRIMARY, "@", IntStream.range(0, 600)
                .mapToObj(_ -> "{'index': {}}\n{'text': '" + new BigInteger(4_000, random).toString(36) + "'}"));
        target.largestRequest = 150_000;

        replication.catchUp();

        shop.assertEqual("@");
    }

    @Test
    void deletesAreFoundInAnIndexThatAllowsFewTerms() {
        shop.call(PRIMARY, "PUT", "/@", "{'settings': {'max_terms_count': 50}}");
        shop.write("@", IntStream.range(0, 1_500), 1);
        replication.catchUp();
        shop.delete("@", IntStream.of(7));

        replication.catchUp();

        shop.assertEqual("@");
    }

    /** Guessed sequence numbers rarely meet a document here. */
    @Test
    void deletesAreFoundInAShardWhoseNumbersAreMostlyUnused() {
        shop.create("@", 1, "");
        for (int part = 0; part < 10; part++) {
            shop.write("@", IntStream.range(30 * part, 30 * part + 30), 1);
            shop.write("@", IntStream.generate(() -> 1_000).limit(5_000), 1);
        }
        replication.catchUp();
        shop.delete("@", IntStream.of(7, 222));

        replication.catchUp();

        shop.assertEqual("@");
    }

    private Rewind planRewind(ClusterClient active, ClusterClient old) throws Exception {
        var rewind = new Rewind(
                new Clusters(new ReplicatedCluster(active), new ReplicatedCluster(old), 4, InstantSource.system()),
                new ServiceId(shop.name), new Selection(List.of(shop.name + "*"), Set.of()), _ -> {});
        var _ = rewind.plan(List.of(), Progress.NONE, () -> {});
        return rewind;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRewindScansAgainOnlyIfTheOldClusterHasChangedSinceItsPlan(boolean hasChanged) throws Exception {
        shop.create("@", 1, "");
        shop.write("@", IntStream.range(0, 6_000), 1);
        replication.catchUp();
        shop.change(PRIMARY, "1= 2= 3=2");
        try (var active = new ClusterClient(
                new ClusterAccess(List.of(target.url()), RequestCredentials.NONE, NodeCredentials::tls));
                var old = replication.connectAsSuperuser(PRIMARY)) {
            var rewind = planRewind(active, old);
            shop.change(STANDBY, "2=3");
            if (hasChanged) {
                shop.change(PRIMARY, "4=");
            }
            target.largestResponse.set(0);

            rewind.run(Rewind.saving(Instant.now()), () -> {});
        }

        assertThat(target.largestResponse.get() > 100_000).as("it has listed all ids").isEqualTo(hasChanged);
        assertThat(replication.recover(WriteRecovery.Mode.LIST))
                .isEqualTo("1:PENDING 3:PENDING" + (hasChanged ? " 4:PENDING" : ""));
    }

    @Test
    void unreplicatedWritesAreAppliedInBatches() throws Exception {
        replication.createAndCatchUp(1_000);
        shop.write("@", IntStream.range(0, 900), 2);
        shop.delete("@", IntStream.range(900, 1_000));
        shop.change(STANDBY, "5=3 905=3");
        replication.rewind();
        recordRequestsOf(target);
        var states = new TreeMap<UnreplicatedWrite.State, Integer>();

        try (var active = new ClusterClient(
                new ClusterAccess(List.of(target.url()), RequestCredentials.NONE, NodeCredentials::tls));
                var old = replication.connectAsSuperuser(PRIMARY)) {
            new WriteRecovery(new ServiceId(shop.name), new Selection(List.of(shop.name), Set.of()),
                    new ReplicatedCluster(active), new ReplicatedCluster(old), Progress.NONE)
                    .run(WriteRecovery.Mode.APPLY, WriteFilter.ALL,
                            judged -> states.merge(judged.state(), 1, Integer::sum));
        }

        assertThat(states).isEqualTo(Map.of(UnreplicatedWrite.State.APPLIED, 998, UnreplicatedWrite.State.CONFLICT, 1));
        assertThat(requests).hasSizeLessThan(40);
        assertThat(shop.count(STANDBY, "@")).isEqualTo(901);
        assertThat(replication.recover(WriteRecovery.Mode.LIST)).isEqualTo("5:CONFLICT");
    }
}
