package io.evenkeel.dashboard.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.evenkeel.admin.status.Overview;
import io.evenkeel.events.file.PemFiles;
import io.evenkeel.events.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the API and the page over HTTP or HTTPS, with a virtual thread for each request. */
public final class ApiServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ApiServer.class);

    /**
     * A client that never finishes a request, or opens too many connections, must not block others. Small events must
     * not wait in a buffer.
     */
    private static final Map<String, String> LIMITS = Map.of("sun.net.httpserver.maxReqTime", "20",
            "jdk.httpserver.maxConnections", "256", "sun.net.httpserver.nodelay", "true");
    private static final int END_WITHIN_SECONDS = 1;

    private final ApiSettings settings;
    private final HttpServer server;
    private final ExecutorService threads;
    private final RequestHandler requests;
    private final LiveFeed feed;

    private ApiServer(ApiSettings settings, HttpServer server, ExecutorService threads, RequestHandler requests,
            LiveFeed feed) {
        this.settings = settings;
        this.server = server;
        this.threads = threads;
        this.requests = requests;
        this.feed = feed;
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
        var feed = LiveFeed.start(() -> FleetEndpoints.split(Overview.read(ports.fleet())), ports.fleet()::now);
        var requests = new RequestHandler(tokens, new Sessions(tokens, ports.fleet()::now), new Endpoints(ports, feed));
        var api = new ApiServer(settings, server, threads, requests, feed);
        server.setExecutor(threads);
        server.createContext("/", api::handle);
        server.start();
        LOG.atInfo().addKeyValue("address", api.address()).log("api started");
        return api;
    }

    private static HttpServer bind(ApiSettings settings) {
        var tls = settings.tls().map(ApiServer::tlsContext);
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
            var headers = exchange.getResponseHeaders();
            headers.set("Cache-Control", "no-store");
            BrowserRules.HEADERS.forEach(headers::set);
            response.headers().forEach(headers::set);
            switch (response.body()) {
                case ApiResponse.Events events -> {
                    headers.set("Content-Type", "text/event-stream");
                    exchange.sendResponseHeaders(response.status(), 0);
                    events.writeTo(exchange.getResponseBody());
                }
                case ApiResponse.Text(var type, var text) ->
                    send(exchange, response.status(), type, text.getBytes(UTF_8));
                case Object value -> send(exchange, response.status(), "application/json", Json.bytes(value));
            }
        }
    }

    private static void send(HttpExchange exchange, int status, String type, byte[] body) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type);
        boolean head = exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(status, head ? -1 : body.length);
        if (!head) {
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        close(END_WITHIN_SECONDS);
    }

    /** @param seconds how long open requests may still take */
    void close(int seconds) {
        feed.close();
        server.stop(seconds);
        threads.shutdownNow();
    }

    private static SSLContext tlsContext(ApiSettings.Tls tls) {
        var identity = PemFiles.identity(new PemFiles.Named("api.tls.certificateChain", tls.certificateChain()),
                new PemFiles.Named("api.tls.privateKey", tls.privateKey()));
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[]{identity}, null, null);
            return context;
        } catch (GeneralSecurityException refused) {
            throw new IllegalStateException("api.tls is unusable: " + refused.getMessage(), refused);
        }
    }
}
