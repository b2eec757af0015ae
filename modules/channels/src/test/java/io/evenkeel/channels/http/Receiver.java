package io.evenkeel.channels.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.evenkeel.channels.Secret;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import software.amazon.awssdk.core.SdkBytes;

/** An HTTP server on loopback with given responses. It records the requests. */
public final class Receiver implements AutoCloseable {

    public static final Instant NOW = Instant.parse("2026-11-22T10:20:00Z");

    /**
     * What came.
     *
     * @param headers names in lower case
     */
    public record Request(String method, String path, Map<String, String> headers, SdkBytes bytes) {

        public byte[] body() {
            return bytes.asByteArray();
        }

        public String text() {
            return new String(body(), UTF_8);
        }

        /** Empty when there is none. */
        public String header(String name) {
            return headers.getOrDefault(name, "");
        }
    }

    /** @param cutAfter bytes of the body after which it closes the connection; negative for never */
    public record Answer(int status, Map<String, String> headers, SdkBytes body, int cutAfter) {
        public static Answer of(int status, String body) {
            return new Answer(status, Map.of(), SdkBytes.fromUtf8String(body), -1);
        }

        public Answer with(String header, String value) {
            var more = new TreeMap<>(headers);
            more.put(header, value);
            return new Answer(status, more, body, cutAfter);
        }

        public Answer cutAfter(int bytes) {
            return new Answer(status, headers, body, bytes);
        }
    }

    private final HttpServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private final Function<Request, Answer> answers;

    public Receiver(Function<Request, Answer> answers) {
        this.answers = answers;
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    public static Receiver answering(int status, String body) {
        return new Receiver(_ -> Answer.of(status, body));
    }

    /** Accepts requests and never responds. */
    public static Receiver silent() {
        return new Receiver(_ -> Answer.of(0, ""));
    }

    /** A URL that refuses connections. */
    public static String dead() {
        try (var gone = answering(200, "")) {
            return gone.url("");
        }
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var headers = new TreeMap<String, String>();
            exchange.getRequestHeaders()
                    .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.getFirst()));
            var request = new Request(exchange.getRequestMethod(), exchange.getRequestURI().toString(), headers,
                    SdkBytes.fromInputStream(exchange.getRequestBody()));
            requests.add(request);
            answer(exchange, answers.apply(request));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void answer(HttpExchange exchange, Answer answer) throws IOException, InterruptedException {
        if (answer.status() == 0) {
            closed.await();
            return;
        }
        answer.headers().forEach(exchange.getResponseHeaders()::set);
        var body = answer.body().asByteArray();
        exchange.sendResponseHeaders(answer.status(), body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body, 0, answer.cutAfter() < 0 ? body.length : answer.cutAfter());
        exchange.getResponseBody().flush();
    }

    public String url(String path) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + path;
    }

    public List<Request> requests() {
        return List.copyOf(requests);
    }

    public static Secret secret(String value) {
        return new Secret("test", () -> value);
    }

    public static HttpPoster poster() {
        return poster(Duration.ofSeconds(10));
    }

    public static HttpPoster poster(Duration callTimeout) {
        return new HttpPoster(callTimeout, InstantSource.fixed(NOW));
    }

    @Override
    public void close() {
        closed.countDown();
        server.stop(0);
        threads.shutdownNow();
    }
}
