package io.evenkeel.integration.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.evenkeel.channels.secret.Secrets;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.server.access.Preparation;
import io.evenkeel.server.access.PreparationResult;
import io.evenkeel.server.config.ClusterCredentials;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.testkit.elasticsearch.Engine;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.elasticsearch.NodeCredentials;
import io.evenkeel.testkit.elasticsearch.SecuredPair;
import io.evenkeel.testkit.process.LabProcesses;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code evenkeel prepare} on two real clusters of each secured engine. */
@ParameterizedClass
@EnumSource(value = Engine.class, names = {"ELASTICSEARCH_8", "OPENSEARCH_2_SECURED"})
@Tag("long")
@Tag("protect")
final class PrepareFaultIT {

    private static final List<String> ROLES = List.of("agent", "admin", "writer", "manage");
    private static final String FILE = """
            kafka: {bootstrapServers: "127.0.0.1:1"}
            schemaRegistry: {url: "http://127.0.0.1:1"}
            vantages: [{name: a, zone: a}]
            clusters:
              - {id: primary, seeds: ["PRIMARY"], caCertificate: CA, <agent>, admin: {<admin>}}
              - {id: standby, seeds: ["STANDBY"], caCertificate: CA, <agent>, admin: {<admin>}}
            services:
              - name: search
                primary: primary
                standby: standby
                dns: {strategy: health-check, healthCheckId: h, checkRecords: false}
                indices: [{name: shop, syncedBy: replication}]
            writer:
              clusters:
                primary: {<writer>, manage: {<manage>}}
                standby: {<writer>, manage: {<manage>}}
            """;

    private static LabProcesses processes;
    private static SecuredPair clusters;

    @Parameter
    private Engine engine;
    @TempDir
    private Path directory;
    private String administrator = NodeCredentials.HEADER;
    private int chosenClusters = 2;
    private List<String> applicationUsers = List.of();

    @BeforeParameterizedClassInvocation
    static void start(Engine engine) throws IOException {
        processes = LabProcesses.over(Files.createTempDirectory("evenkeel-prepare-"));
        clusters = SecuredPair.start(processes, engine, "127.79.2");
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        processes.close();
    }

    @BeforeEach
    void deleteUsersAndRoles() {
        for (var node : clusters.both()) {
            for (String role : ROLES) {
                var _ = Indices.send(node.url(), "DELETE", clusters.userPath(role), "");
                var _ = Indices.send(node.url(), "DELETE", clusters.rolePath("evenkeel-" + role), "");
            }
        }
    }

    /** Returns "CLUSTER KIND NAME OUTCOME DETAILS" of each item that did not exist. */
    private List<String> prepare(String file) {
        String text = file.replace("PRIMARY", clusters.primary().url().toString())
                .replace("STANDBY", clusters.standby().url().toString())
                .replace("CA,", clusters.certificate() + ",")
                .replaceAll("<(\\w+)>", "user: $1, password: {file: " + directory + "/$1}");
        var config = ConfigFile.parse("test.yaml", text, _ -> Optional.empty());
        var changes = new ArrayList<String>();
        new Preparation(config, config.clusters().subList(0, chosenClusters), applicationUsers)
                .create(cluster -> cluster.credentials(RequestCredentials.of(administrator)), item -> {
                    if (item.outcome() != PreparationResult.EXISTS) {
                        changes.add(String.join(" ", item.cluster(), item.kind(), item.name(), item.outcome().name(),
                                String.join(" ", item.details())).strip());
                    }
                });
        return changes;
    }

    private int status(ClusterCredentials auth, String method, String path) throws Exception {
        return status(auth, method, path, "{}");
    }

    private int status(ClusterCredentials auth, String method, String path, String body) throws Exception {
        var request = HttpRequest.newBuilder(clusters.primary().url().resolve(path))
                .header("Authorization", auth.authorization())
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        try (var http = NodeCredentials.http().build()) {
            return http.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
        }
    }

    private ClusterCredentials auth(String user) {
        return new ClusterCredentials(user, Secrets.ofFile(directory.resolve(user)));
    }

    @Test
    void aSecondRunChangesNothing() throws IOException {
        assertThat(prepare(FILE)).allMatch(change -> change.endsWith("CREATED")).hasSizeGreaterThanOrEqualTo(16);

        assertThat(prepare(FILE)).isEmpty();
        assertThat(directory.toFile().list()).containsExactlyInAnyOrderElementsOf(ROLES);
        assertThat(Files.getPosixFilePermissions(directory.resolve("agent")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void eachUserCanDoOnlyItsOwnWork() throws Exception {
        prepare(FILE);

        assertThat(status(auth("writer"), "PUT", "/shop-1/_doc/1")).as("a write creates no index").isEqualTo(403);
        assertThat(status(auth("manage"), "PUT", "/shop-1")).isEqualTo(200);
        assertThat(status(auth("manage"), "PUT", "/payroll")).isEqualTo(403);
        assertThat(status(auth("writer"), "PUT", "/shop-1/_doc/1")).isEqualTo(201);
        assertThat(status(auth("agent"), "POST", "/shop-1/_search")).isEqualTo(200);
        assertThat(status(auth("agent"), "PUT", "/shop-1/_doc/2")).isEqualTo(403);
        assertThat(status(auth("admin"), "PUT", clusters.rolePath("more"))).isEqualTo(403);
    }

    /** Our builds can store neither a script nor a synonym set, but they check the privilege first. */
    @Test
    void onlyTheManageUserMayChangeScriptsAndSynonymSets() throws Exception {
        prepare(FILE);
        String script = "{\"script\": {\"lang\": \"none\", \"source\": \"1\"}}";
        String set = "{\"synonyms_set\": [{\"synonyms\": \"tv, television\"}]}";

        assertThat(status(auth("agent"), "PUT", "/_scripts/rank", script)).isEqualTo(403);
        assertThat(status(auth("manage"), "PUT", "/_scripts/rank", script)).isNotEqualTo(403);
        assertThat(status(auth("manage"), "DELETE", "/_scripts/rank", "")).isNotEqualTo(403);
        if (!engine.isOpenSearch()) {
            assertThat(status(auth("writer"), "GET", "/_synonyms/words", "")).isEqualTo(403);
            assertThat(status(auth("agent"), "GET", "/_synonyms/words", "")).isEqualTo(404);
            assertThat(status(auth("manage"), "GET", "/_synonyms/words", "")).isEqualTo(404);
            assertThat(status(auth("agent"), "PUT", "/_synonyms/words", set)).isEqualTo(403);
            assertThat(status(auth("manage"), "PUT", "/_synonyms/words", set)).isNotEqualTo(403);
        }
    }

    @Test
    void aNewIndexExtendsTheRolesAndTakesNothingAway() {
        prepare(FILE);

        assertThat(prepare(FILE.replace("name: shop", "name: orders"))).hasSize(8)
                .allMatch(change -> change.matches(".* role .* EXTENDED"));
        assertThat(prepare(FILE)).isEmpty();
    }

    @Test
    void aMachineWithoutTheFileChangesNoPassword() throws Exception {
        prepare(FILE);
        var before = new ClusterCredentials("agent", Secrets.known("the test", auth("agent").secret().value()));
        Files.delete(directory.resolve("agent"));
        // As in a cluster that has returned empty.
        Indices.call(clusters.primary().url(), "DELETE", clusters.userPath("agent"), "");

        assertThat(prepare(FILE)).hasSize(2).allMatch(change -> change.contains("FAILED the user agent exists"));
        assertThat(directory.resolve("agent")).doesNotExist();

        Files.writeString(directory.resolve("agent"), before.secret().value());
        assertThat(prepare(FILE)).containsExactly("primary user agent CREATED");
        assertThat(status(before, "POST", "/evenkeel-canary/_search")).isEqualTo(200);
    }

    @Test
    void aFileWithAnotherPasswordChangesNone() throws Exception {
        prepare(FILE);
        var before = new ClusterCredentials("agent", Secrets.known("the test", auth("agent").secret().value()));
        Files.writeString(directory.resolve("agent"), "Another-password-1");

        assertThat(prepare(FILE)).hasSize(2).allMatch(change -> change.contains("FAILED the user agent exists"));
        assertThat(status(before, "POST", "/evenkeel-canary/_search")).isEqualTo(200);
    }

    @Test
    void noPasswordIsMadeUpForOneOfTwoClustersAndAMistypedUserFails() {
        chosenClusters = 1;
        applicationUsers = List.of("shpo");

        assertThat(prepare(FILE))
                .anyMatch(change -> change.matches("primary user agent FAILED .* standby uses it too.*"))
                .anyMatch(change -> change.startsWith("primary user shpo FAILED"));
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aUserThatCannotAuthenticateFails() {
        assertThat(prepare(FILE.replace("<agent>", "user: \"a:b\", password: {file: " + directory.resolve("a") + "}")))
                .anyMatch(change -> change.startsWith("primary user a:b FAILED"));
    }

    @Test
    void aWrongAdministratorChangesNothing() {
        administrator =
                new ClusterCredentials(NodeCredentials.USER, Secrets.known("the test", "wrong")).authorization();

        assertThatIllegalStateException().isThrownBy(() -> prepare(FILE)).withMessageContaining("--user");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void anApiKeyIsCreatedAndExtendedWhereTheEngineHasThem() throws Exception {
        String file = FILE.replaceFirst("<agent>", "apiKey: {file: " + directory.resolve("key") + "}");
        if (engine.isOpenSearch()) {
            assertThat(prepare(file)).anyMatch(change -> change.contains("FAILED OpenSearch has no API keys"));
            return;
        }
        var key = new ClusterCredentials(null, Secrets.ofFile(directory.resolve("key")));
        assertThat(prepare(file)).contains("primary user API key CREATED");
        assertThat(prepare(file)).isEmpty();
        assertThat(status(key, "POST", "/orders/_search")).isEqualTo(403);

        assertThat(prepare(file.replace("name: shop", "name: orders"))).contains("primary user API key EXTENDED");
        assertThat(status(key, "POST", "/orders/_search")).isEqualTo(404);
        assertThat(status(key, "POST", "/shop/_search")).isEqualTo(404);
    }
}
