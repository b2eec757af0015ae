package io.evenkeel.actions.elasticsearch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.actions.GenerationStore.Generation;
import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.events.json.Json;
import io.evenkeel.testkit.elasticsearch.ElasticsearchDistribution;
import io.evenkeel.testkit.elasticsearch.ElasticsearchHealth;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNodeSpec;
import io.evenkeel.testkit.elasticsearch.Engine;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.elasticsearch.NodeCredentials;
import io.evenkeel.testkit.process.FreePorts;
import io.evenkeel.testkit.process.LabProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** The fence on each engine. On the secured one, Evenkeel has only the privileges of the admin role. */
@ParameterizedClass
@EnumSource(value = Engine.class, names = {"ELASTICSEARCH_9", "ELASTICSEARCH_8", "OPENSEARCH_3", "OPENSEARCH_3_8"})
@Tag("long")
@Tag("modules")
final class ClusterWriteBlockFaultIT {

    private static final String HOST = "127.0.47.2";
    private static final ServiceId SERVICE = new ServiceId("shop");
    private static final List<DirectIndex> ORDERS = external("orders-*");
    private static final String ADMIN_KEY = """
            {'name': 'admin', 'role_descriptors': {'admin': {'cluster': ['monitor', 'manage_index_templates'],
             'indices': [{'names': ['orders-*', 'live', 'e*', 'logs-*'], 'privileges': ['manage', 'read']},
                         {'names': ['evenkeel-canary'], 'privileges': ['write']}]}}}""";

    private static LabProcesses processes;
    private static ElasticsearchNode node;
    private static RequestCredentials admin;

    @Parameter
    private Engine engine;

    @AutoClose
    private final ClusterWriteBlock fence = open(admin);

    @BeforeParameterizedClassInvocation
    static void start(Engine engine) throws IOException {
        processes = LabProcesses.over(Files.createTempDirectory("evenkeel-fence-"));
        int port = FreePorts.find(List.of(HOST));
        node = new ElasticsearchNode(ElasticsearchNodeSpec.alone("n1", "it", HOST, port, port + 1, "zone-a"),
                ElasticsearchDistribution.unpack(processes.directory(), engine, List.of(HOST)), processes);
        node.start();
        ElasticsearchHealth.awaitGreen(List.of(node), Duration.ofMinutes(3), _ -> {});
        admin = engine.isSecured()
                ? RequestCredentials
                        .of("ApiKey " + call("POST", "/_security/api_key", ADMIN_KEY).path("encoded").asText())
                : RequestCredentials.NONE;
        Stream.of("orders-1", "orders-2", "payroll").forEach(index -> call("PUT", "/" + index, ""));
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        processes.close();
    }

    @BeforeEach
    void blockAnIndexOfAnotherService() {
        set("payroll", "write", true);
    }

    @AfterEach
    void removeAllBlocks() {
        assertThat(accepts("payroll")).as(engine + " keeps the block of another service").isFalse();
        Stream.of("read_only", "read_only_allow_delete", "write")
                .forEach(block -> set("orders-1,orders-2", block, null));
        assertThat(fence.unblock()).isInstanceOf(CallResult.Done.class);
    }

    private static AdminAccess access(RequestCredentials auth) {
        return new AdminAccess(new ClusterId("primary"), List.of(node.url()), auth, NodeCredentials::tls);
    }

    private static ClusterWriteBlock open(RequestCredentials auth) {
        return new ClusterWriteBlock(access(auth), SERVICE, uuid -> !uuid.isEmpty());
    }

    private static JsonNode call(String method, String path, String body) {
        return Json.tree(Indices.call(node.url(), method, path, body.replace('\'', '"')));
    }

    private static void set(String indices, String block, Boolean value) {
        call("PUT", "/" + indices + "/_settings", "{'index.blocks." + block + "': " + value + "}");
    }

    private static boolean accepts(String index) {
        var response = Indices.send(node.url(), "POST", "/" + index + "/_doc", "{\"@timestamp\": 1}");
        assertThat(response.body()).containsAnyOf("\"created\"", "cluster_block_exception");
        return response.statusCode() == 201;
    }

    private static List<DirectIndex> external(String... patterns) {
        return Stream.of(patterns)
                .map(pattern -> new DirectIndex(pattern, "@timestamp", Duration.ofMinutes(1)))
                .toList();
    }

    private void block(List<DirectIndex> entries) {
        assertThat(fence.readBlocked(entries)).isInstanceOf(CallResult.NotDone.class);
        assertThat(fence.block(entries)).isInstanceOf(CallResult.Done.class);
        assertThat(fence.readBlocked(entries)).isInstanceOf(CallResult.Done.class);
    }

    private void unblock() {
        assertThat(fence.readUnblocked()).isInstanceOf(CallResult.NotDone.class);
        assertThat(fence.unblock()).isInstanceOf(CallResult.Done.class);
        assertThat(fence.readUnblocked()).isInstanceOf(CallResult.Done.class);
    }

    @Test
    void itStopsAClientThatWritesThroughAnAliasAndLosesNoAcknowledgedWrite() {
        call("PUT", "/orders-live", "{'aliases': {'live': {}}}");
        var acknowledged = new AtomicInteger();
        var writing = CompletableFuture.runAsync(() -> {
            while (accepts("live")) {
                acknowledged.incrementAndGet();
            }
        });
        await().until(() -> acknowledged.get() > 3);

        block(external("live"));

        assertThat(writing).succeedsWithin(Duration.ofSeconds(5));
        call("POST", "/live/_refresh", "");
        assertThat(call("GET", "/live/_count", "").path("count").asInt()).isEqualTo(acknowledged.get());
        assertThat(accepts("orders-1")).isTrue();
        call("DELETE", "/orders-live", "");
    }

    @Test
    void itIsRenewedAndItsRemovalKeepsTheBlockOfAUser() {
        set("orders-2", "write", true);
        block(ORDERS);
        set("orders-1", "write", null);
        block(ORDERS);
        assertThat(accepts("orders-1")).isFalse();

        unblock();

        assertThat(accepts("orders-1")).isTrue();
        assertThat(accepts("orders-2")).isFalse();
    }

    @Test
    void itIsRemovedFromAnIndexThatWasClosedMeanwhile() {
        block(ORDERS);
        call("POST", "/orders-1/_close", "");

        var result = fence.unblock();

        call("POST", "/orders-1/_open", "");
        assertThat(result).isInstanceOf(CallResult.Done.class);
        assertThat(accepts("orders-1")).isTrue();
    }

    @Test
    void itSparesAnExcludedIndexAndAnExcludedDataStream() {
        call("PUT", "/_index_template/logs", "{'index_patterns': ['logs-stream'], 'data_stream': {}, 'priority': 999}");
        var names = List.of("logs-1", "logs-tmp", "logs-stream");
        assertThat(names).allMatch(ClusterWriteBlockFaultIT::accepts);

        block(external("logs-*,-logs-tmp,-logs-stream"));

        assertThat(names.stream().filter(ClusterWriteBlockFaultIT::accepts)).containsExactly("logs-tmp", "logs-stream");
    }

    @Test
    void itSparesReplicatedLogs() {
        call("PUT", "/_index_template/app", "{'index_patterns': ['logs-app'], 'data_stream': {}, 'priority': 999}");
        var names = List.of("logs-app", "logs-daily-1", "orders-1");
        assertThat(names).allMatch(ClusterWriteBlockFaultIT::accepts);
        var lag = Duration.ofMinutes(1);

        block(List.of(DirectIndex.replicated("logs-app", lag), new DirectIndex("logs-daily-*", null, lag, false, true),
                DirectIndex.replicated("orders-*", lag)));

        assertThat(names.stream().filter(ClusterWriteBlockFaultIT::accepts)).containsExactly("logs-app",
                "logs-daily-1");
    }

    @Test
    void aWidePatternSparesTheCanaryInWhichStandaloneStoresItsGeneration() throws IOException {
        Stream.of("evenkeel-canary", "events").forEach(index -> call("PUT", "/" + index, ""));
        var store = new GenerationDocuments(access(admin), "evenkeel-canary", List.of(SERVICE), Duration.ofSeconds(10));
        assertThat(store.read()).isEmpty();
        store.write(new Generation(1, "first", "host"));

        block(external("e*"));

        var second = new Generation(2, "second", "host");
        store.write(second);
        assertThat(store.read()).containsExactly(second);
        assertThat(accepts("events")).isFalse();
    }

    /** Both engines refuse to change the settings of such an index, and with it those of all indices in a request. */
    @Test
    void aReadOnlyIndexPreventsNoFence() {
        set("orders-1", "read_only", true);

        block(ORDERS);

        assertThat(accepts("orders-2")).isFalse();
    }

    @Test
    void anIndexThatBecameReadOnlyKeepsNoOtherIndexFenced() {
        block(ORDERS);
        set("orders-1", "read_only", true);

        assertThat(fence.unblock()).isNotInstanceOf(CallResult.Done.class);
        assertThat(accepts("orders-2")).isTrue();

        set("orders-1", "read_only", null);
        unblock();
        assertThat(accepts("orders-1")).isTrue();
    }

    /** OpenSearch also refuses to change the settings of an index that has the block of a full disk. */
    @Test
    void aFullDiskLeavesNoOtherIndexUnfenced() {
        set("orders-1", "read_only_allow_delete", true);

        fence.block(ORDERS);

        assertThat(accepts("orders-2")).isFalse();
    }

    @Test
    void aRenewalInTheMiddleOfARemovalLeavesNoBlockThatEvenkeelHasForgotten() {
        block(ORDERS);
        var hasRenewed = new AtomicBoolean();
        RequestCredentials slow = (method, url, body) -> {
            if (method.equals("DELETE") && !hasRenewed.getAndSet(true)) {
                block(ORDERS);
            }
            return admin.headers(method, url, body);
        };

        try (var other = open(slow)) {
            assertThat(other.unblock()).isNotInstanceOf(CallResult.Done.class);
        }

        unblock();
        assertThat(accepts("orders-1")).isTrue();
    }

    @Test
    void anAddressThatLeadsToAnotherClusterGetsNone() {
        try (var misled = new ClusterWriteBlock(access(admin), SERVICE, _ -> false)) {
            assertThat(misled.block(ORDERS)).isInstanceOf(CallResult.Blocked.class);
        }

        assertThat(accepts("orders-1")).isTrue();
    }

    @Test
    void thePrintedCommandRemovesItEvenIfAnEntryOrAnExclusionMatchesNothing() throws Exception {
        var patterns = List.of("orders-none-*", "orders-*,-orders-tmp-*,-orders-9");
        block(external(patterns.toArray(String[]::new)));
        String login = "curl() { command curl -sSk --noproxy '*' -u %s:%s \"$@\"; }; ".formatted(NodeCredentials.USER,
                NodeCredentials.PASSWORD);

        var shell = new ProcessBuilder("sh", "-c", login + fence.describeUnblock(patterns)).redirectErrorStream(true)
                .start();

        String output = new String(shell.getInputStream().readAllBytes(), UTF_8);
        assertThat(shell.waitFor()).isZero();
        assertThat(accepts("orders-1")).as(output).isTrue();
    }
}
