package io.evenkeel.cli.platform;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.evenkeel.cli.Evenkeel;
import io.evenkeel.events.json.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What needs no cluster. {@code PrepareFaultIT} has the rest. */
final class PrepareCommandTest {

    @TempDir
    private Path directory;
    private String primary = "http://127.0.0.1:1";
    private String adminOfPrimary = "";

    private String prepare(int exitCode, String... arguments) throws IOException {
        var config = Files.writeString(directory.resolve("evenkeel.yaml"), """
                kafka: {bootstrapServers: "127.0.0.1:1"}
                schemaRegistry: {url: "http://127.0.0.1:1"}
                vantages: [{name: a, zone: a}]
                clusters:
                  - {id: primary, seeds: ["%s"], user: agent, password: {file: %s}%s}
                  - {id: standby, seeds: ["http://127.0.0.1:2"]}
                services:
                  - name: search
                    primary: primary
                    standby: standby
                    dns: {strategy: health-check, healthCheckId: h, checkRecords: false}
                    indices: [{name: shop, syncedBy: replication}, {name: evenkeel-drill, syncedBy: replication}]
                """.formatted(primary, directory.resolve("agent.password"), adminOfPrimary));
        var printed = new StringWriter();
        var out = new PrintWriter(printed, true);
        var words = Stream.concat(Stream.of("prepare", "--config", config.toString()), Stream.of(arguments));

        assertThat(Evenkeel.commandLine().setOut(out).setErr(out).execute(words.toArray(String[]::new)))
                .as(printed::toString)
                .isEqualTo(exitCode);
        assertThat(directory.resolve("agent.password")).doesNotExist();
        return printed.toString();
    }

    @Test
    void withoutYesItOnlyPrints() throws IOException {
        assertThat(prepare(0)).contains("index  evenkeel-canary", "role   evenkeel-writer",
                "write on shop, shop-*, evenkeel-drill", "user   agent", "agent.password", "user   clusters[].admin",
                "Nothing was changed");
    }

    @Test
    void onlyThePrimaryGetsTheReplicatedIndexOfTheDrill() throws IOException {
        assertThat(prepare(0, "primary")).contains("index  evenkeel-drill");
        assertThat(Json.tree(prepare(0, "standby", "--output", "json")).findValuesAsText("name"))
                .contains("evenkeel-canary")
                .doesNotContain("evenkeel-drill");
    }

    @Test
    void aUserForTwoRolesGetsAWarning() throws IOException {
        assertThat(prepare(0)).doesNotContain("warning");
        adminOfPrimary = ", admin: {user: agent, password: {file: %s}}".formatted(directory.resolve("agent.password"));

        assertThat(prepare(0)).contains("the user agent gets the privileges of evenkeel-agent and evenkeel-admin");
    }

    @Test
    void aClusterThatStopsAnsweringIsNotAskedForEachItem() throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", HttpExchange::close);
        server.createContext("/_", exchange -> {
            exchange.sendResponseHeaders(200, 2);
            exchange.getResponseBody().write("{}".getBytes(UTF_8));
            exchange.close();
        });
        server.start();
        primary = "http://127.0.0.1:" + server.getAddress().getPort();
        try {
            assertThat(prepare(1, "primary", "--yes")).containsOnlyOnce("the cluster does not respond")
                    .contains(", 1 failed.");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void anUnknownClusterIsRefused() throws IOException {
        assertThat(prepare(2, "primry")).contains("There are: primary, standby");
    }

    @Test
    void aClusterThatDoesNotAnswerChangesNothing() throws IOException {
        assertThat(prepare(1, "--yes")).contains("primary does not respond", "Nothing was changed");
    }
}
