package io.evenkeel.integration.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.replication.testing.ClientJudge;
import io.evenkeel.replication.testing.Operation;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNodeSpec;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.FreePorts;
import io.evenkeel.testkit.process.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Breaks real servers in a random order while an application writes, and checks each verdict against the application's
 * own ledger. "Ready" must mean that the standby has the data, and a standby that clearly has the data must become
 * ready. Each run has another seed, and {@code -Dseed=N} repeats the order. {@link VerdictOperationsFaultIT} changes
 * indices and aliases instead.
 */
@Tag("long")
@Tag("verdict")
final class VerdictRandomFaultIT extends ShopServiceFixture {

    /** An alias whose index is rebuilt. */
    private static final String LIVE = "@.live";
    /** An index without an alias, like that of the current day. */
    private static final String LOG = "@-log";
    /** An index that gets no writes. */
    private static final String ITEMS = "@-items";
    private static final int DOCUMENTS = 1_500;
    /** Long enough for a lag to exceed {@code maxLag}, and for a wrong refusal to last too long. */
    private static final Duration LONG = Duration.ofSeconds(45);
    private static final String REBUILT = "{name: '@-v*', syncedBy: replication, maxLag: 20s, aliasesOnly: true}";
    private static final List<String> ENTRIES = List.of(
            REBUILT + ", {name: '@-*,-@-tmp-*', syncedBy: replication, maxLag: 20s}",
            "{name: '@-log', syncedBy: replication, maxLag: 20s}, {name: '@-i*', syncedBy: replication, maxLag: 19s}, "
                    + REBUILT);

    private interface Step {
        void run() throws Exception;
    }

    private final long seed = Long.getLong("seed", System.currentTimeMillis());
    private final List<ElasticsearchNode> primary = startPrimary();
    private final ElasticsearchNode master = primary.getFirst();
    private final ElasticsearchNode dataNode = primary.getLast();
    private final ElasticsearchNode standby = clusters.node(STANDBY);
    private final Shop own = new Shop(dataNode.url(), standby.url(), clusters.processes());
    private final ClientJudge judge = new ClientJudge(VerdictWatch.MAX_LAG, VerdictWatch.NOTICED_WITHIN,
            VerdictWatch.REFRESHES_WITHIN, Set.of(LIVE, LOG, ITEMS)::contains, InstantSource.system());
    private final WritingApplication application = new WritingApplication(own, judge);
    @AutoClose
    private VerdictWatch verdicts;
    private ChildProcess writer;
    private int edits;
    private int version;

    VerdictRandomFaultIT() throws IOException {}

    /** The primary needs a master of its own, so that its data node can outlive it. */
    private List<ElasticsearchNode> startPrimary() {
        clusters.node(PRIMARY).kill9();
        int port = FreePorts.find();
        return clusters.startAnother(Stream.of("master", "data")
                .map(role -> new ElasticsearchNodeSpec(role, "own-primary", "127.0.0.1", FreePorts.find(),
                        role.equals("master") ? port : FreePorts.find(), List.of(role), "a", Map.of(),
                        List.of("127.0.0.1:" + port), role.equals("master") ? List.of(role) : List.of(),
                        ElasticsearchNodeSpec.DEFAULT_HEAP_MB, Map.of()).patient())
                .toList());
    }

    @AfterEach
    void restoreSharedClusters() {
        application.close();
        own.close();
        primary.forEach(ElasticsearchNode::kill9);
        clusters.node(PRIMARY).start();
        clusters.awaitGreen();
    }

    @Test
    void eachVerdictAgreesWithTheLedger() throws Exception {
        clusters.processes().keepLogs();
        application.apply(new Operation.Create(LOG));
        List.of(ITEMS, "@-v0").forEach(this::build);
        swapTo("@-v0");
        service = new ShopService(own, clusters, broker.bootstrapServers(), registry.url());
        service.editIndices(ENTRIES.getFirst());
        writer = service.startWriter();
        service.awaitCaughtUp(STANDBY);
        application.keepWriting(LOG, LIVE);
        verdicts = new VerdictWatch(own, service, application, judge);
        verdicts.watchUntilReady();

        var steps = new TreeMap<String, Step>(Map.of("lost master under writes", () -> loseMaster(true),
                "lost master without writes", () -> loseMaster(false), "tripped circuit breaker",
                this::tripCircuitBreaker, "restored data directory", this::restoreDataDirectory,
                "alias to an excluded index", this::swapToAnExcludedIndex, "lagging index without an alias",
                this::delayTheLog, "edited patterns", this::editPatterns, "killed writer", this::killWriter));
        var order = new ArrayList<>(steps.keySet());
        Collections.shuffle(order, new Random(seed));
        for (String name : order) {
            judge.begin(name);
            requireNonNull(steps.get(name)).run();
            verdicts.watchUntilReady();
        }

        System.out.printf("seed %d%n%s%n", seed, judge.history());
        assertThat(judge.violations()).as("seed %d%n%s", seed, judge.history()).isEmpty();
    }

    /** Only OpenSearch accepts the writes. */
    private void loseMaster(boolean keepsWriting) {
        application.pause(!keepsWriting);
        master.kill9();
        verdicts.note(PRIMARY, ClusterState.QUORUM_LOST);
        verdicts.watch(LONG.minusSeconds(10));
        restart(PRIMARY, master);
        application.pause(false);
    }

    private void restart(ClusterId cluster, ElasticsearchNode node) {
        node.start();
        verdicts.watchUntil(() -> isServing(cluster));
        verdicts.note(cluster, ClusterState.HEALTHY);
    }

    private boolean isServing(ClusterId cluster) {
        try {
            return !own.call(cluster, "GET", "/_cluster/health?local=true", "").path("status").asText().equals("red");
        } catch (LabException _) {
            return false;
        }
    }

    /** The writer is restarted too, so that its successor must keep the evidence. */
    private void tripCircuitBreaker() {
        limitMemory("'1mb'");
        verdicts.note(PRIMARY, ClusterState.OVERLOADED);
        verdicts.watch(LONG.minusSeconds(20));
        restartWriter();
        verdicts.watch(LONG.minusSeconds(15));
        limitMemory("null");
        verdicts.note(PRIMARY, ClusterState.HEALTHY);
    }

    private void limitMemory(String limit) {
        own.call(PRIMARY, "PUT", "/_cluster/settings",
                "{'persistent': {'indices.breaker.total.limit': " + limit + "}}");
    }

    /** The primary dies while the standby is away. */
    private void restoreDataDirectory() throws Exception {
        var data = standby.dataDirectory();
        var snapshot = data.resolveSibling("volume-snapshot");
        standby.pause();
        run("cp", "-a", data.toString(), snapshot.toString());
        standby.resume();
        verdicts.watch(LONG.minusSeconds(10));

        standby.kill9();
        verdicts.note(STANDBY, ClusterState.FAILED);
        dataNode.kill9();
        verdicts.note(PRIMARY, ClusterState.FAILED);
        Files.move(data, data.resolveSibling("replaced"));
        Files.move(snapshot, data);
        restart(STANDBY, standby);
        verdicts.watch(Duration.ofSeconds(15));
        restart(PRIMARY, dataNode);
    }

    private static void run(String... command) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    }

    private void swapToAnExcludedIndex() {
        build("@-tmp-1");
        swapTo("@-tmp-1");
        verdicts.watch(LONG.minusSeconds(10));
        String next = "@-v" + ++version;
        build(next);
        swapTo(next);
        application.apply(new Operation.Delete("@-tmp-1"));
    }

    private void build(String index) {
        application.apply(new Operation.Create(index));
        application.apply(new Operation.Write(index, 0, DOCUMENTS, 1));
    }

    private void swapTo(String index) {
        application.apply(new Operation.Point(LIVE, Set.of(index)));
    }

    private void delayTheLog() {
        application.apply(new Operation.Stall(LOG));
        verdicts.watch(LONG.minusSeconds(10));
        application.apply(new Operation.Repair());
    }

    /** Splits, narrows and reorders the entries, and then widens them again. */
    private void editPatterns() throws IOException {
        String path =
                "/" + ITEMS + "/_stats/indexing?filter_path=indices.*.uuid,indices.*.primaries.indexing.index_total";
        var copied = own.get(STANDBY, path);
        for (int round = 0; round < ENTRIES.size(); round++) {
            service.editIndices(ENTRIES.get(++edits % ENTRIES.size()));
            restartWriter();
            verdicts.watch(Duration.ofSeconds(10));
            verdicts.watchUntilReady();
        }
        assertThat(own.get(STANDBY, path)).as("no document is copied again").isEqualTo(copied);
    }

    private void restartWriter() {
        writer.stop(Duration.ofSeconds(10));
        writer = service.startWriter();
    }

    private void killWriter() {
        writer.kill9();
        verdicts.watch(LONG.minusSeconds(15));
        writer = service.startWriter();
    }
}
