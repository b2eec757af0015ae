package io.evenkeel.writer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.evenkeel.events.json.Json;
import io.evenkeel.testkit.elasticsearch.Indices;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.atomic.AtomicBoolean;

/** Stands in front of a node, and rejects the first write with 429. A real node can't be made to pick one item. */
final class BusyShardProxy implements AutoCloseable {

    private static final String REJECTED = """
            {"index": {"status": 429, "error": {"type": "es_rejected_execution_exception", "reason": "full"}}}""";

    private final URI node;
    private final Runnable meanwhile;
    private final HttpServer server;
    private final AtomicBoolean hasRejected = new AtomicBoolean();

    /** @param meanwhile runs before the client gets the rejection */
    BusyShardProxy(URI node, Runnable meanwhile) throws IOException {
        this.meanwhile = meanwhile;
        this.node = node;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::handle);
        server.start();
    }

    URI url() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    boolean hasRejected() {
        return hasRejected.get();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().toString();
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            boolean rejects = path.contains("_bulk") && !hasRejected.getAndSet(true);
            var response =
                    Indices.send(node, exchange.getRequestMethod(), path, rejects ? body.split("\n", 3)[2] : body);
            var answer = Json.tree(response.body());
            if (rejects) {
                answer.withArrayProperty("items").insert(0, Json.tree(REJECTED));
                meanwhile.run();
            }
            exchange.sendResponseHeaders(response.statusCode(), 0);
            exchange.getResponseBody().write(Json.bytes(answer));
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
