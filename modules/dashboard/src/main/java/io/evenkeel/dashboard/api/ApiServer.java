package io.evenkeel.dashboard.api;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.evenkeel.events.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the API over HTTP or HTTPS, with a virtual thread for each request. */
public final class ApiServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ApiServer.class);

    /** A client that never finishes a request, or opens too many connections, must not block others. */
    private static final Map<String, String> LIMITS =
            Map.of("sun.net.httpserver.maxReqTime", "20", "jdk.httpserver.maxConnections", "256");
    private static final int END_WITHIN_SECONDS = 1;

    private final ApiSettings settings;
    private final HttpServer server;
    private final ExecutorService threads;
    private final RequestHandler requests;

    private ApiServer(ApiSettings settings, HttpServer server, ExecutorService threads, RequestHandler requests) {
        this.settings = settings;
        this.server = server;
        this.threads = threads;
        this.requests = requests;
    }

    /**
     * Starts to listen.
     *
     * @throws UncheckedIOException if the address cannot be bound
     * @throws IllegalStateException if the certificates or the key are unusable
     */
    public static ApiServer start(ApiSettings settings, Tokens tokens, ApiPorts ports) {
        // The JDK's server reads them once, when the first server is created.
        LIMITS.forEach((name, value) -> {
            if (System.getProperty(name) == null) {
                System.setProperty(name, value);
            }
        });
        var server = bind(settings);
        var threads = Executors.newVirtualThreadPerTaskExecutor();
        var api = new ApiServer(settings, server, threads, new RequestHandler(tokens, new Endpoints(ports)));
        server.setExecutor(threads);
        server.createContext("/", api::handle);
        server.start();
        LOG.atInfo().addKeyValue("address", api.address()).log("api started");
        return api;
    }

    private static HttpServer bind(ApiSettings settings) {
        var tls = settings.tls().map(PemFiles::context);
        try {
            var address = new InetSocketAddress(settings.host(), settings.port());
            if (tls.isEmpty()) {
                return HttpServer.create(address, 0);
            }
            var server = HttpsServer.create(address, 0);
            server.setHttpsConfigurator(new HttpsConfigurator(tls.get()));
            return server;
        } catch (IOException refused) {
            throw new UncheckedIOException("the API cannot listen on " + settings.host() + ":" + settings.port() + ": "
                    + refused.getMessage() + "; set api.host to an address of this machine, and api.port to a free one",
                    refused);
        }
    }

    /** The port that it listens on. */
    public int port() {
        return server.getAddress().getPort();
    }

    private String address() {
        return (settings.tls().isPresent() ? "https" : "http") + "://" + settings.host() + ":" + port();
    }

    private void handle(HttpExchange exchange) throws IOException {
        // Closing the body skips what is left of it. Otherwise the client might lose the response with the connection.
        try (exchange; var _ = exchange.getRequestBody()) {
            var response = requests.handle(exchange);
            byte[] body = Json.bytes(response.body());
            var headers = exchange.getResponseHeaders();
            headers.set("Content-Type", "application/json");
            headers.set("Cache-Control", "no-store");
            response.headers().forEach(headers::set);
            boolean head = exchange.getRequestMethod().equals("HEAD");
            exchange.sendResponseHeaders(response.status(), head ? -1 : body.length);
            if (!head) {
                exchange.getResponseBody().write(body);
            }
        }
    }

    @Override
    public void close() {
        server.stop(END_WITHIN_SECONDS);
        threads.shutdownNow();
    }
}
