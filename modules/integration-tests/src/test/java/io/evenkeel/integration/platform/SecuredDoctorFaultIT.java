package io.evenkeel.integration.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.evenkeel.actions.FallbackAliasClient;
import io.evenkeel.actions.elasticsearch.AdminAccess;
import io.evenkeel.actions.elasticsearch.CanaryAlias;
import io.evenkeel.channels.secret.Secrets;
import io.evenkeel.cli.Evenkeel;
import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.elasticsearch.testing.TestJson;
import io.evenkeel.server.access.ClusterRole;
import io.evenkeel.server.access.Preparation;
import io.evenkeel.server.config.ClusterCredentials;
import io.evenkeel.server.config.ConfigFile;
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
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** What {@code doctor} says about the users of a real Elasticsearch 8, and what they allow. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
@Tag("secured")
final class SecuredDoctorFaultIT {

    private static final List<String> HOSTS = List.of("127.79.1.1");
    private static final String AWS_ENDPOINT = "aws.endpointUrl";

    @AutoClose
    private LabProcesses processes;
    private ElasticsearchDistribution distribution;
    private ElasticsearchNode node;

    @BeforeAll
    void startNode() throws IOException {
        processes = LabProcesses.over(Files.createTempDirectory("evenkeel-doctor-"));
        distribution = ElasticsearchDistribution.unpack(processes.directory(), Engine.ELASTICSEARCH_8, HOSTS);
        node = new ElasticsearchNode(ElasticsearchNodeSpec.alone("node", "shop", HOSTS.getFirst(),
                FreePorts.find(HOSTS), FreePorts.find(HOSTS), "zone-a"), distribution, processes);
        node.start();
        ElasticsearchHealth.awaitGreen(List.of(node), Duration.ofMinutes(5), _ -> {});
        Indices.fill(node.url(), 0);
        Indices.call(node.url(), "PUT", "/_security/user/shop", "{\"password\": \"not-a-secret\", \"roles\": []}");
        var config = ConfigFile.read(writeConfig(ClusterRole.ADMIN, "orders"));
        new Preparation(config, config.clusters().subList(0, 1), List.of("shop")).create(
                cluster -> cluster.credentials(RequestCredentials.of(NodeCredentials.HEADER)), System.out::println);
    }

    /** The check of Route 53 must not call the real AWS. */
    @BeforeEach
    void redirectAws() {
        System.setProperty(AWS_ENDPOINT, "http://127.0.0.1:1");
    }

    @AfterEach
    void restoreAws() {
        System.clearProperty(AWS_ENDPOINT);
    }

    @Test
    void thePreparedPrivilegesAreEnoughAndMissingOnesAreNamed() throws IOException {
        Indices.call(node.url(), "PUT", "/reviews.2026", "");
        Indices.call(node.url(), "PUT", "/sales-1", "{\"aliases\": {\"sales\": {}}}");
        Indices.call(node.url(), "PUT", "/internal", "{\"settings\": {\"index.hidden\": true}}");

        assertThat(doctor(ClusterRole.ADMIN, "orders"))
                .doesNotContain("user lacks ", "is not checked", "a read of the probes fails")
                .contains("primary has indices that no check covers: products, reviews.2026, sales-1. ");
        assertThat(doctor(ClusterRole.AGENT, "sales")).contains(
                "primary: the admin user lacks manage_index_templates on the cluster",
                "primary: the admin user lacks manage on evenkeel-readable-search",
                "primary has indices that no check covers: orders, products, reviews.2026. ");
    }

    @Test
    void theFallbackAliasNeedsOnlyThePreparedPrivileges() throws IOException, InterruptedException {
        try (var admin = aliasClient(ClusterRole.ADMIN); var agent = aliasClient(ClusterRole.AGENT)) {
            assertThat(agent.read()).isInstanceOf(FallbackAliasClient.Unread.class).asString().contains("Denied");
            assertThat(admin.read()).isInstanceOf(FallbackAliasClient.Seen.class);
            assertThat(admin.set()).isInstanceOf(CallResult.Done.class);
            assertThat(statusForAnApplication()).isEqualTo(200);
            assertThat(Indices.call(node.url(), "GET", "/evenkeel-canary/_alias", ""))
                    .contains("evenkeel-readable-search");

            assertThat(admin.read()).isInstanceOfSatisfying(FallbackAliasClient.Seen.class,
                    seen -> assertThat(seen.present()).isTrue());
            assertThat(admin.readExpiry()).isEqualTo(new FallbackAliasClient.Checked(false));
            assertThat(admin.renew(Duration.ofMinutes(1))).isInstanceOf(CallResult.Done.class);
            assertThat(statusForAnApplication()).isEqualTo(200);
            assertThat(admin.remove()).isInstanceOf(CallResult.Done.class);
            assertThat(statusForAnApplication()).isEqualTo(404);

            // As standby.md sets it by hand.
            Indices.call(node.url(), "POST", "/_aliases", """
                    {"actions": [{"add":
                      {"index": "evenkeel-canary", "alias": "evenkeel-readable-search", "is_hidden": true}}]}""");
            assertThat(admin.read()).hasFieldOrPropertyWithValue("present", true);
            Indices.call(node.url(), "DELETE", "/evenkeel-canary/_alias/evenkeel-readable-search", "");
            assertThat(admin.read()).hasFieldOrPropertyWithValue("present", false);
        }
    }

    /** One node plays both clusters, and each of two API keys stands for the application in one of them. */
    @Test
    void aStandbyThatWouldRejectTheApplicationIsFoundWithoutAWrite() throws IOException {
        for (String index : List.of("cart-1", "cart-2")) {
            Indices.call(node.url(), "PUT", "/" + index + "/_doc/1?refresh=true", "{}");
        }
        var full = createKey("cart-*,evenkeel-readable-*", "read,write");
        String writes = countWrites();

        assertThat(checkApplication(full, full)).allMatch(finding -> finding.startsWith("OK"));
        assertThat(checkApplication(full, Files.writeString(processes.directory().resolve("unknown"), "aWQ6a2V5")))
                .singleElement(STRING)
                .startsWith("FAILED standby rejects the application's credentials");
        assertThat(checkApplication(full, createKey("cart-*,evenkeel-readable-*", "read")))
                .filteredOn(finding -> !finding.startsWith("OK"))
                .singleElement(STRING)
                .contains("FAILED", "delete on cart-1", "in primary, but not in standby");
        assertThat(checkApplication(full, createKey("cart-1", "read,write"))).contains(
                "FAILED the application can search cart-2 in primary, but not in standby",
                "WARNING standby: the application may not read the fallback alias, so no search falls back");
        assertThat(checkApplication(full, createKey("other", "read")))
                .contains("FAILED the application can search cart-*, cart-1, cart-2 in primary, but not in standby");
        // A log shipper may only append, and may not search.
        assertThat(checkApplication(createKey("cart-*", "create_doc"), createKey("other", "create_doc"))).contains(
                "FAILED the application can use the privilege create_doc on cart-* in primary, but not in standby");
        assertThat(countWrites()).isEqualTo(writes);
        Indices.call(node.url(), "DELETE", "/cart-1,cart-2", "");
    }

    private String countWrites() {
        return Indices.call(node.url(), "GET", "/cart-*/_stats/indexing?filter_path=_all.total.indexing.*_total", "");
    }

    private Path createKey(String names, String privileges) throws IOException {
        var key = TestJson.tree(Indices.call(node.url(), "POST", "/_security/api_key",
                """
                        {"name": "shop", "role_descriptors": {"shop": {"indices": [{"names": ["%s"], "privileges": ["%s"]}]}}}"""
                        .formatted(names.replace(",", "\",\""), privileges.replace(",", "\",\""))));
        return Files.writeString(Files.createTempFile(processes.directory(), "key", ""), key.path("encoded").asText());
    }

    private List<String> checkApplication(Path primaryKey, Path standbyKey) throws IOException {
        var config = Files.writeString(processes.directory().resolve("application.yaml"), """
                kafka: {bootstrapServers: "127.0.0.1:1"}
                schemaRegistry: {url: "http://127.0.0.1:1"}
                vantages: [{name: a, zone: a}]
                clusters:
                  - {id: primary, endpoint: "%s", caCertificate: %s}
                  - {id: standby, endpoint: "%1$s/", caCertificate: %2$s}
                services:
                  - name: search
                    primary: primary
                    standby: standby
                    dns: {strategy: health-check, healthCheckId: h, checkRecords: false}
                    indices: [{name: cart-*, syncedBy: replication}]
                """.formatted(node.url(), distribution.certificate()));
        var printed = new StringWriter();
        Evenkeel.commandLine()
                .setOut(new PrintWriter(printed, true))
                .execute("doctor", "--before", "--timeout", "9s", "--output", "json", "--config", config.toString(),
                        "--api-key-file", primaryKey.toString(), "--standby-api-key-file", standbyKey.toString());
        return TestJson.tree(printed.toString())
                .required("application")
                .valueStream()
                .map(finding -> finding.path("level").asText() + " " + finding.path("text").asText())
                .toList();
    }

    private FallbackAliasClient aliasClient(ClusterRole role) throws IOException {
        var auth = RequestCredentials.of("ApiKey " + Files.readString(keyFile(role)).strip());
        return new CanaryAlias(
                new AdminAccess(new ClusterId("primary"), List.of(node.url()), auth, NodeCredentials::tls),
                Indices.CANARY_INDEX, new ServiceId("search"), new CanaryAlias.Uuids(_ -> true, _ -> false));
    }

    private int statusForAnApplication() throws IOException, InterruptedException {
        var request = HttpRequest
                .newBuilder(node.url().resolve("/evenkeel-readable-search/_count?q=evenkeel_fallback:%22search%22"))
                .header("Authorization",
                        new ClusterCredentials("shop", Secrets.known("the test", "not-a-secret")).authorization());
        try (var http = NodeCredentials.http().build()) {
            return http.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
        }
    }

    private Path writeConfig(ClusterRole admin, String compared) throws IOException {
        return Files.writeString(processes.directory().resolve("evenkeel.yaml"), """
                kafka: {bootstrapServers: "127.0.0.1:1"}
                schemaRegistry: {url: "http://127.0.0.1:1"}
                vantages: [{name: a, zone: a}]
                clusters:
                  - id: primary
                    seeds: ["%s"]
                    caCertificate: %s
                    apiKey: {file: %s}
                    admin: {apiKey: {file: %s}}
                  - {id: standby, seeds: ["http://127.0.0.1:1"]}
                services:
                  - name: search
                    primary: primary
                    standby: standby
                    dns: {strategy: health-check, healthCheckId: h, checkRecords: false}
                    indices: [{name: %s, syncedBy: external, timeField: at}]
                """.formatted(node.url(), distribution.certificate(), keyFile(ClusterRole.AGENT), keyFile(admin),
                compared));
    }

    private String doctor(ClusterRole admin, String compared) throws IOException {
        var config = writeConfig(admin, compared);
        var printed = new StringWriter();
        var out = new PrintWriter(printed, true);
        Evenkeel.commandLine()
                .setOut(out)
                .setErr(out)
                .execute("doctor", "--before", "--timeout", "30s", "--config", config.toString());
        System.out.println(printed);
        return printed.toString();
    }

    private Path keyFile(ClusterRole role) {
        return processes.directory().resolve(role + ".key");
    }
}
