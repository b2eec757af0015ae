package io.evenkeel.integration.writer;

import static io.evenkeel.elasticsearch.testing.TwoClusters.BOTH;
import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.events.json.Json;
import io.evenkeel.testkit.elasticsearch.Indices;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code evenkeel compare URL URL}. The nightly tests also run it between different engines. */
@Tag("long")
@Tag("queue")
@Tag("on-elasticsearch-8")
@Tag("on-whole-opensearch")
@Tag("on-mixed-engines")
final class CompareClustersFaultIT {

    private static final String MAPPING = "{'properties': {'price': {'type': 'long'}}}";

    @AutoClose
    private static TwoClusters clusters;
    private static List<String> logins = List.of();

    private final String shop = "shop-" + UUID.randomUUID().toString().substring(0, 8);

    @BeforeAll
    static void startClusters() throws IOException {
        clusters = new TwoClusters(Files.createTempDirectory("evenkeel-compare"));
        clusters.awaitGreen();
        logins = Stream.concat(logIn(PRIMARY, "--"), logIn(STANDBY, "--standby-")).toList();
    }

    /** With the rights that the documentation names. */
    private static Stream<String> logIn(ClusterId cluster, String prefix) throws IOException {
        if (clusters.certificate(cluster).isEmpty()) {
            return Stream.empty();
        }
        var key = call(cluster, "POST", "/_security/api_key", """
                {'name': 'compare', 'role_descriptors': {'compare': {'cluster': ['monitor', 'read_security'],
                 'indices': [{'names': ['shop-*'], 'privileges': ['read', 'view_index_metadata']}]}}}""");
        var file = Files.writeString(clusters.processes().folder().resolve(cluster + ".key"),
                key.path("encoded").asText());
        return Stream.of(prefix + "api-key-file", file.toString(), prefix + "ca-certificate",
                clusters.certificate(cluster).orElseThrow().toString());
    }

    private static JsonNode call(ClusterId cluster, String method, String path, String body) {
        return clusters.call(cluster, method, path, body.replace('\'', '"'));
    }

    private void create(ClusterId cluster, String suffix, int shards, String rest) {
        call(cluster, "PUT", "/" + shop + suffix,
                "{'settings': {'number_of_shards': %d, 'number_of_replicas': 0}, %s}".formatted(shards, rest));
    }

    private void createBoth(String mapping) {
        create(PRIMARY, "", 3, "'mappings': " + mapping);
        create(STANDBY, "", 2, "'mappings': " + mapping);
    }

    private void bulk(ClusterId cluster, String suffix, IntStream ids, IntFunction<String> lines) {
        for (var part : ids.mapToObj(lines).gather(Gatherers.windowFixed(5_000)).toList()) {
            assertThat(call(cluster, "POST", "/" + shop + suffix + "/_bulk?refresh=true&filter_path=errors",
                    String.join("\n", part) + "\n").path("errors").asBoolean()).isFalse();
        }
    }

    private void write(ClusterId cluster, String suffix, IntStream ids, int price) {
        bulk(cluster, suffix, ids, id -> "{'index': {'_id': '%d'}}\n{'price': %d}".formatted(id, price));
    }

    private void fill(int documents) {
        createBoth(MAPPING);
        BOTH.forEach(cluster -> write(cluster, "", IntStream.range(0, documents), 1));
    }

    private String compare(int exitCode, String... options) {
        var arguments = new ArrayList<>(List.of("compare", clusters.url(PRIMARY).toString(),
                clusters.url(STANDBY).toString(), "--index", shop + "*"));
        arguments.addAll(logins);
        arguments.addAll(List.of(options));
        if (!arguments.contains("--max-lag")) {
            arguments.addAll(List.of("--max-lag", "0s"));
        }
        return WriterConfig.command(exitCode, arguments);
    }

    private long differing(int exitCode, String... options) {
        var json = Stream.concat(Stream.of(options), Stream.of("--output", "json")).toArray(String[]::new);
        return Json.tree(compare(exitCode, json)).at("/indices/0/result/differing").asLong();
    }

    @Test
    void aSampleSaysWhatItCoversAndAFullPassFindsSingleDocuments() {
        fill(20_000);
        assertThat(compare(0)).contains("sampled 3,000 of 20,000", "no difference found", "The definitions are equal");
        assertThat(compare(0, "--full", "--output", "json")).contains("\"EQUAL\"");

        call(STANDBY, "DELETE", "/" + shop + "/_doc/7?refresh=true", "");
        compare(1);
        write(STANDBY, "", IntStream.of(8, 20_000), 2);

        assertThat(compare(1, "--full")).contains("3 documents differ", "document 7 is only in primary",
                "document 8 has other content", "document 20000 is only in standby");
        BOTH.forEach(cluster -> assertThat(
                call(cluster, "GET", "/" + shop + "/_stats/search", "").at("/_all/total/search/open_contexts").asInt())
                .isZero());
    }

    /** The counts stay equal, and the few documents without an update have most of the sequence numbers around them. */
    @Test
    void twoPercentOfOutdatedDocumentsAreFoundEachTimeAlsoAfterMostWereUpdated() {
        fill(20_000);
        for (int round = 0; round < 3; round++) {
            BOTH.forEach(cluster -> write(cluster, "", IntStream.range(1_000, 20_000), 1));
        }
        write(PRIMARY, "", IntStream.range(19_600, 20_000), 2);

        IntStream.range(0, 20).forEach(_ -> assertThat(differing(1)).isBetween(201L, 700L));
    }

    @Test
    void writesThatArriveLateAreNoDifference() {
        fill(5_000);
        var next = new AtomicInteger(4_000);
        try (var load = Executors.newScheduledThreadPool(2)) {
            var writes = load.scheduleWithFixedDelay(() -> {
                int from = next.getAndAdd(50);
                var _ = load.schedule(() -> write(STANDBY, "", IntStream.range(from, from + 50), 2), 700,
                        TimeUnit.MILLISECONDS);
                write(PRIMARY, "", IntStream.range(from, from + 50), 2);
            }, 0, 100, TimeUnit.MILLISECONDS);
            compare(0, "--max-lag", "1m");
            compare(0, "--max-lag", "1m", "--full");
            assertThat(writes.isDone()).isFalse();
        }
    }

    @Test
    void aDocumentThatKeepsChangingOnOneSideIsADifference() {
        fill(10);
        var price = new AtomicInteger(1);
        write(PRIMARY, "", IntStream.of(3), price.incrementAndGet());
        try (var load = Executors.newSingleThreadScheduledExecutor()) {
            var _ = load.scheduleWithFixedDelay(() -> write(PRIMARY, "", IntStream.of(3), price.incrementAndGet()), 0,
                    50, TimeUnit.MILLISECONDS);
            assertThat(compare(1, "--max-lag", "1s")).contains("document 3 has other content");
        }
    }

    @Test
    void routingNestedFieldsAndOddIdsAreCompared() {
        createBoth("{'properties': {'parts': {'type': 'nested', 'properties': {'n': {'type': 'long'}}}}}");
        BOTH.forEach(cluster -> bulk(cluster, "", IntStream.range(0, 50),
                id -> "{'index': {'_id': 'ü/ %1$d?\\n', 'routing': 'tenant %1$d'}}\n{'parts': [{'n': 1}, {'n': %1$d}]}"
                        .formatted(id)));
        compare(0);
        compare(0, "--full");

        call(PRIMARY, "PUT", "/" + shop + "/_doc/moved?routing=tenant&refresh=true", "{}");
        call(STANDBY, "PUT", "/" + shop + "/_doc/moved?refresh=true", "{}");

        assertThat(compare(1)).contains("document moved (routing tenant) is only in primary");
        assertThat(differing(1, "--full")).isEqualTo(2);
    }

    @Test
    void vectorsAreEqualWithinRounding() {
        assumeTrue(BOTH.stream().allMatch(cluster -> clusters.engine(cluster).toString().startsWith("elasticsearch")));
        createBoth("{'properties': {'vector': {'type': 'dense_vector', 'dims': 400}}}");
        IntFunction<String> document = id -> "{'index': {'_id': '%d'}}\n{'vector': %s}".formatted(id,
                new Random(id).doubles(400).boxed().toList());
        bulk(PRIMARY, "", IntStream.range(0, 200), document);
        bulk(STANDBY, "", IntStream.range(0, 200),
                id -> document.apply(id).replaceAll("(0\\.\\d{8})\\d+(?=[,\\]])", "$1"));
        compare(0);
        compare(0, "--full");

        bulk(STANDBY, "", IntStream.of(5), id -> document.apply(id).replaceFirst("\\[[^,]+", "[0.5"));

        assertThat(List.of(differing(1), differing(1, "--full"))).containsOnly(1L);
    }

    @Test
    void aFewLargeDocumentsAmongManySmallOnesAreCompared() {
        createBoth("{'dynamic': false}");
        BOTH.forEach(cluster -> write(cluster, "", IntStream.range(0, 4_000), 1));
        for (int id = 0; id < 8; id++) {
            for (var cluster : BOTH) {
                String end = id == 0 ? cluster.value() : "";
                call(cluster, "PUT", "/" + shop + "/_doc/large-" + id + "?refresh=true",
                        "{'text': '" + "x".repeat(3 << 20) + end + "'}");
            }
        }

        assertThat(compare(1, "--full")).contains("1 document differs", "document large-0");
    }

    @Test
    void eachDefinitionThatADeploymentHasLeftOutIsNamed() {
        fill(5);
        call(PRIMARY, "PUT", "/" + shop + "/_mapping",
                "{'properties': {'sku': {'type': 'keyword'}, 'size': {'type': 'long'}}}");
        call(STANDBY, "PUT", "/" + shop + "/_mapping", "{'properties': {'sku': {'type': 'text'}}}");
        call(PRIMARY, "PUT", "/" + shop + "/_alias/" + shop + "-live", "");
        call(PRIMARY, "PUT", "/_ingest/pipeline/" + shop, "{'processors': []}");
        call(PRIMARY, "PUT", "/" + shop + "/_settings",
                "{'max_result_window': 50000, 'number_of_replicas': 2, 'default_pipeline': '%s'}".formatted(shop));
        for (var cluster : BOTH) {
            call(cluster, "PUT", "/_component_template/" + shop,
                    """
                            {'template': {'settings': {'analysis': {'analyzer': {'own': {'tokenizer': 'standard', 'filter': [%s]}}}}}}"""
                            .formatted(cluster.equals(PRIMARY) ? "'lowercase'" : "'stop'"));
            call(cluster, "PUT", "/_index_template/" + shop,
                    "{'index_patterns': ['%1$s*'], 'composed_of': ['%1$s']}".formatted(shop));
        }

        assertThat(compare(1).replace(shop, "shop")).contains("7 definitions differ",
                "shop: mappings.properties.sku.type is keyword in primary, and text in standby. This breaks searches",
                "shop: aliases.shop-live is present in primary, and missing in standby. This breaks searches",
                "shop: mappings.properties.size is {\"type\":\"long\"} in primary, and missing in standby\n",
                "shop: settings.max_result_window is 50000 in primary, and 10000 in standby",
                "shop: settings.default_pipeline is shop in primary, and _none in standby",
                "pipelines.shop is present in primary",
                "component_template.shop.settings.analysis.analyzer.own.filter[0] is lowercase in primary, and stop in standby");
    }

    @Test
    void aStoredScriptIsCompared() {
        assumeTrue(TwoClusters.hasAllModules());
        fill(1);
        call(STANDBY, "PUT", "/_scripts/" + shop, "{'script': {'lang': 'painless', 'source': '1 + 1'}}");
        try {
            assertThat(compare(1)).contains("scripts." + shop + " is missing in primary", "1 + 1");
        } finally {
            call(STANDBY, "DELETE", "/_scripts/" + shop, "");
        }
    }

    @Test
    void theNamesOfUsersAndRolesAreCompared() {
        fill(1);
        if (!BOTH.stream().allMatch(cluster -> clusters.engine(cluster).isSecured())) {
            assertThat(compare(0)).contains("Not compared: users and roles");
            return;
        }
        call(PRIMARY, "PUT", "/_security/role/shopper", "{}");
        call(PRIMARY, "PUT", "/_security/user/shop", "{'password': 'not-a-secret', 'roles': ['shopper']}");
        try {
            assertThat(compare(1)).contains("2 definitions differ", "roles.shopper is present in primary",
                    "users.shop is present in primary");
        } finally {
            List.of("role/shopper", "user/shop").forEach(path -> call(PRIMARY, "DELETE", "/_security/" + path, ""));
        }
    }

    @Test
    void indicesThatEachClusterHasRebuiltOrRolledOverByItselfArePaired() {
        for (var cluster : BOTH) {
            create(cluster, "-" + cluster, 1, "'aliases': {'%s-live': {}}".formatted(shop));
            write(cluster, "-live", IntStream.range(0, 10), 1);
            create(cluster, "-log-000001", 1, "'aliases': {'%s-log': {'is_write_index': true}}".formatted(shop));
            write(cluster, "-log", IntStream.range(0, 10), 1);
        }
        call(STANDBY, "POST", "/" + shop + "-log/_rollover", "");
        BOTH.forEach(cluster -> write(cluster, "-log", IntStream.range(10, 20), 1));

        assertThat(compare(0)).containsPattern("-live +10 +10 ").containsPattern("-log +20 +20 ");
        compare(0, "--full");

        create(PRIMARY, "-new", 1, "'mappings': {}");
        write(PRIMARY, "-new", IntStream.range(0, 4), 1);
        assertThat(compare(1)).contains("4 documents differ", "the index is only in primary");
    }

    @Test
    void aDataStreamCountsAsOneIndex() {
        for (var cluster : BOTH) {
            call(cluster, "PUT", "/_index_template/" + shop,
                    "{'index_patterns': ['%s'], 'data_stream': {}, 'template': {'settings': {'number_of_replicas': 0}}}"
                            .formatted(shop));
            bulk(cluster, "", IntStream.range(0, 10),
                    id -> "{'create': {'_id': '%d'}}\n{'@timestamp': '2026-01-01'}".formatted(id));
        }
        call(STANDBY, "POST", "/" + shop + "/_rollover", "");
        assertThat(compare(0)).containsPattern(shop + " +10 +10 ");

        bulk(STANDBY, "", IntStream.of(10),
                id -> "{'create': {'_id': '%d'}}\n{'@timestamp': '2026-01-01'}".formatted(id));

        assertThat(compare(1, "--full")).contains("document 10 is only in standby");
    }

    @Test
    void anIndexWithoutSourceIsNotCalledEqual() {
        createBoth("{'_source': {'enabled': false}}");
        BOTH.forEach(cluster -> write(cluster, "", IntStream.range(0, 5), BOTH.indexOf(cluster)));

        assertThat(compare(1)).contains("compared 0 of 5", "only the ids were compared");
    }

    @Test
    void writesThatNoSearchSeesAndFieldsOutsideTheSourceAreNotCalledEqual() {
        createBoth("{'_source': {'excludes': ['price']}}");
        call(STANDBY, "PUT", "/" + shop + "/_settings", "{'refresh_interval': -1}");
        call(STANDBY, "PUT", "/" + shop + "/_doc/unseen", "{}");

        assertThat(compare(0, "--full", "--output", "json")).contains("NO_DIFFERENCE_FOUND",
                "Refresh it in both clusters", "Only what the index keeps");
    }

    @Test
    void aBusyClusterIsNotTakenForOneWithoutTemplates() throws IOException {
        assumeTrue(logins.isEmpty());
        fill(1);
        var proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        proxy.createContext("/", exchange -> {
            try (exchange) {
                var answer = Indices.send(clusters.url(STANDBY), "GET", exchange.getRequestURI().toString(), "");
                exchange.sendResponseHeaders(
                        answer.uri().getPath().startsWith("/_cluster/state") ? 429 : answer.statusCode(), 0);
                exchange.getResponseBody().write(answer.body().getBytes(UTF_8));
            }
        });
        proxy.start();
        var arguments = List.of("compare", clusters.url(PRIMARY).toString(),
                "http://127.0.0.1:" + proxy.getAddress().getPort(), "--index", shop);
        try {
            assertThat(WriterConfig.command(4, arguments)).contains("standby answers HTTP 429");
        } finally {
            proxy.stop(0);
        }
        assertThat(WriterConfig.command(4, arguments)).contains("Can't connect");
    }

    @Test
    void whatCannotBeComparedIsNeitherEqualNorDifferent() {
        assertThat(compare(4)).contains("neither cluster has such an index");

        fill(1);
        String url = clusters.url(PRIMARY).toString();
        assertThat(WriterConfig.command(4,
                Stream.concat(Stream.of("compare", url, url, "--index", shop),
                        logins.stream().limit(clusters.certificate(PRIMARY).isEmpty() ? 0 : 4)).toList()))
                .contains("the same index");

        call(STANDBY, "PUT", "/" + shop + "-red?wait_for_active_shards=0",
                "{'settings': {'routing.allocation.require._name': 'nowhere'}}");
        create(PRIMARY, "-red", 1, "'mappings': {}");
        assertThat(compare(4)).containsPattern(shop + " .* equal").containsPattern("-red .* could not be compared");
        call(STANDBY, "DELETE", "/" + shop + "-red", "");
    }
}
