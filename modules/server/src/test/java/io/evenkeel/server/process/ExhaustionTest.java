package io.evenkeel.server.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.admin.History;
import io.evenkeel.admin.OperatorActions;
import io.evenkeel.admin.testing.InMemoryLog;
import io.evenkeel.dashboard.api.ApiPorts;
import io.evenkeel.dashboard.api.ApiServer;
import io.evenkeel.dashboard.api.ApiSettings;
import io.evenkeel.dashboard.api.Tokens;
import io.evenkeel.embedded.registry.SchemaRegistry;
import io.evenkeel.events.Topics;
import io.evenkeel.http.Port;
import io.evenkeel.http.Response;
import io.evenkeel.http.WebServer;
import io.evenkeel.probe.endpoint.HealthEndpoint;
import io.evenkeel.probe.endpoint.HealthEndpointSettings;
import io.evenkeel.probe.http.Credentials;
import io.evenkeel.server.config.EvenkeelConfig;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tries each {@link Attack} on each {@link Port}. A new port does not compile until {@link #start} knows it. */
class ExhaustionTest {

    private static final Map<Port, Served> PORTS = new EnumMap<>(Port.class);

    private final List<Socket> sockets = new ArrayList<>();

    /** @param answer a part of what its handler answers for the path */
    private record Served(AutoCloseable server, int number, String path, String answer) {}

    @BeforeAll
    static void startAll(@TempDir Path directory) {
        for (var port : Port.values()) {
            PORTS.put(port, start(port, directory));
        }
    }

    private static Served start(Port port, Path directory) {
        return switch (port) {
            case API -> {
                var log = new InMemoryLog(Instant::now);
                var history = new History(new Topics(), log, Instant::now);
                var api = ApiServer.start(new ApiSettings("127.0.0.1", 0, Optional.empty()), new Tokens(List.of()),
                        new ApiPorts(log.view(), history, new OperatorActions(log.view(), history, log, Instant::now),
                                _ -> Duration.ofSeconds(2), List::of, _ -> Optional.empty(), Map::of));
                yield new Served(api, api.port(), "/ready", "\"ready\"");
            }
            case HEALTH -> {
                var health = HealthEndpoint.start(new HealthEndpointSettings("127.0.0.1", 0, "http://127.0.0.1:1",
                        HealthEndpointSettings.DEADLINE, Credentials.NONE));
                yield new Served(health, health.port(), "/health/ready", "not ready");
            }
            case METRICS -> {
                var metrics = MetricsEndpoint
                        .open(new EvenkeelConfig.Metrics(true, "127.0.0.1", 0),
                                new PrometheusMeterRegistry(PrometheusConfig.DEFAULT), new ProcessReadiness())
                        .orElseThrow();
                yield new Served(metrics, metrics.port(), "/ready", "start: in progress");
            }
            case REGISTRY -> {
                var registry = new SchemaRegistry(directory.resolve("schemas.json"));
                registry.start();
                yield new Served(registry, registry.url().getPort(), "/subjects", "[]");
            }
        };
    }

    @AfterEach
    void hangUp() throws IOException {
        for (var socket : sockets) {
            socket.close();
        }
        sockets.clear();
    }

    @AfterAll
    static void stopAll() throws Exception {
        for (var served : PORTS.values()) {
            served.server().close();
        }
    }

    /** Fails if the server answers only after other connections have timed out. */
    private static String ask(Port port, String target, String rest) throws IOException {
        try (var socket = new Socket("127.0.0.1", PORTS.get(port).number())) {
            socket.setSoTimeout((int) WebServer.PATIENCE.minusSeconds(2).toMillis());
            String request = target + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n" + rest;
            socket.getOutputStream().write(request.getBytes(ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        }
    }

    private static void assertAnswers(Port port, Object during) throws IOException {
        var served = PORTS.get(port);
        assertThat(ask(port, "GET " + served.path(), "\r\n")).as("%s during %s", port, during)
                .contains(served.answer());
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void aCrowdFromTheSameAddressLocksNoCallerOut(Port port) throws IOException {
        for (var attack : Attack.values()) {
            for (int i = 0; i < port.maxConnections() + 20; i++) {
                sockets.add(attack.begin(PORTS.get(port).number()));
            }
            assertAnswers(port, attack);
            hangUp();
        }
    }

    @Test
    @Tag("slow")
    void everyAttackIsEndedInTime() throws Exception {
        var threads = Executors.newVirtualThreadPerTaskExecutor();
        try (var tls =
                WebServer.start(Port.API, "127.0.0.1", 0, SSLContext.getDefault(), _ -> Response.text(200, ""))) {
            var numbers = new HashMap<>(Map.of("TLS", tls.port()));
            PORTS.forEach((port, served) -> numbers.put(port.name(), served.number()));
            var attacks = new HashMap<String, Future<?>>();
            for (var number : numbers.entrySet()) {
                for (var attack : Attack.values()) {
                    var socket = attack.begin(number.getValue());
                    sockets.add(socket);
                    attacks.put(attack + " on " + number.getKey(), threads.submit(() -> {
                        attack.continueOn(socket);
                        return attack;
                    }));
                }
            }
            for (var port : Port.values()) {
                assertAnswers(port, "all attacks");
            }
            // Jetty's own timeout is 30 s.
            var end = Instant.now().plusSeconds(28);
            attacks.forEach(
                    (name, attack) -> assertThat(attack).as(name).succeedsWithin(Duration.between(Instant.now(), end)));
        } finally {
            threads.shutdownNow();
        }
    }

    @ParameterizedTest
    @EnumSource
    void whatIsTooLargeOrMalformedIsRefusedWithoutDetails(Port port) throws IOException {
        String head = "x".repeat(port.maxHeadBytes());
        int body = port.maxBodyBytes() + 1;
        var answers = List.of(Map.entry(414, ask(port, "GET /" + head, "\r\n")),
                Map.entry(431, ask(port, "GET /", "X: x\r\n".repeat(100) + "\r\n")),
                Map.entry(431, ask(port, "GET /", "X: " + head + "\r\n\r\n")),
                Map.entry(413, ask(port, "POST /", "Content-Length: " + body + "\r\n\r\n")),
                Map.entry(413,
                        ask(port, "POST /",
                                "Transfer-Encoding: chunked\r\n\r\n%x\r\n%s\r\n0\r\n\r\n".formatted(body,
                                        "x".repeat(body)))),
                Map.entry(400, ask(port, "POST /", "Content-Length: <script>\r\n\r\n")),
                Map.entry(400, ask(port, "GET /?<script>", "\r\n")));

        assertThat(answers).allSatisfy(answer -> assertThat(answer.getValue()).startsWith("HTTP/1.1 " + answer.getKey())
                .contains("{\"error\":")
                .doesNotContainIgnoringCase("Server:", "jetty", "exception", "<script>"));
        assertAnswers(port, "refusals");
    }
}
