package io.evenkeel.dashboard.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.events.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Who gets in: by token, by cookie, and from which site. */
class AccessTest {

    private static final String HOLD = "POST /api/v1/holds";
    private static final String ALERTS = "GET /api/v1/alerts";
    private static final String SIGN_IN = "POST /api/v1/session";
    private static final String PAGE = "X-Evenkeel-Page";

    private final World world = new World();
    private final AtomicReference<String> secret = new AtomicReference<>("-with-a-long-secret");
    private final Tokens tokens = new Tokens(Stream.of(Permission.values())
            .map(level -> new Token(level.label(), "a test", level, () -> token(level)))
            .toList());
    private final ApiServer server =
            ApiServer.start(new ApiSettings("127.0.0.1", 0, Optional.empty()), tokens, world.ports(), Duration.ZERO);
    private final HttpClient http = HttpClient.newHttpClient();

    @AfterEach
    void stop() {
        http.shutdownNow();
        server.close();
    }

    private String token(Permission level) {
        return level.label() + secret.get();
    }

    private HttpResponse<Stream<String>> send(String call, String... headers) throws Exception {
        String[] words = call.split(" ", 2);
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + words[1]))
                .header("Content-Type", "application/json")
                .method(words[0],
                        words[0].equals("POST")
                                ? BodyPublishers.ofString("{\"reason\": \"r\"}")
                                : BodyPublishers.noBody());
        return http.send((headers.length == 0 ? request : request.headers(headers)).build(), BodyHandlers.ofLines());
    }

    private int status(String call, String... headers) throws Exception {
        var response = send(call, headers);
        if (!call.endsWith("/events")) {
            response.body().forEach(_ -> {});
        }
        return response.statusCode();
    }

    private String signIn(Permission level) throws Exception {
        return cookie(send(SIGN_IN, "Authorization", "Bearer " + token(level)));
    }

    private static String cookie(HttpResponse<?> response) {
        return response.headers().firstValue("Set-Cookie").orElseThrow().split(";", 2)[0];
    }

    /** The level that the OpenAPI document promises for each call. */
    private Map<String, Permission> documented() throws Exception {
        var calls = new TreeMap<String, Permission>();
        var document = Json.tree(send("GET /openapi.json").body().collect(Collectors.joining()));
        for (var path : document.path("paths").properties()) {
            for (var method : path.getValue().properties()) {
                if (method.getValue().has("x-access")) {
                    calls.put(method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey(),
                            Permission.valueOf(method.getValue().path("x-access").asText().toUpperCase(Locale.ROOT)));
                }
            }
        }
        return calls;
    }

    @Test
    void everyEndpointIsDocumented() throws Exception {
        try (var feed = LiveFeed.start(Map::of, () -> World.NOW)) {
            var endpoints = new Endpoints(world.ports(), feed);

            assertThat(endpoints.paths()
                    .stream()
                    .flatMap(path -> endpoints.of(path).keySet().stream().map(method -> method + " " + path)))
                    .containsExactlyInAnyOrderElementsOf(documented().keySet());
        }
    }

    @Test
    void everyPathAdmitsExactlyItsLevelAndThoseAbove() throws Exception {
        for (var level : Permission.values()) {
            String cookie = signIn(level);
            for (var entry : documented().entrySet()) {
                String call = entry.getKey();
                var answers = List.of(status(call, "Authorization", "Bearer " + token(level)),
                        status(call, "Cookie", cookie, PAGE, "1"));

                assertThat(status(call, PAGE, "1")).as(call).isEqualTo(401);
                if (level.compareTo(entry.getValue()) >= 0) {
                    assertThat(answers).as("%s as %s", call, level).isSubsetOf(200, 201, 400, 503);
                } else {
                    assertThat(answers).as("%s as %s", call, level).containsOnly(403);
                }
            }
        }
    }

    @Test
    void theCookieIsHiddenFromScriptsAndDoesNotContainTheToken() throws Exception {
        var response = send(SIGN_IN, "Authorization", "Bearer " + token(Permission.ACT), "Origin", "https://proxy");

        assertThat(response.headers().firstValue("Set-Cookie").orElseThrow())
                .contains("HttpOnly", "SameSite=Strict", "Secure")
                .doesNotContain(token(Permission.ACT));
    }

    @Test
    void aSessionExpiresAndCannotBeExtended() throws Exception {
        String cookie = signIn(Permission.READ);

        var now = new AtomicReference<>(World.NOW);
        var sessions = new Sessions(tokens, now::get);
        String other = sessions.open(sent(""), "read", token(Permission.READ), false).split(";", 2)[0];

        assertThat(sessions.owner(sent("a=b; " + other))).isPresent();
        assertThat(sessions.owner(sent(cookie.replaceFirst("-[0-9]+=", "=")))).as("of another process").isEmpty();
        now.set(World.NOW.plus(Sessions.LIFETIME));
        assertThat(sessions.owner(sent(other))).isEmpty();
        assertThat(status(SIGN_IN, "Cookie", cookie, PAGE, "1")).isEqualTo(401);
        assertThat(status(SIGN_IN, "Cookie", cookie, PAGE, "1", "Authorization", "Bearer wrong")).isEqualTo(401);
    }

    private static SessionCookie sent(String cookies) {
        return SessionCookie.of("localhost", cookies);
    }

    @Test
    void twoDashboardsOnOneHostKeepTheirSessions() throws Exception {
        try (var other = ApiServer.start(new ApiSettings("127.0.0.1", 0, Optional.empty()), tokens, world.ports(),
                Duration.ZERO)) {
            String first = signIn(Permission.READ);
            var signIn = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + other.port() + "/api/v1/session"))
                    .header("Authorization", "Bearer " + token(Permission.READ))
                    .POST(BodyPublishers.noBody());
            String second = cookie(http.send(signIn.build(), BodyHandlers.discarding()));

            assertThat(second.split("=", 2)[0]).isNotEqualTo(first.split("=", 2)[0]);
            assertThat(status(ALERTS, "Cookie", second + "; " + first)).isEqualTo(200);
        }
    }

    @Test
    void aNewTokenEndsTheSessionAndItsStream() throws Exception {
        String cookie = signIn(Permission.READ);
        var events = send("GET /api/v1/events", "Cookie", cookie).body();

        secret.set("-with-another-secret");

        assertThat(status(ALERTS, "Cookie", cookie)).isEqualTo(401);
        assertThat(events.limit(100).toList()).startsWith("event: hello").hasSizeLessThan(100);
    }

    @Test
    void signingOutEndsTheSessionAndItsStreamButNoOtherSession() throws Exception {
        String cookie = signIn(Permission.ACT);
        String other = signIn(Permission.ACT);
        var events = send("GET /api/v1/events", "Cookie", cookie).body();

        assertThat(status("DELETE /api/v1/session", "Cookie", cookie, PAGE, "1")).isEqualTo(200);

        assertThat(status(HOLD, "Cookie", cookie, PAGE, "1")).isEqualTo(401);
        assertThat(events.limit(100).toList()).startsWith("event: hello").hasSizeLessThan(100);
        assertThat(status(ALERTS, "Cookie", other)).isEqualTo(200);
    }

    @Test
    void manySessionsOfOneTokenEndNoneOfAnother() {
        var sessions = new Sessions(tokens, () -> World.NOW);
        String act = sessions.open(sent(""), "act", token(Permission.ACT), false);
        String oldest = sessions.open(sent(""), "read", token(Permission.READ), false);

        for (int i = 0; i < Sessions.MAX_PER_TOKEN; i++) {
            sessions.open(sent(""), "read", token(Permission.READ), false);
        }

        assertThat(sessions.owner(sent(act))).isPresent();
        assertThat(sessions.owner(sent(oldest))).isEmpty();
    }

    @Test
    void anotherSiteCannotUseTheSession() throws Exception {
        String cookie = signIn(Permission.ACT);

        assertThat(status(HOLD, "Cookie", cookie)).isEqualTo(403);
        assertThat(status(HOLD, "Cookie", cookie, PAGE, "1", "Sec-Fetch-Site", "same-site")).isEqualTo(403);
        assertThat(status(ALERTS, "Cookie", cookie, "Sec-Fetch-Site", "cross-site")).isEqualTo(403);
        assertThat(status("OPTIONS /api/v1/holds", "Origin", "https://evil.example")).isEqualTo(401);
        assertThat(world.log.view().overrides().all()).isEmpty();
    }

    @Test
    void byDefaultNoProxyIsTrusted() throws Exception {
        assertThat(
                status(ALERTS, "X-Forwarded-User", "ann", "X-Forwarded-Groups", "act", "X-Evenkeel-Proxy-Secret", ""))
                .isEqualTo(401);
    }

    @Test
    void aForeignHostNameWorksOnlyWithAToken() throws Exception {
        assertThat(withForeignHost("GET /ui/", "Accept: text/html")).startsWith("HTTP/1.1 403");
        assertThat(withForeignHost(ALERTS, "Cookie: " + signIn(Permission.READ))).startsWith("HTTP/1.1 403");
        assertThat(withForeignHost(ALERTS, "Authorization: Bearer " + token(Permission.READ)))
                .startsWith("HTTP/1.1 200");
    }

    private String withForeignHost(String call, String header) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            String request = call + " HTTP/1.1\r\nHost: localhost.evil.example:" + server.port()
                    + "\r\nConnection: close\r\n" + header;
            socket.getOutputStream().write((request + "\r\n\r\n").getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    @Test
    void onlyTheFilesOfThePageNeedNoToken() throws Exception {
        assertThat(send("GET /", "Accept", "text/html").headers().firstValue("Location")).contains("ui/");
        assertThat(send("GET /ui/").headers().firstValue("Content-Security-Policy").orElseThrow())
                .contains("default-src 'none'", "frame-ancestors 'none'")
                .doesNotContain("unsafe");
        for (String file : List.of("", "app.js", "views/fleet.js", "lit-html/lit-html.js")) {
            assertThat(status("GET /ui/" + file)).as(file).isEqualTo(200);
        }
        for (String file : List.of("../page/app.js", "%2e%2e/api/Tokens.class", "views/", "missing.js")) {
            assertThat(status("GET /ui/" + file)).as(file).isEqualTo(401);
        }
    }
}
