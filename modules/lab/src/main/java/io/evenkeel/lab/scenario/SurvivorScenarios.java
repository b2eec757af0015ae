package io.evenkeel.lab.scenario;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.decision.event.FallbackAlias;
import io.evenkeel.events.json.Json;
import io.evenkeel.lab.Lab;
import io.evenkeel.lab.LabPlan;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.elasticsearch.Indices;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Scenarios in which the primary dies while replication is degraded. Only missing data may prevent the failover. An
 * application writes throughout, and its ledger verifies the failback.
 */
final class SurvivorScenarios {
    private static final Duration WITHIN = Duration.ofMinutes(3);
    /** The lab's {@code maxLag} is 30 s. */
    private static final Duration BEYOND_MAX_LAG = Duration.ofSeconds(40);
    /** A lag removes the fallback alias one minute later. */
    private static final Duration BEYOND_ALIAS_GRACE = BEYOND_MAX_LAG.plusMinutes(1);
    private static final String SERVICE = LabPlan.SERVICE.value();
    private static final String ITEMS = "/" + LabPlan.REPLICATED_INDEX;
    private static final String CLOSED = "/shop-closed";
    private static final String REFUSED = "/shop-refused";
    private static final String LOST = "/shop-lost";
    private static final String SETTINGS = "\"settings\": {\"number_of_shards\": 2, \"number_of_replicas\": 0}";

    private final Stage stage;
    private final Lab lab;
    private final OperatorScenarios operator;
    private final ReplicationScenario replication;

    SurvivorScenarios(Stage stage) {
        this.stage = stage;
        lab = stage.lab();
        operator = new OperatorScenarios(stage);
        replication = new ReplicationScenario(stage);
    }

    void masterDiesFirst() throws InterruptedException {
        replication.fill(1_000);
        var client = new ItemClient(operator::resolve);
        try (client) {
            replication.awaitWrites("the application writes", client::acknowledged, 100);
            stage.fault("kill -9 the master", () -> lab.masters().forEach(ElasticsearchNode::kill9));
            stage.stays("traffic stays while searches work", () -> !isOnStandby(), BEYOND_MAX_LAG);
            killPrimary();
            replication.awaitWrites("the standby takes writes", client::acknowledged, 100);
        }
        stage.act("the primary returns", lab::restartPrimary);
        comeBack(client);
    }

    void flawedStandby() throws InterruptedException {
        replication.fill(1_000);
        Stream.of(CLOSED, LOST).forEach(this::createWithDocuments);
        awaitCopied(CLOSED, LOST);
        var client = new ItemClient(operator::resolve);
        try (client) {
            changeAnalyzer();
            stage.act("an old index is closed", () -> primary("POST", CLOSED + "/_close", ""));
            operator.awaitSuccess("a switch would still start", switchDryRun());
            stage.act("an empty index is refused", this::createRefusedIndex);
            var lostShard = loseShard();
            stage.stays("the standby keeps its fallback alias", this::hasFallbackAlias, BEYOND_ALIAS_GRACE);
            stage.act("a stray document is written to the standby", () -> standby("PUT", ITEMS + "/_doc/stray", "{}"));
            stage.stays("it still keeps the alias", this::hasFallbackAlias, Duration.ofSeconds(12));
            killPrimary();
            stage.await("the page names the stray document", Alert.class,
                    alert -> alert.lines().toString().contains("another program has written"), Alert::title, WITHIN);
            replication.awaitWrites("the standby takes writes", client::acknowledged, 100);
            move(lostShard.resolveSibling("lost"), lostShard);
        }
        stage.act("the primary returns", lab::restartPrimary);
        operator.awaitSuccess("an operator confirms the rewind", List.of("rewind", SERVICE, "--yes"));

        stage.act("and deletes the refused index", () -> primary("DELETE", REFUSED, ""));
        comeBack(client);
        primary("DELETE", ITEMS + "/_doc/stray", "");

        Stream.of(CLOSED, LOST).forEach(index -> primary("DELETE", index, ""));
    }

    /** Case 223. The writer must close the copy to change its analyzer, and no search may hit the closed index. */
    private void changeAnalyzer() throws InterruptedException {
        stage.await("the standby has the fallback alias", this::hasFallbackAlias, WITHIN);
        stage.act("an index gets a new analyzer", () -> {
            primary("POST", CLOSED + "/_close", "");
            primary("PUT", CLOSED + "/_settings", "{\"analysis.analyzer.own.tokenizer\": \"standard\"}");
            primary("POST", CLOSED + "/_open?wait_for_active_shards=1", "");
        });
        BooleanSupplier hasFollowed = () -> standby("GET", CLOSED + "/_settings", "").contains("analyzer");
        stage.await("the alias is withdrawn first", () -> !hasFallbackAlias(), WITHIN);
        stage.staysUnscaled("clients get time to notice that", () -> !hasFollowed.getAsBoolean(),
                Duration.ofSeconds(5));
        stage.await("the copy follows, and the alias returns", () -> hasFollowed.getAsBoolean() && hasFallbackAlias(),
                WITHIN);
    }

    void diesAfterSwitch() throws InterruptedException {
        replication.fill(1_000);
        var client = new ItemClient(operator::resolve);
        try (client) {
            operator.move(LabPlan.STANDBY);
            operator.awaitSuccess("the blocked primary could take over", List.of("status", "--failover"));
            operator.unblock();

            operator.awaitSuccess("replication has reversed", switchDryRun());

            operator.move(LabPlan.PRIMARY);
            replication.awaitWrites("the primary takes writes", client::acknowledged, 100);
            killPrimary();
            replication.awaitWrites("the standby is unblocked, and takes writes", client::acknowledged, 100);
        }
        stage.act("the primary returns", lab::restartPrimary);
        operator.awaitSuccess("an operator confirms the rewind", List.of("rewind", SERVICE, "--yes"));
        comeBack(client);
    }

    void incompleteStandby() throws InterruptedException {
        replication.fill(1_000);
        createRefusedIndex();
        stage.act("a refused index gets a document", () -> primary("PUT", REFUSED + "/_doc/1", "{}"));
        awaitBlocked("has no copy of");
        primary("DELETE", REFUSED, "");
        replication.awaitProtected();

        try (var _ = new ItemClient(operator::resolve)) {
            stage.act("the writer hangs under writes", lab.writer()::pause);
            awaitBlocked("s behind");
            lab.writer().resume();
        }
        replication.awaitProtected();

        stage.fault("the standby loses half of its documents",
                () -> standby("POST", ITEMS + "/_bulk",
                        IntStream.range(500, 1_000)
                                .mapToObj("{\"delete\": {\"_id\": \"%d\"}}\n"::formatted)
                                .collect(Collectors.joining())));
        awaitBlocked("lacks 500 of");
        stage.await("it loses its fallback alias", () -> !hasFallbackAlias(), WITHIN);
        stage.act("kill -9 every primary node", this::killNodes);
        stage.await("the page says why traffic stays", Alert.class,
                alert -> alert.title().contains("NOT moved") && alert.lines().toString().contains("lacks 500 of"),
                Alert::title, WITHIN);
        stage.stays("traffic stays", () -> !isOnStandby(), Duration.ofSeconds(15));
        stage.act("the primary returns", lab::restartPrimary);
        operator.awaitSuccess("an operator rewinds the standby", List.of("rewind", SERVICE, "--yes"));
        replication.awaitEqual(LabPlan.REPLICATED_INDEX);
    }

    private void awaitBlocked(String reason) throws InterruptedException {
        operator.awaitResult("a failover would be blocked: " + reason, List.of("status", "--failover"),
                result -> result.exitCode() == 1 && result.output().replaceAll("\\s+", " ").contains(reason));
    }

    private void killPrimary() throws InterruptedException {
        stage.fault("kill -9 every primary node", this::killNodes);
        ClusterScenarios.awaitFailover(stage);
    }

    private void killNodes() {
        lab.primaryNodes().parallelStream().filter(ElasticsearchNode::isAlive).forEach(ElasticsearchNode::kill9);
    }

    private void comeBack(ItemClient client) throws InterruptedException {
        operator.awaitSuccess("the primary is rewound", switchDryRun());
        var listed = replication.recover().keySet();
        replication.switchBack(LabPlan.REPLICATED_INDEX);
        replication.requireNoLoss(client, listed);
    }

    private List<String> switchDryRun() {
        return List.of("switch", SERVICE, "--to", (isOnStandby() ? LabPlan.PRIMARY : LabPlan.STANDBY).value(),
                "--dry-run", "--reason", "lab");
    }

    private void createWithDocuments(String index) {
        primary("PUT", index, "{" + SETTINGS + "}");
        primary("POST", index + "/_bulk", "{\"index\": {}}\n{}\n".repeat(20));
    }

    private void awaitCopied(String... indices) throws InterruptedException {
        stage.await("the standby has two more indices",
                () -> Stream.of(indices)
                        .map(index -> Indices.send(lab.standby().url(), "GET", index + "/_count", "").body())
                        .allMatch(body -> Json.tree(body).path("count").asInt() == 20),
                WITHIN);
    }

    private void createRefusedIndex() {
        primary("PUT", REFUSED, "{" + SETTINGS + ", \"mappings\": {\"_source\": {\"excludes\": [\"secret\"]}}}");
    }

    /** Makes a shard unassigned, as if its only node had died. Returns the directory that it has taken away. */
    private Path loseShard() {
        var index = Json.tree(primary("GET", LOST + "/_stats/docs?level=shards", ""))
                .path("indices")
                .path(LOST.substring(1));
        var shard = index.at("/shards/0/0");
        var state =
                Path.of(shard.findPath("state_path").asText(), "indices", index.path("uuid").asText(), "0", "_state");
        move(state, state.resolveSibling("lost"));
        stage.act("a shard is lost", () -> primary("POST", "/_cluster/reroute", """
                {"commands": [{"cancel": {"index": "%s", "shard": 0, "node": "%s", "allow_primary": true}}]}"""
                .formatted(LOST.substring(1), shard.at("/routing/node").asText())));
        return state;
    }

    private static void move(Path from, Path to) {
        try {
            Files.move(from, to);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private boolean isOnStandby() {
        return stage.resolved().contains(lab.standby().spec().host());
    }

    private boolean hasFallbackAlias() {
        return standby("GET", "/" + Indices.CANARY_INDEX + "/_alias", "").contains(FallbackAlias.name(LabPlan.SERVICE));
    }

    private String primary(String method, String path, String body) {
        return Indices.call(lab.primaryUrl(), method, path, body);
    }

    private String standby(String method, String path, String body) {
        return Indices.call(lab.standby().url(), method, path, body);
    }
}
