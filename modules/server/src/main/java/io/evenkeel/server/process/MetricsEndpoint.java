package io.evenkeel.server.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.evenkeel.server.config.EvenkeelConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves {@code GET /metrics} for Prometheus, in its text format 0.0.4, and {@code GET /ready}: 200, or 503 with one
 * line for each reason.
 */
public final class MetricsEndpoint implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MetricsEndpoint.class);
    /** Prometheus, any version; "Text-based format" in its documentation. */
    private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";

    private final HttpServer server;
    private final ExecutorService threads;
    private final PrometheusMeterRegistry registry;
    private final Readiness readiness;

    private MetricsEndpoint(HttpServer server, ExecutorService threads, PrometheusMeterRegistry registry,
            Readiness readiness) {
        this.server = server;
        this.threads = threads;
        this.registry = registry;
        this.readiness = readiness;
    }

    /** Starts to listen. Empty if the port is taken, since several processes may share a machine. */
    public static Optional<MetricsEndpoint> open(EvenkeelConfig.Metrics settings, PrometheusMeterRegistry registry,
            Readiness readiness) {
        HttpServer server;
        try {
            server = HttpServer.create(new InetSocketAddress(settings.host(), settings.port()), 0);
        } catch (IOException | IllegalArgumentException refused) {
            LOG.atWarn()
                    .addKeyValue("host", settings.host())
                    .addKeyValue("port", settings.port())
                    .addKeyValue("error", refused.toString())
                    .log("metrics are not served: set metrics.port, agent.metrics.port or writer.metrics.port to a free port");
            return Optional.empty();
        }
        var threads = Executors.newVirtualThreadPerTaskExecutor();
        var endpoint = new MetricsEndpoint(server, threads, registry, readiness);
        server.setExecutor(threads);
        server.createContext("/", endpoint::handle);
        server.start();
        LOG.atInfo()
                .addKeyValue("host", settings.host())
                .addKeyValue("port", endpoint.port())
                .log("metrics are served");
        return Optional.of(endpoint);
    }

    /** The port that it listens on. */
    int port() {
        return server.getAddress().getPort();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            boolean head = exchange.getRequestMethod().equals("HEAD");
            if (!head && !exchange.getRequestMethod().equals("GET")) {
                exchange.getResponseHeaders().set("Allow", "GET, HEAD");
                exchange.sendResponseHeaders(405, -1);
            } else {
                switch (exchange.getRequestURI().getPath()) {
                    case "/metrics" -> answer(exchange, head, 200, registry.scrape(TEXT));
                    case "/ready" -> {
                        var reasons = readiness.reasons();
                        answer(exchange, head, reasons.isEmpty() ? 200 : 503,
                                reasons.isEmpty() ? "ready\n" : String.join("\n", reasons) + "\n");
                    }
                    default -> exchange.sendResponseHeaders(404, -1);
                }
            }
        } catch (RuntimeException failed) {
            LOG.atWarn().addKeyValue("error", failed.toString()).log("failed to answer /metrics");
            throw failed;
        }
    }

    private static void answer(HttpExchange exchange, boolean head, int status, String text) throws IOException {
        byte[] body = text.getBytes(UTF_8);
        exchange.getResponseHeaders().set("Content-Type", TEXT);
        exchange.sendResponseHeaders(status, head ? -1 : body.length);
        if (!head) {
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
