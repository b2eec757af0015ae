package io.evenkeel.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which connection makes room. {@code ExhaustionTest} of the module server attacks the real ports. */
class WebServerTest {

    private static final Port PORT = Port.METRICS;

    private final List<Socket> sockets = new ArrayList<>();
    private final AtomicInteger begun = new AtomicInteger();
    private final CompletableFuture<Response> slow = new CompletableFuture<>();
    private WebServer server;

    @BeforeEach
    void start() throws IOException {
        server = WebServer.start(PORT, "127.0.0.1", 0, null, request -> {
            begun.incrementAndGet();
            return switch (request.path()) {
                case "/slow" -> slow.join();
                case "/large" -> Response.of(200, "text/plain", new byte[1 << 20]);
                case "/bug" -> throw new IllegalStateException("a secret");
                default -> Response.text(200, "from " + request.remote());
            };
        });
    }

    @AfterEach
    void stop() throws IOException {
        slow.cancel(true);
        server.close();
        for (var socket : sockets) {
            socket.close();
        }
    }

    private Socket connect(String from) throws IOException {
        var socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), server.port(), InetAddress.ofLiteral(from), 0);
        socket.setSoTimeout((int) WebServer.PATIENCE.minusSeconds(2).toMillis());
        sockets.add(socket);
        return socket;
    }

    private static Socket get(Socket socket, String path) throws IOException {
        socket.getOutputStream()
                .write(("GET " + path + " HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n").getBytes(ISO_8859_1));
        return socket;
    }

    private static String answer(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
    }

    @Test
    void theAddressWithMostConnectionsGivesUpItsOldest() throws IOException {
        var other = connect("127.0.0.2");
        var oldest = connect("127.0.0.1");
        for (int i = 0; i < 2 * PORT.maxConnections(); i++) {
            connect("127.0.0.1");
        }

        assertThat(answer(get(connect("127.0.0.1"), "/"))).endsWith("from 127.0.0.1");
        assertThat(answer(oldest)).isEmpty();
        assertThat(answer(get(other, "/"))).endsWith("from 127.0.0.2");
    }

    @Test
    void requestsThatAreBeingAnsweredKeepTheirConnectionsButCannotTakeAll() throws IOException {
        for (int i = 0; i < PORT.maxConcurrentRequests(); i++) {
            get(connect("127.0.0.1"), "/slow");
        }
        var answered = List.copyOf(sockets);
        await().atMost(Duration.ofSeconds(60)).until(() -> begun.get() == PORT.maxConcurrentRequests());
        var idle = connect("127.0.0.1");
        for (int i = 0; i < 2 * PORT.maxConnections(); i++) {
            get(connect("127.0.0.1"), "/slow");
        }
        var last = get(connect("127.0.0.1"), "/");
        assertThat(answer(idle)).isEmpty();
        assertThat(begun).hasValue(PORT.maxConcurrentRequests());

        slow.complete(Response.text(200, "at last"));

        assertThat(answer(last)).endsWith("from 127.0.0.1");
        for (var socket : answered) {
            assertThat(answer(socket)).endsWith("at last");
        }
    }

    @Test
    void aCallerThatIsStillSendingATooLargeBodyReceivesTheError() throws IOException {
        // More than the socket buffers can hold.
        var body = new byte[250 * 1024];
        var socket = connect("127.0.0.1");
        socket.setSendBufferSize(1024);
        var out = socket.getOutputStream();

        out.write(("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: " + body.length + "\r\n\r\n").getBytes(ISO_8859_1));
        out.write(body);

        assertThat(answer(socket)).startsWith("HTTP/1.1 413").contains("the body is too large");
        assertThat(begun).hasValue(0);
    }

    @Test
    void callersThatDoNotReadMakeRoom() throws IOException {
        for (int i = 0; i < PORT.maxConnections(); i++) {
            get(connect("127.0.0.1"), "/large");
        }
        await().atMost(Duration.ofSeconds(60)).until(() -> begun.get() == PORT.maxConnections());

        assertThat(answer(get(connect("127.0.0.1"), "/"))).endsWith("from 127.0.0.1");
    }

    @Test
    void aBugShowsNoDetails() throws IOException {
        assertThat(answer(get(connect("127.0.0.1"), "/bug"))).startsWith("HTTP/1.1 500")
                .endsWith("{\"error\":\"internal error\"}");
    }

    @Test
    void anAnswerIsSharedOnlyWithRequestsThatArrivedBeforeItWasReady() {
        var answer = new RequestCoalescer<>(begun::incrementAndGet);
        var early = List.of(arrive(), arrive());

        assertThat(early).map(answer::to).containsExactly(1, 1);
        assertThat(answer.to(arrive())).isEqualTo(2);
    }

    private static Request arrive() {
        return new Request("GET", URI.create("/"), Map.of(), ByteBuffer.allocate(0), "::1", false, System.nanoTime());
    }
}
