package io.evenkeel.dashboard.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.action.Author;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.http.Port;
import io.evenkeel.http.Response;
import io.evenkeel.http.WebServer;
import io.evenkeel.testkit.process.FreePorts;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The recipe of the documentation in a real nginx. This class plays oauth2-proxy. */
@Tag("slow")
class NginxClientIT {

    /** Where .ci/install.sh installs Playwright. */
    private static final Path PYTHON = Path.of(System.getProperty("user.home"), ".cache/evenkeel/browser/bin/python");
    private static final String SECRET = "the-secret-of-the-proxy";
    private static final String PAGE = "X-Evenkeel-Page";
    private static final String HOLD = "POST /evenkeel/api/v1/holds";

    @TempDir
    Path directory;

    private final World world = new World();
    private final int port = FreePorts.find();
    private final CookieManager cookies = new CookieManager();
    private final HttpClient http = HttpClient.newBuilder().cookieHandler(cookies).build();
    private final ApiServer server = ApiServer.start(
            new ApiSettings("127.0.0.1", 0, Optional.empty(),
                    Optional.of(new ProxySettings(new ProxySettings.SharedSecret("a test", () -> SECRET),
                            Map.of("sre", Permission.ACT, "dev", Permission.READ)))),
            new Tokens(List.of(new Token("bot", "a test", Permission.ACT, () -> Client.TOKEN))), world.ports(),
            Duration.ZERO);
    private volatile Map<String, String> signedIn =
            Map.of("X-Auth-Request-Email", "ann@example.com", "X-Auth-Request-Groups", "dev,sre");
    private WebServer oauth2Proxy;
    private Process nginx;

    @BeforeEach
    void start() throws Exception {
        oauth2Proxy = WebServer.start(Port.API, "127.0.0.1", 0, null,
                _ -> Response.text(signedIn.isEmpty() ? 401 : 202, "").with(signedIn));
        String recipe =
                Files.readString(Path.of("../../docs/operate/monitor.md")).split("```nginx|```\n\nThe proxy", -1)[1]
                        .replace(":4180", ":" + oauth2Proxy.port())
                        .replace(":9467", ":" + server.port())
                        .replace("SECRET", SECRET);
        var config = Files.writeString(directory.resolve("nginx.conf"), """
                daemon off; master_process off; pid nginx.pid; events {}
                http {
                  access_log off; client_body_temp_path temp; proxy_temp_path temp;
                  fastcgi_temp_path temp; uwsgi_temp_path temp; scgi_temp_path temp;
                  server {
                    listen 127.0.0.1:%d;
                    location /tokens/ { proxy_pass http://127.0.0.1:%d/; }
                    %s
                  }
                }""".formatted(port, server.port(), recipe));
        nginx = new ProcessBuilder("/usr/sbin/nginx", "-e", "stderr", "-p", directory.toString(), "-c",
                config.toString()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        await().atMost(Duration.ofMinutes(1)).until(() -> FreePorts.isListening(port));
    }

    @AfterEach
    void stop() throws InterruptedException {
        http.shutdownNow();
        nginx.destroyForcibly().waitFor();
        oauth2Proxy.close();
        server.close();
    }

    private HttpResponse<Stream<String>> send(String call, String... headers) throws Exception {
        String[] words = call.split(" ", 2);
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + words[1]))
                .headers("Content-Type", "application/json")
                .method(words[0], BodyPublishers.ofString(
                        call.endsWith("holds") ? "{\"subject\": \"*\", \"reason\": \"r\", \"for\": \"1h\"}" : ""));
        return http.send((headers.length == 0 ? request : request.headers(headers)).build(), BodyHandlers.ofLines());
    }

    @Test
    void thePageItsEventsAndAHoldWorkUnderAPrefix() throws Exception {
        var browser = new ProcessBuilder(PYTHON.toString(), "src/test/python/behind_proxy.py",
                "http://127.0.0.1:" + port + "/evenkeel/").redirectErrorStream(true).start();
        String output = new String(browser.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(browser.waitFor()).as("%s", output).isZero();
        assertThat(send("GET /evenkeel/api/v1/events").body().limit(2)).last()
                .asString()
                .contains("ann@example.com", "\"act\"", "\"proxy\"");
        assertThat(world.log.view().overrides().all()).extracting(OperatorOverride::by)
                .containsExactly(Author.verified("ann@example.com"));
    }

    @Test
    void neitherAnotherSiteNorForgedHeadersCanChangeAnything() throws Exception {
        String[] forged = {PAGE, "1", "X-Forwarded-User", "bob", "X-Forwarded-Groups", "sre"};
        assertThat(send(HOLD).statusCode()).isEqualTo(403);
        assertThat(send(HOLD, "Authorization", "Bearer wrong").statusCode()).isEqualTo(403);
        assertThat(send(HOLD, PAGE, "1", "Sec-Fetch-Site", "cross-site").statusCode()).isEqualTo(403);
        assertThat(send("POST /tokens/api/v1/holds", forged).statusCode()).as("without the secret").isEqualTo(401);
        assertThat(send("POST /evenkeel/api/v1/session", PAGE, "1", "Authorization", "Bearer wrong").statusCode())
                .isEqualTo(401);

        signedIn = Map.of("X-Auth-Request-Email", "eve@example.com", "X-Auth-Request-Groups", "dev");
        assertThat(send(HOLD, forged).statusCode()).isEqualTo(403);
        signedIn = Map.of("X-Auth-Request-Email", "eve@example.com");
        assertThat(send(HOLD, forged).statusCode()).isEqualTo(403);
        signedIn = Map.of();
        assertThat(send(HOLD, forged).statusCode()).isEqualTo(401);

        assertThat(world.log.view().overrides().all()).isEmpty();
    }

    @Test
    void theCookieOfATokenStaysBelowThePrefix() throws Exception {
        send("POST /tokens/api/v1/session", "Authorization", "Bearer " + Client.TOKEN);

        assertThat(cookies.getCookieStore().getCookies()).singleElement()
                .satisfies(cookie -> assertThat(cookie.getPath()).startsWith("/tokens/api/v1"));
    }
}
