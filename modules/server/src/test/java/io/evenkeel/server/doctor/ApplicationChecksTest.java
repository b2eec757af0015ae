package io.evenkeel.server.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.evenkeel.probe.http.Credentials;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.server.doctor.Finding.Level;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code doctor} says if the application reaches a proxy instead of the standby. */
class ApplicationChecksTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            200, '{"hits": {"hits": []}}', false
            200, <html>Sign in</html>,     true
            200, '{"status": "ok"}',       true
            200, '{"hits": {"hi',          true
            302, Found,                    true
            502, Bad Gateway,              true
            """)
    void onlySearchResultsShowThatTheStandbyServesTheApplication(int status, String body, boolean isUnknown)
            throws IOException {
        var primary = serve(200, "{\"hits\": {\"hits\": []}}");
        var standby = serve(status, body);
        try {
            assertThat(check(primary, standby).stream().anyMatch(finding -> finding.level() == Level.UNKNOWN))
                    .isEqualTo(isUnknown);
        } finally {
            primary.stop(0);
            standby.stop(0);
        }
    }

    private static List<Finding> check(HttpServer primary, HttpServer standby) {
        var config = ConfigFile.parse("doctor.yaml", """
                kafka: {bootstrapServers: "127.0.0.1:1"}
                schemaRegistry: {url: "http://127.0.0.1:1"}
                vantages: [{name: a, zone: a}]
                clusters: [{id: a, endpoint: "http://127.0.0.1:%d"}, {id: b, endpoint: "http://127.0.0.1:%d"}]
                services:
                  - {name: search, primary: a, standby: b, indices: [{name: orders, syncedBy: replication}],
                     dns: {strategy: health-check, healthCheckId: h, checkRecords: false}}
                """.formatted(primary.getAddress().getPort(), standby.getAddress().getPort()));
        var service = config.services().getFirst();
        return new ApplicationChecks(config, Duration.ofSeconds(30)).check(new Doctor.Application(service,
                Map.of(service.primary(), Credentials.NONE, service.standby(), Credentials.NONE)));
    }

    private static HttpServer serve(int status, String body) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().write(body.getBytes(UTF_8));
            }
        });
        server.start();
        return server;
    }
}
