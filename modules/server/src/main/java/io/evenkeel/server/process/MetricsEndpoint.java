package io.evenkeel.server.process;

import io.evenkeel.http.Port;
import io.evenkeel.http.Request;
import io.evenkeel.http.RequestCoalescer;
import io.evenkeel.http.Response;
import io.evenkeel.http.WebServer;
import io.evenkeel.server.config.EvenkeelConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves {@code GET /metrics} in the Prometheus text format 0.0.4, and {@code GET /ready}. The latter returns 200, or
 * 503 with one line per reason.
 */
public final class MetricsEndpoint implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MetricsEndpoint.class);
    /**
     * The content type of {@code /metrics}, which every Prometheus version accepts. See "Text-based format" in the
     * Prometheus documentation.
     */
    private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";

    private final WebServer server;

    private MetricsEndpoint(WebServer server) {
        this.server = server;
    }

    /**
     * Starts listening. If the port is taken, it logs a warning and returns empty, because several processes may share
     * a host.
     */
    public static Optional<MetricsEndpoint> open(EvenkeelConfig.Metrics settings, PrometheusMeterRegistry registry,
            ProcessReadiness readiness) {
        MetricsEndpoint endpoint;
        try {
            endpoint = start(settings.host(), settings.port(), registry, readiness);
        } catch (IOException | IllegalArgumentException refused) {
            LOG.atWarn()
                    .addKeyValue("host", settings.host())
                    .addKeyValue("port", settings.port())
                    .addKeyValue("error", refused.toString())
                    .log("metrics are not served: set metrics.port, agent.metrics.port or writer.metrics.port to a free port");
            return Optional.empty();
        }

        LOG.atInfo()
                .addKeyValue("host", settings.host())
                .addKeyValue("port", endpoint.port())
                .log("metrics are served");
        return Optional.of(endpoint);
    }

    /** Starts listening, or throws if the address cannot be used. */
    public static MetricsEndpoint start(String host, int port, PrometheusMeterRegistry registry,
            ProcessReadiness readiness) throws IOException {
        var metrics = new RequestCoalescer<>(() -> Response.of(200, TEXT, registry.scrape(TEXT)));
        boolean isLocal = InetAddress.getByName(host).isLoopbackAddress();
        return new MetricsEndpoint(WebServer.start(Port.METRICS, host, port, null,
                request -> isLocal && !request.isForLoopback()
                        ? Response.text(403, "this port listens on loopback, so call it as localhost\n")
                        : answer(request, metrics, readiness)));
    }

    /** The port that it listens on. */
    public int port() {
        return server.port();
    }

    private static Response answer(Request request, RequestCoalescer<Response> metrics, ProcessReadiness readiness) {
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            return Response.text(405, "Method Not Allowed").with(Map.of("Allow", "GET, HEAD"));
        }
        return switch (request.path()) {
            case "/metrics" -> metrics.to(request);
            case "/ready" -> {
                var reasons = readiness.reasons();
                yield reasons.isEmpty()
                        ? Response.text(200, "ready\n")
                        : Response.text(503, String.join("\n", reasons) + "\n");
            }
            default -> Response.text(404, "Not Found");
        };
    }

    @Override
    public void close() {
        server.close();
    }
}
