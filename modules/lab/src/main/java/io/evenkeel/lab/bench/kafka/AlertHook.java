package io.evenkeel.lab.bench.kafka;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A webhook for Alertmanager and Evenkeel. */
final class AlertHook implements AutoCloseable {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Map<String, Long> fired = new ConcurrentHashMap<>();
    private final List<Message> messages = new CopyOnWriteArrayList<>();
    private final String label;
    private final HttpServer server;

    /** A message and its arrival time by {@link System#nanoTime}. */
    record Message(long nanos, JsonNode body) {}

    /** @param label the label that names the subject of an alert */
    AlertHook(String label) throws IOException {
        this.label = label;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::receive);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    }

    private void receive(HttpExchange exchange) throws IOException {
        try (exchange) {
            long nanos = System.nanoTime();
            var body = JSON.readTree(exchange.getRequestBody());
            messages.add(new Message(nanos, body));
            for (var alert : body.path("alerts")) {
                if (alert.path("status").asText().equalsIgnoreCase("firing")) {
                    fired.putIfAbsent(alert.path("labels").path(label).asText(), nanos);
                }
            }
            exchange.sendResponseHeaders(200, -1);
        }
    }

    /** The arrival of the first message about a target, by {@link System#nanoTime}. */
    Optional<Long> firedAt(String instance) {
        return Optional.ofNullable(fired.get(instance));
    }

    /** All so far, in order. */
    List<Message> messages() {
        return List.copyOf(messages);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
