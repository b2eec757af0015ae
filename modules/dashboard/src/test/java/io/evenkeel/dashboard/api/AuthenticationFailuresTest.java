package io.evenkeel.dashboard.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.evenkeel.http.Port;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class AuthenticationFailuresTest {

    private final List<Logger> loggers = List.of((Logger) LoggerFactory.getLogger(AuthenticationFailures.class),
            (Logger) LoggerFactory.getLogger(RequestHandler.class));
    private final List<String> logged = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> log = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            logged.add(event.getMessage() + " " + event.getKeyValuePairs());
        }
    };

    @BeforeEach
    void listen() {
        log.start();
        for (var logger : loggers) {
            logger.setLevel(Level.INFO);
            logger.addAppender(log);
        }
    }

    @AfterEach
    void stop() {
        for (var logger : loggers) {
            logger.detachAppender(log);
            logger.setLevel(Level.OFF);
        }
    }

    @Test
    void aFloodShowsInTheLogButCannotFillIt() {
        var now = new AtomicReference<>(World.NOW);
        var refusals = new AuthenticationFailures(now::get, Duration.ZERO);

        for (int i = 0; i < 3_000; i++) {
            refusals.add("10.0.0.1", new AuthenticationFailedException("unknown token"));
        }
        assertThat(logged).hasSize(13).last().asString().contains("refusedThisMinute=\"1000\"");
        assertThat(logged).filteredOn(line -> line.contains("suppressing further")).containsExactly(logged.get(10));

        now.set(World.NOW.plusSeconds(60));
        refusals.add("10.0.0.2", new AuthenticationFailedException("unknown token"));
        assertThat(logged).hasSize(14);
    }

    @Test
    void wrongTokensWaitAndAreLoggedWhileAValidOneIsAnswered() throws Exception {
        var tokens = new Tokens(List.of(new Token("ann", "a test", Permission.ACT, () -> Client.TOKEN)));
        var sockets = new ArrayList<Socket>();
        int guesses = 100;
        assertThat(guesses).isGreaterThan(Port.API.maxConcurrentRequests());
        try (var server = ApiServer.start(new ApiSettings("127.0.0.1", 0, Optional.empty()), tokens,
                new World().ports(), Duration.ofHours(1)); var client = new Client(server.port())) {
            for (int i = 0; i < guesses; i++) {
                sockets.add(new Socket(InetAddress.getLoopbackAddress(), server.port()));
                sockets.getLast()
                        .getOutputStream()
                        .write("GET /api/v1/alerts HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer guess\r\n\r\n"
                                .getBytes(UTF_8));
            }
            await().until(() -> logged.toString().contains("refusedThisMinute=\"" + guesses));

            assertThat(client.get("/api/v1/alerts").status()).isEqualTo(200);
            assertThat(sockets).allSatisfy(socket -> assertThat(socket.getInputStream().available()).isZero());
            assertThat(logged)
                    .allSatisfy(line -> assertThat(line).contains("authentication failed", "127.0.0.1", "unknown token")
                            .doesNotContain("guess"));
            for (var socket : sockets) {
                socket.close();
            }
        }
    }

    @Test
    void signInSignOutAndEachKindOfForbiddenCommandAreLogged() throws Exception {
        var tokens = new Tokens(List.of(new Token("ann", "a test", Permission.READ, () -> Client.TOKEN)));
        var proxy = new ProxySettings(new ProxySettings.SharedSecret("a test", () -> "the-secret-of-the-proxy"),
                Map.of("sre", Permission.ACT));
        String bearer = "Authorization: Bearer " + Client.TOKEN;
        String forwarded = "X-Evenkeel-Proxy-Secret: the-secret-of-the-proxy\r\nX-Forwarded-User: ";
        try (var server = ApiServer.start(new ApiSettings("127.0.0.1", 0, Optional.empty(), Optional.of(proxy)), tokens,
                new World().ports(), Duration.ZERO)) {
            String cookie =
                    send(server, "POST /api/v1/session", bearer).replaceFirst("(?s).*Set-(Cookie: [^;]+).*", "$1");
            assertThat(send(server, "POST /api/v1/holds", bearer)).contains(" 403 ");
            assertThat(send(server, "POST /api/v1/holds", cookie)).contains(" 403 ");
            assertThat(send(server, "POST /api/v1/holds", forwarded + "bob")).contains(" 403 ",
                    "none of the groups of bob has access");
            assertThat(send(server, "DELETE /api/v1/session", cookie + "\r\nX-Evenkeel-Page: 1")).contains(" 200 ");
        }

        assertThat(logged).satisfiesExactly(line -> assertThat(line).contains("signed in", "ann", "127.0.0.1"),
                line -> assertThat(line).contains("request refused", "ann", "POST /api/v1/holds"),
                line -> assertThat(line).contains("authentication failed", "ann", "POST /api/v1/holds", "another site"),
                line -> assertThat(line).contains("authentication failed", "bob"),
                line -> assertThat(line).contains("signed out", "ann"));
    }

    private static String send(ApiServer server, String call, String headers) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            socket.getOutputStream()
                    .write((call + " HTTP/1.0\r\nHost: localhost\r\n" + headers + "\r\n\r\n").getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }
}
