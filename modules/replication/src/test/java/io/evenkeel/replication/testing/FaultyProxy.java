package io.evenkeel.replication.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import io.evenkeel.testkit.elasticsearch.Indices;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** Stands before a cluster, for faults at an exact moment. It logs in as the lab's superuser. */
public final class FaultyProxy implements AutoCloseable {

    @FunctionalInterface
    public interface Fault {

        /** Runs before the request is forwarded. Returns the status to answer instead, or 0. */
        int apply(String path, Runnable forward) throws InterruptedException;
    }

    public record Answer(int status, String body) {

        public static Answer of(HttpResponse<String> response) {
            return new Answer(response.statusCode(), response.body());
        }
    }

    public static final Fault NONE = (_, _) -> 0;

    public volatile URI cluster;
    public volatile Fault fault = NONE;
    /** Replaces the answer to each request whose path starts with the key. */
    public final Map<String, Answer> answers = new ConcurrentHashMap<>();

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    public FaultyProxy(URI first) throws IOException {
        cluster = first;
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", exchange -> {
            try (exchange) {
                String path = exchange.getRequestURI().toString();
                String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
                Supplier<HttpResponse<String>> forward =
                        () -> Indices.send(cluster, exchange.getRequestMethod(), path, body);
                int status = fault.apply(path, forward::get);
                var answer = status == 0
                        ? findAnswer(path).orElseGet(() -> Answer.of(forward.get()))
                        : new Answer(status, "{}");
                exchange.sendResponseHeaders(answer.status(), 0);
                exchange.getResponseBody().write(answer.body().getBytes(UTF_8));
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
        server.start();
    }

    private Optional<Answer> findAnswer(String path) {
        return answers.entrySet()
                .stream()
                .filter(answer -> path.startsWith(answer.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    public URI url() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
