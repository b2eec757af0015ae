package io.evenkeel.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.BOTH;
import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.events.json.Json;
import io.evenkeel.replication.testing.LagTrial;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.replication.testing.ShopReplication;
import io.evenkeel.testkit.elasticsearch.ElasticsearchDistribution;
import io.evenkeel.testkit.elasticsearch.ElasticsearchHealth;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNodeSpec;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.FreePorts;
import io.evenkeel.testkit.process.LabException;
import io.evenkeel.testkit.process.LabProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Writes at random, and keeps its own ledger. Meanwhile it breaks the process, and then each cluster of three nodes.
 * Each run has another seed, and {@code -Dseed=N} repeats the writes and the order of the faults.
 */
@Tag("long")
@Tag("replication")
final class ReplicateRandomFaultIT {

    private static final int SHARDS = 3;
    private static final int IDS = 20_000;
    private static final Duration GREEN_WITHIN = Duration.ofMinutes(5);

    private final long seed = Long.getLong("seed", System.currentTimeMillis());
    private final LabProcesses processes = LabProcesses.over(Files.createTempDirectory("evenkeel-replicate"));
    private final ElasticsearchDistribution distribution = ElasticsearchDistribution.unpack(processes.directory());
    private final Map<ClusterId, List<ElasticsearchNode>> nodes =
            Map.of(PRIMARY, startCluster(PRIMARY), STANDBY, startCluster(STANDBY));
    private final Shop shop = new Shop(nodes(PRIMARY).getFirst().url(), nodes(STANDBY).getFirst().url(), processes);
    private final ShopReplication replication = new ShopReplication(shop);
    private final Map<String, JsonNode> ledger = new HashMap<>();
    private final AtomicInteger requests = new AtomicInteger();
    private volatile boolean isDone;
    /** Waits until the load has run for a while. */
    private Runnable progress = () -> awaitRequests(60);
    private @Nullable ChildProcess replicator;

    ReplicateRandomFaultIT() throws IOException {}

    @AfterEach
    void stopEverything() {
        isDone = true;
        processes.close();
    }

    /** The first node is the master, and is never killed. */
    private List<ElasticsearchNode> startCluster(ClusterId cluster) {
        int master = FreePorts.find();
        var all = IntStream.range(0, 3)
                .mapToObj(i -> new ElasticsearchNode(new ElasticsearchNodeSpec(cluster + "-" + i, cluster.value(),
                        "127.0.0.1", FreePorts.find(), i == 0 ? master : FreePorts.find(),
                        i == 0 ? List.of("master", "data", "ingest") : List.of("data"), "zone-" + i, Map.of(),
                        List.of("127.0.0.1:" + master), i == 0 ? List.of(cluster + "-0") : List.of(),
                        2 * ElasticsearchNodeSpec.DEFAULT_HEAP_MB,
                        Map.of("cluster.routing.rebalance.enable", "none",
                                "cluster.fault_detection.follower_check.timeout", "10s",
                                "cluster.fault_detection.leader_check.timeout", "10s", "cluster.follower_lag.timeout",
                                "30s")),
                        distribution, processes))
                .toList();
        all.forEach(ElasticsearchNode::start);
        return all;
    }

    private List<ElasticsearchNode> nodes(ClusterId cluster) {
        return requireNonNull(nodes.get(cluster));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void atTheEndNoDocumentDiffers(boolean hasExternalVersions) throws Exception {
        BOTH.forEach(this::awaitGreen);
        // Without refreshes of its own, so that replication must refresh.
        shop.call(PRIMARY, "PUT", "/@",
                "{'settings': {'number_of_shards': %d, 'refresh_interval': -1}, 'mappings': {'properties': {'parts': {'type': 'nested'}}}}"
                        .formatted(SHARDS));
        var writer = new FutureTask<>(() -> writeAtRandom(hasExternalVersions), true);
        Thread.ofPlatform().daemon().start(writer);
        replicator = replication.start();
        replication.awaitFollowing();

        var faults = new ArrayList<Runnable>(
                List.of(this::killReplicator, this::killReplicator, this::freezeReplicator, this::freezeReplicator));
        BOTH.forEach(cluster -> faults.addAll(List.of(() -> moveShard(cluster), () -> killPrimary(cluster))));
        Collections.shuffle(faults, new Random(seed));
        for (var fault : faults) {
            awaitRequests(40);
            fault.run();
        }
        awaitRequests(40);
        isDone = true;
        writer.get();
        replication.catchUp();

        assertThat(Shop.differences(ledger, shop.documents(STANDBY, "@"))).as("seed %d: %s", seed, shop.log())
                .isEmpty();
        assertThat(Shop.differences(ledger, shop.documents(PRIMARY, "@"))).isEmpty();
        assertThat(ledger).hasSizeGreaterThan(IDS / 4);
        replication.assertNeverStopped();
        replication.keepVersions(hasExternalVersions);
        replication.assertComparesEqual();
    }

    /** The long run of {@link ReplicateLagFaultIT}. Each shard has a replica. */
    @Test
    void eachReportIsTrueAlsoWhileShardsMoveAndReplicasArePromoted() throws Exception {
        BOTH.forEach(this::awaitGreen);
        shop.call(PRIMARY, "PUT", "/@",
                "{'settings': {'number_of_shards': %d, 'refresh_interval': -1}}".formatted(SHARDS));
        var trial = new LagTrial(shop, seed);
        var running = new FutureTask<>(() -> {
            trial.runUntil(() -> isDone);
            return true;
        });
        Thread.ofPlatform().daemon().start(running);
        progress = () -> awaitCompleteTimes(trial, running);

        var faults = new ArrayList<Runnable>();
        BOTH.forEach(cluster -> faults.addAll(List.of(() -> moveShard(cluster), () -> killPrimary(cluster))));
        Collections.shuffle(faults, new Random(seed));
        for (var fault : faults) {
            progress.run();
            fault.run();
        }
        progress.run();
        isDone = true;
        running.get();

        replication.catchUp();
        shop.assertEqual("@");
    }

    private static void awaitCompleteTimes(LagTrial trial, Future<?> running) {
        int wanted = trial.countCompleteTimes() + 4;
        await().atMost(GREEN_WITHIN).until(() -> trial.countCompleteTimes() >= wanted || running.isDone());
    }

    private void writeAtRandom(boolean hasExternalVersions) {
        var random = new Random(seed);
        long offset = 0;
        while (!isDone) {
            var actions = new StringBuilder();
            for (int i = 0; i < 50; i++) {
                int id = random.nextInt(IDS);
                String routing = id % 5 == 0 ? "r" + id % 7 : null;
                String address = "{'_id': '" + id + "'" + (routing == null ? "" : ", 'routing': '" + routing + "'")
                        + (hasExternalVersions ? ", 'version_type': 'external_gte', 'version': " + offset++ : "")
                        + "}}\n";
                String key = id + (routing == null ? "" : "/" + routing);
                if (random.nextInt(10) == 0) {
                    actions.append("{'delete': ").append(address);
                    ledger.remove(key);
                } else {
                    String document = "{'price': %d, 'parts': [{'n': 1}, {'n': 2}], 'field%d': 1}"
                            .formatted(random.nextInt(), requests.get() / 100);
                    actions.append("{'index': ").append(address).append(document).append('\n');
                    ledger.put(key, Json.tree(shop.expand(document)));
                }
            }
            // The same writes can be repeated until all are acknowledged.
            await().pollInSameThread()
                    .atMost(GREEN_WITHIN)
                    .ignoreException(LabException.class)
                    .until(() -> shop.call(PRIMARY, "POST", "/@/_bulk", actions.toString())
                            .path("items")
                            .valueStream()
                            .allMatch(
                                    item -> item.findValue("error") == null || item.findPath("status").asInt() == 409));
            requests.incrementAndGet();
        }
    }

    private void awaitRequests(int count) {
        int wanted = requests.get() + count;
        await().atMost(GREEN_WITHIN).until(() -> requests.get() >= wanted);
    }

    private void awaitGreen(ClusterId cluster) {
        ElasticsearchHealth.awaitGreen(nodes(cluster), GREEN_WITHIN, _ -> {});
    }

    private void killReplicator() {
        requireNonNull(replicator).kill9();
        replicator = replication.start();
        awaitRequests(60);
    }

    /** Another process takes over, and still runs when the frozen one wakes up. */
    private void freezeReplicator() {
        var frozen = requireNonNull(replicator);
        frozen.pause();
        var second = replication.start();
        awaitRequests(100);
        frozen.resume();
        awaitRequests(40);
        second.kill9();
    }

    private List<JsonNode> copies(ClusterId cluster) {
        awaitGreen(cluster);
        return shop.get(cluster, "/_cat/shards/@?format=json&s=shard,prirep").valueStream().toList();
    }

    /** Moves the primary of the first shard to the node that has no copy of it. */
    private void moveShard(ClusterId cluster) {
        var used = copies(cluster).stream().limit(2).map(copy -> copy.path("node").asText()).toList();
        String free = nodes(cluster).stream()
                .map(node -> node.spec().name())
                .filter(name -> !used.contains(name))
                .findFirst()
                .orElseThrow();
        shop.call(cluster, "POST", "/_cluster/reroute",
                "{'commands': [{'move': {'index': '@', 'shard': 0, 'from_node': '%s', 'to_node': '%s'}}]}"
                        .formatted(used.getFirst(), free));
        await().atMost(GREEN_WITHIN).until(() -> copies(cluster).getFirst().path("node").asText().equals(free));
    }

    private void killPrimary(ClusterId cluster) {
        var primaries = copies(cluster).stream()
                .filter(copy -> copy.path("prirep").asText().equals("p"))
                .map(copy -> copy.path("node").asText())
                .toList();
        var node = nodes(cluster).stream()
                .skip(1)
                .filter(each -> primaries.contains(each.spec().name()))
                .findFirst()
                .orElse(null);
        if (node == null) {
            moveShard(cluster);
            killPrimary(cluster);
            return;
        }
        node.kill9();
        progress.run();
        node.start();
        awaitGreen(cluster);
        assertThat(shop.get(cluster, "/_cluster/state/metadata/@").findPath("primary_terms"))
                .anyMatch(term -> term.asInt() > 1);
    }
}
