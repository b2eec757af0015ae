package io.evenkeel.integration.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.Signals;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts and stops {@code evenkeel serve}, without a broker. */
@Tag("long")
@Tag("commands")
final class ServeCommandFaultIT {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration A_MOMENT = Duration.ofSeconds(5);
    private static final String TOKEN = "the-token-of-this-test";
    /** 128 + SIGTERM. */
    private static final int ENDED_BY_TERM = 143;

    @TempDir
    Path directory;

    private PipelineBench bench;

    @BeforeEach
    void start() throws IOException {
        bench = PipelineBench.withoutBroker(directory.resolve("bench"), List.of("only"));
    }

    @AfterEach
    void stop() {
        bench.close();
    }

    private ChildProcess serve(String api) throws IOException {
        Files.writeString(directory.resolve("token"), TOKEN, UTF_8);
        var file = Files.writeString(directory.resolve("serve.yaml"), """
                kafka: {bootstrapServers: "127.0.0.1:1", replicationFactor: 1}
                schemaRegistry: {url: "http://127.0.0.1:1"}
                vantages: [{name: va, zone: z1}]
                clusters: [{id: only, seeds: ["http://127.0.0.1:1"]}]
                """ + api.replace("DIRECTORY", directory.toString()), UTF_8);
        return bench.evenkeel("serve", List.of("serve", "--config", file.toString()));
    }

    private static void assertEnds(ChildProcess serve, int code, String... said) {
        assertThat(serve.onExit()).succeedsWithin(LIMIT).isEqualTo(code);
        assertThat(serve.log()).content().contains(said).doesNotContain("\tat ").doesNotContain(TOKEN);
    }

    @Test
    void withoutATokenNothingIsServed() throws Exception {
        assertEnds(serve(""), 2, "serve.yaml: api.tokens: must list at least one");
    }

    @Test
    void aShortTokenIsRefusedWithItsNameAndSource() throws Exception {
        Files.writeString(directory.resolve("short"), "short-secret-01", UTF_8);
        var serve = serve("api: {port: 0, tokens: [{name: ann, token: {file: DIRECTORY/short}}]}\n");
        assertEnds(serve, 2, "api.tokens: the token of ann (file " + directory.resolve("short")
                + ") must have at least 16 characters");
        assertThat(serve.log()).content().doesNotContain("short-secret-01");
    }

    @Test
    void aPortInUseIsReportedInOneLine() throws Exception {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertEnds(
                    serve("api: {port: %d, tokens: [{name: ann, token: {file: DIRECTORY/token}}]}\n"
                            .formatted(taken.getLocalPort())),
                    1, "the API cannot listen on 127.0.0.1:" + taken.getLocalPort() + ": ");
        }
    }

    @Test
    void withoutKafkaItRefusesRequestsAndStillStops() throws Exception {
        var serve = serve("""
                api: {port: 0, tokens: [{name: ann, token: {file: DIRECTORY/token}},
                                        {name: bob, token: {file: DIRECTORY/no-such-file}}]}
                """);
        try (var api = ApiClient.of(serve, TOKEN)) {
            assertThat(api.get(503, "/ready").path("error").asText()).contains("Kafka");
            assertThat(api.get(503, "/api/v1/alerts").path("error").asText()).contains("are unknown");
            assertThat(api.post(503, "/api/v1/silences", "{\"subject\": \"only\", \"reason\": \"r\"}")
                    .path("error")
                    .asText()).contains("Do not rely on it");
        }
        assertThat(serve.log()).content().containsOnlyOnce("token rejected").contains("token=\"bob\"");
        Signals.term(serve.pid());
        assertThat(serve.await(Duration.ofSeconds(30))).as("ended").isTrue();
        assertThat(serve.onExit()).succeedsWithin(A_MOMENT).isEqualTo(ENDED_BY_TERM);
        assertThat(serve.log()).content().contains("api stops").doesNotContain(TOKEN);
    }
}
