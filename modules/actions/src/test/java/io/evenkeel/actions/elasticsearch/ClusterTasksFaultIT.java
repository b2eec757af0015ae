package io.evenkeel.actions.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.actions.Effect;
import io.evenkeel.actions.FallbackAliasClient;
import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.action.Command.ClusterTask;
import io.evenkeel.core.action.Command.ClusterTask.Kind;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.facts.QueueProbe;
import io.evenkeel.core.facts.ReplicationProbe;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.events.json.Json;
import io.evenkeel.testkit.elasticsearch.ElasticsearchDistribution;
import io.evenkeel.testkit.elasticsearch.ElasticsearchHealth;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNodeSpec;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.process.FreePorts;
import io.evenkeel.testkit.process.LabProcesses;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Write blocks, allocation exclusions and fallback aliases on a real node, beside those that people have set. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
@Tag("modules")
final class ClusterTasksFaultIT {

    private static final String HOST = "127.0.47.1";
    private static final ClusterId REAL = new ClusterId("real");
    /** The same node, so it has always caught up. */
    private static final ClusterId TWIN = new ClusterId("twin");
    private static final ServiceId SERVICE = new ServiceId("search");
    private static final String EXCLUDED = "cluster.routing.allocation.exclude._id";

    private final LabProcesses processes = LabProcesses.over(Files.createTempDirectory("evenkeel-tasks-it"));
    private final SSLContext tls = SSLContext.getDefault();
    private final ElasticsearchNode node;
    private final String nodeId;
    private String pattern = "orders-*";

    ClusterTasksFaultIT() throws Exception {
        int port = FreePorts.find(List.of(HOST));
        var snapshots = Files.setPosixFilePermissions(Files.createDirectory(processes.directory().resolve("snapshots")),
                PosixFilePermissions.fromString("rwxrwxrwx"));
        var spec = new ElasticsearchNodeSpec("n1", "it", HOST, port, port + 1, List.of("master", "data", "ingest"),
                "zone-a", Map.of(), List.of(HOST + ":" + (port + 1)), List.of("n1"),
                ElasticsearchNodeSpec.DEFAULT_HEAP_MB, Map.of("path.repo", snapshots.toString()));
        node = new ElasticsearchNode(spec, ElasticsearchDistribution.unpack(processes.directory()), processes);
        node.start();
        ElasticsearchHealth.awaitGreen(List.of(node), Duration.ofMinutes(3), _ -> {});
        nodeId = call("GET", "/_cluster/state/master_node", "").path("master_node").asText();
    }

    @AfterAll
    void stop() {
        processes.close();
    }

    @AfterEach
    void reset() {
        pattern = "orders-*";
        call("PUT", "/_component_template/evenkeel-none", "{'template': {}}");
        call("DELETE", "/_component_template/evenkeel-*", "");
        call("PUT", "/_cluster/settings", "{'persistent': {'cluster.*': null}, 'transient': {'cluster.*': null}}");
        call("DELETE", "/orders-1,orders-2,orders-3,canary-1,canary-2,evenkeel-canary?ignore_unavailable=true", "");
    }

    private JsonNode call(String method, String path, String body) {
        return Json.tree(Indices.call(node.url(), method, path, body.replace('\'', '"')));
    }

    private void write(String index) {
        call("POST", "/" + index + "/_doc", "{'at': '2026-12-25T10:00:00Z'}");
    }

    private Effect effect(Kind kind) {
        return effect(kind, nodeId, Duration.ofSeconds(30));
    }

    /** One of the two addresses of each cluster is dead. */
    private Effect effect(Kind kind, String id, Duration timeout) {
        var urls = List.of(URI.create("http://127.0.0.1:1"), node.url());
        var clusters = Stream.of(REAL, TWIN)
                .map(cluster -> new AdminAccess(cluster, urls, RequestCredentials.NONE, () -> tls))
                .toList();
        var service = new DecisionPolicy.Service(SERVICE, REAL, TWIN,
                DirectIndices.of(new DirectIndex(pattern, "at", DecisionPolicy.MAX_LAG)));
        Command change = switch (kind) {
            case BLOCK_WRITES, AWAIT_CATCH_UP, UNBLOCK_WRITES -> new Command.FailOver(SERVICE, REAL, TWIN, 1);
            case EXCLUDE_NODE, AWAIT_DRAINED, REMOVE_EXCLUSION ->
                new Command.ReplaceInstance(new NodeId(REAL, "n1"), "group", "i-1");
        };
        return new ElasticsearchTasks(clusters, QueueProbe.NONE, ReplicationProbe.NONE,
                revision -> Optional.of(DecisionPolicy.defaults(revision, List.of(service))), timeout)
                .effect(new ClusterTask(kind, change, id), "r1")
                .orElseThrow();
    }

    /** Twice, as after a process has died between the call and its outcome. */
    private void carryOut(Kind kind) {
        for (int attempt = 0; attempt < 2; attempt++) {
            var found = effect(kind).read();
            assertThat(found instanceof CallResult.NotDone ? effect(kind).call() : found)
                    .isInstanceOf(CallResult.Done.class);
        }
    }

    private JsonNode settings() {
        return call("GET", "/_cluster/settings?flat_settings=true", "");
    }

    private FallbackAliasClient aliasClient(String canary, boolean isOwn, boolean isUnknown) {
        var access = new AdminAccess(REAL, List.of(URI.create("http://127.0.0.1:1"), node.url()),
                RequestCredentials.NONE, () -> tls);
        return new CanaryAlias(access, canary, SERVICE,
                new CanaryAlias.Uuids(uuid -> isOwn && !uuid.isEmpty(), _ -> isUnknown));
    }

    private static FallbackAliasClient.Seen read(FallbackAliasClient alias) {
        var found = alias.read();
        assertThat(found).isInstanceOf(FallbackAliasClient.Seen.class);
        return (FallbackAliasClient.Seen) found;
    }

    private int countThrough(String name) {
        return call("GET", "/" + name + "/_count?ignore_unavailable=true", "").at("/_shards/total").asInt();
    }

    @ParameterizedTest
    @ValueSource(strings = {"canary-1", "canary"})
    void theFallbackAliasIsSetAndRemovedOnAnIndexOrAnAliasDespiteAWriteBlock(String canary) {
        call("PUT", "/canary-1", "{'aliases': {'canary': {}}}");
        call("PUT", "/canary-1/_block/write", "");
        try (var alias = aliasClient(canary, true, false)) {
            var before = read(alias);
            assertThat(before.present()).isFalse();

            assertThat(alias.set()).isInstanceOf(CallResult.Done.class);
            assertThat(read(alias)).isEqualTo(
                    new FallbackAliasClient.Seen(true, before.canary(), FallbackAliasClient.Expiry.IMPOSSIBLE));
            assertThat(countThrough("evenkeel-readable-search")).isOne();
            assertThat(countThrough("*-search")).as("patterns do not match the fallback alias").isZero();

            assertThat(alias.remove()).isInstanceOf(CallResult.Done.class);
            assertThat(read(alias)).isEqualTo(before);
            assertThat(countThrough("evenkeel-readable-search")).isZero();
        }
    }

    /** The check of the clients, for which a count of 1 means that the alias has expired. */
    private int countAsClients(String service) {
        return call("GET", "/evenkeel-readable-%1$s/_count?q=evenkeel_fallback:%%22%1$s%%22".formatted(service), "")
                .path("count")
                .asInt(-1);
    }

    private static void renew(FallbackAliasClient alias, Duration lifetime) {
        read(alias);
        assertThat(alias.readExpiry()).isInstanceOf(FallbackAliasClient.Checked.class);
        assertThat(alias.renew(lifetime)).isInstanceOf(CallResult.Done.class);
    }

    @Test
    void theFallbackAliasExpiresByItselfUnlessItIsSetAgainByHand() {
        call("PUT", "/evenkeel-canary", "{'aliases': {'evenkeel-readable-search-eu': {}}}");
        try (var alias = aliasClient("evenkeel-canary", true, false)) {
            read(alias);
            alias.set();
            assertThat(read(alias).expiry()).isEqualTo(FallbackAliasClient.Expiry.NONE);
            assertThat(countAsClients("search")).isZero();

            renew(alias, Duration.ofSeconds(5));
            assertThat(countAsClients("search")).isEqualTo(2);
            assertThat(read(alias).expiry()).isEqualTo(FallbackAliasClient.Expiry.STORED);
            assertThat(alias.readExpiry()).isEqualTo(new FallbackAliasClient.Checked(false));

            await().atMost(Duration.ofSeconds(30)).until(() -> countAsClients("search") == 1);
            assertThat(alias.readExpiry()).isEqualTo(new FallbackAliasClient.Checked(true));
            assertThat(countThrough("evenkeel-readable-search")).as("the check of older clients").isOne();
            assertThat(countAsClients("search-eu")).as("another service").isZero();

            assertThat(alias.set()).isInstanceOf(CallResult.Done.class);
            assertThat(countAsClients("search")).isEqualTo(2);
            assertThat(read(alias).expiry()).isEqualTo(FallbackAliasClient.Expiry.NONE);

            renew(alias, Duration.ofSeconds(-1));
            assertThat(countAsClients("search")).isOne();
            renew(alias, Duration.ofMinutes(1));
            assertThat(countAsClients("search")).isEqualTo(2);
        }
    }

    @Test
    void aFallbackAliasWhoseExpiryCannotBeStoredStaysValid() {
        call("PUT", "/evenkeel-canary", "{'aliases': {'evenkeel-readable-search': {}}}");
        call("PUT", "/evenkeel-canary/_block/write", "");
        try (var alias = aliasClient("evenkeel-canary", true, false)) {
            read(alias);
            assertThat(alias.readExpiry()).isEqualTo(new FallbackAliasClient.Checked(false));

            assertThat(alias.renew(Duration.ofMinutes(1))).isInstanceOf(CallResult.Denied.class);
            assertThat(read(alias).expiry()).isEqualTo(FallbackAliasClient.Expiry.NONE);
            assertThat(countAsClients("search")).isZero();
        }
    }

    @Test
    void anAliasThatAPersonHasSetOnAnotherIndexIsFoundAndRemoved() {
        call("PUT", "/canary-2", "{'aliases': {'evenkeel-readable-search': {}}}");
        try (var alias = aliasClient("canary-1", true, false)) {
            assertThat(read(alias).present()).isTrue();
            assertThat(alias.remove()).isInstanceOf(CallResult.Done.class);

            assertThat(alias.read()).isEqualTo(new FallbackAliasClient.Unread(
                    new CallResult.Denied("the admin user sees no index canary-1 on real")));
        }
    }

    @Test
    void aRestoreOfTheCanaryBringsTheFallbackAliasBackAndIsNoticed() {
        call("PUT", "/canary-1", "{'aliases': {'evenkeel-readable-search': {}}}");
        call("PUT", "/_snapshot/backup", "{'type': 'fs', 'settings': {'location': 'backup'}}");
        call("PUT", "/_snapshot/backup/first?wait_for_completion=true", "{'indices': 'canary-1'}");
        try (var alias = aliasClient("canary-1", true, false)) {
            var before = read(alias);
            alias.remove();

            call("POST", "/canary-1/_close", "");
            call("POST", "/_snapshot/backup/first/_restore?wait_for_completion=true", "");

            assertThat(read(alias).present()).isTrue();
            assertThat(read(alias).canary()).isNotEqualTo(before.canary());
        }
    }

    @Test
    void anUnknownClusterLosesTheFallbackAliasAndAnotherConfiguredOneKeepsIt() {
        call("PUT", "/canary-1", "{'aliases': {'evenkeel-readable-search': {}}}");
        try (var other = aliasClient("canary-1", false, false); var unknown = aliasClient("canary-1", false, true)) {
            assertThat(other.read()).isInstanceOf(FallbackAliasClient.Unread.class);
            assertThat(countThrough("evenkeel-readable-search")).isOne();

            assertThat(unknown.read()).isInstanceOf(FallbackAliasClient.Unread.class);
            assertThat(countThrough("evenkeel-readable-search")).isZero();
        }
    }

    @Test
    void onlyOurOwnWriteBlocksAreRemoved() {
        List.of("orders-1", "orders-2", "orders-3").forEach(this::write);
        call("PUT", "/orders-2/_block/write", "");
        carryOut(Kind.BLOCK_WRITES);
        carryOut(Kind.AWAIT_CATCH_UP);
        assertThatThrownBy(() -> write("orders-1")).hasMessageContaining("cluster_block_exception");

        assertThat(settings().path("persistent")).isEmpty();
        call("DELETE", "/orders-3", "");
        carryOut(Kind.UNBLOCK_WRITES);
        write("orders-1");
        assertThatThrownBy(() -> write("orders-2")).hasMessageContaining("cluster_block_exception");
        assertThat(call("GET", "/_component_template", "").toString()).doesNotContain("evenkeel");
    }

    /** Case 244. Each write that is acknowledged must be stored by the time at which the block is reported. */
    @Test
    void aDataStreamIsBlockedWhileWritesAreInFlight() throws Exception {
        // Our build of Elasticsearch cannot delete a data stream, so this one stays outside the pattern of other tests.
        pattern = "stream";
        call("PUT", "/_index_template/stream", "{'index_patterns': ['stream'], 'data_stream': {}}");
        String lines = "{'create': {}}\n{'@timestamp': 1, 'at': '2026-12-25T10:00:00Z'}\n".repeat(5_000);
        var acknowledged = new AtomicLong();
        Callable<Boolean> bulk = () -> {
            var response = call("POST", "/stream/_bulk", lines);
            acknowledged.addAndGet(response.findValues("_seq_no").size());
            return !response.path("errors").asBoolean();
        };
        try (var threads = Executors.newSingleThreadExecutor()) {
            assertThat(bulk.call()).isTrue();
            var writing = threads.submit(() -> await().pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(1))
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> !bulk.call()));
            await().atMost(Duration.ofMinutes(1)).until(() -> acknowledged.get() > 5_000);

            assertThat(effect(Kind.BLOCK_WRITES).call()).isInstanceOf(CallResult.Done.class);
            call("POST", "/stream/_refresh", "");
            long stored = call("GET", "/stream/_count", "").path("count").asLong();
            writing.get();

            assertThat(stored).isEqualTo(acknowledged.get());
            carryOut(Kind.UNBLOCK_WRITES);
            assertThat(bulk.call()).isTrue();
        }
    }

    @Test
    void anIndexThatIsCreatedAfterTheBlockStopsTheSwitch() {
        write("orders-1");
        carryOut(Kind.BLOCK_WRITES);
        write("orders-2");
        assertThat(effect(Kind.AWAIT_CATCH_UP).read()).isInstanceOf(CallResult.Blocked.class)
                .asString()
                .contains("orders-2");
    }

    @Test
    void aPatternWithoutAnIndexIsRefused() {
        assertThat(effect(Kind.BLOCK_WRITES).read()).isInstanceOf(CallResult.Blocked.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"persistent", "transient"})
    void anExclusionIsMergedWithThoseOfPeople(String scope) {
        call("PUT", "/_cluster/settings", "{'" + scope + "': {'" + EXCLUDED + "': 'a,b'}}");
        var before = settings();
        carryOut(Kind.EXCLUDE_NODE);
        carryOut(Kind.AWAIT_DRAINED);
        assertThat(settings().path(scope).path(EXCLUDED).asText().split(",", -1)).containsExactlyInAnyOrder("a", "b",
                nodeId);

        carryOut(Kind.REMOVE_EXCLUSION);
        assertThat(settings()).isEqualTo(before);
    }

    @Test
    void aNodeThatAPersonHasExcludedStaysExcluded() {
        write("orders-1");
        call("PUT", "/_cluster/settings", "{'persistent': {'" + EXCLUDED + "': '" + nodeId + "'}}");
        carryOut(Kind.EXCLUDE_NODE);
        carryOut(Kind.REMOVE_EXCLUSION);
        assertThat(effect(Kind.AWAIT_DRAINED).read()).isEqualTo(new CallResult.Pending("shards left: 1"));
    }

    @Test
    void shardsThatHaveNowhereToGoAreRefused() {
        write("orders-1");
        assertThat(effect(Kind.EXCLUDE_NODE).read()).isInstanceOf(CallResult.Blocked.class)
                .asString()
                .contains("nowhere to go");
    }

    @Test
    void aNodeThatHasLeftIsNotTakenForDrained() {
        call("PUT", "/_cluster/settings", "{'persistent': {'" + EXCLUDED + "': 'gone'}}");
        assertThat(effect(Kind.AWAIT_DRAINED, "gone", Duration.ofSeconds(30)).read())
                .isInstanceOf(CallResult.Blocked.class);
    }

    @ParameterizedTest
    @EnumSource
    void aClusterThatHangsGivesNoAnswer(Kind kind) {
        node.pause();
        try {
            assertThat(effect(kind, nodeId, Duration.ofMillis(200)).read()).isInstanceOf(CallResult.NoResponse.class);
        } finally {
            node.resume();
        }
    }

    @Test
    void documentsWithoutTheTimeFieldStopTheSwitch() {
        call("POST", "/orders-1/_doc", "{}");
        carryOut(Kind.BLOCK_WRITES);
        assertThat(effect(Kind.AWAIT_CATCH_UP).read()).isInstanceOf(CallResult.Blocked.class)
                .asString()
                .contains("time field");
    }
}
