package io.evenkeel.replication.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.evenkeel.testkit.elasticsearch.NodeCredentials;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Stands before a cluster, for faults at an exact moment. It logs in as the lab's superuser. */
public final class FaultyProxy implements AutoCloseable {

    @FunctionalInterface
    public interface Fault {

        /** Runs before the request is forwarded. Returns the status to respond with instead, {@link #DROP}, or 0. */
        int apply(String path, Runnable forward) throws InterruptedException;
    }

    /** Imitates an API that our builds of the engines lack. */
    @FunctionalInterface
    public interface Api {

        /** Returns empty to forward the request. */
        Optional<Answer> respond(String method, String path, String body);
    }

    public record Answer(int status, String body) {

        public static Answer of(HttpResponse<String> response) {
            return new Answer(response.statusCode(), response.body());
        }
    }

    public static final Fault NONE = (_, _) -> 0;
    /** Closes the connection without a response. */
    public static final int DROP = -1;

    public volatile URI cluster;
    public volatile Fault fault = NONE;
    /** Replaces the answer to each request whose path starts with the key. */
    public final Map<String, Answer> answers = new ConcurrentHashMap<>();
    public volatile Api api = (_, _, _) -> Optional.empty();

    /** Changes the body of each response of the cluster. The text has one character per byte. */
    public volatile UnaryOperator<String> rewrite = UnaryOperator.identity();
    /** A request with a larger body gets no response, as if it had timed out. */
    public volatile int largestRequest = Integer.MAX_VALUE;
    /** The size of all request bodies as they were sent. */
    public final AtomicLong sentBytes = new AtomicLong();

    /** The size of the largest response of the cluster, in bytes. */
    public final AtomicInteger largestResponse = new AtomicInteger();

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final HttpClient http = NodeCredentials.http().build();

    public FaultyProxy(URI first) throws IOException {
        cluster = first;
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", exchange -> {
            try (exchange) {
                handle(exchange);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
        server.start();
    }

    private void handle(HttpExchange exchange) throws IOException, InterruptedException {
        String path = exchange.getRequestURI().toString();
        byte[] body = exchange.getRequestBody().readAllBytes();
        Supplier<HttpResponse<byte[]>> forward = () -> send(exchange.getRequestMethod(), path, body,
                exchange.getRequestHeaders().getFirst("Content-Encoding"));
        sentBytes.addAndGet(body.length);
        int status = body.length > largestRequest ? DROP : fault.apply(path, forward::get);
        if (status == DROP) {
            return;
        }
        var replaced = status == 0
                ? findAnswer(path).or(() -> api.respond(exchange.getRequestMethod(), path, new String(body, UTF_8)))
                : Optional.of(new Answer(status, "{}"));
        if (replaced.isPresent()) {
            exchange.sendResponseHeaders(replaced.get().status(), 0);
            exchange.getResponseBody().write(replaced.get().body().getBytes(UTF_8));
        } else {
            var response = forward.get();
            largestResponse.accumulateAndGet(response.body().length, Math::max);
            exchange.sendResponseHeaders(response.statusCode(), 0);
            exchange.getResponseBody()
                    .write(rewrite.apply(new String(response.body(), ISO_8859_1)).getBytes(ISO_8859_1));
        }
    }

    private HttpResponse<byte[]> send(String method, String path, byte[] body, @Nullable String encoding) {
        var request = HttpRequest.newBuilder(cluster.resolve(path))
                .header("Authorization", NodeCredentials.HEADER)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofByteArray(body));
        if (encoding != null) {
            request.header("Content-Encoding", encoding);
        }
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray()).join();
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
