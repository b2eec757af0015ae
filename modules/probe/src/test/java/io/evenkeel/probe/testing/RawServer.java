package io.evenkeel.probe.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.testkit.process.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** A server on loopback whose behaviour the test defines byte by byte. */
public final class RawServer implements AutoCloseable {

    /** Handles one connection, which is closed afterwards. */
    @FunctionalInterface
    public interface Behaviour {
        void serve(Connection connection) throws IOException, InterruptedException;
    }

    /** An accepted connection. */
    public static final class Connection {
        private final Socket socket;
        private final BufferedReader in;
        private final List<String> requests;

        private Connection(Socket socket, List<String> requests) throws IOException {
            this.socket = socket;
            this.in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
            this.requests = requests;
        }

        /**
         * Reads the head of a request. Returns false at the end of the stream.
         *
         * @throws IOException for a TLS handshake, whose client would otherwise wait for its timeout
         */
        public boolean readRequest() throws IOException {
            // The reader may first skip the line feed of the last request.
            in.mark(2);
            if (in.read() == TLS_HANDSHAKE) {
                throw new IOException("this server has no TLS");
            }
            in.reset();
            var head = new StringBuilder();
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (line.isEmpty()) {
                    requests.add(head.toString());
                    return true;
                }
                head.append(line).append('\n');
            }
            return false;
        }

        public void respond(int status, String body) throws IOException {
            write("HTTP/1.1 " + status + " X\r\nContent-Type: application/json\r\nContent-Length: "
                    + body.getBytes(UTF_8).length + "\r\n\r\n" + body);
        }

        public void write(String text) throws IOException {
            socket.getOutputStream().write(text.getBytes(UTF_8));
            socket.getOutputStream().flush();
        }

        private void refuse(String answer) throws IOException {
            write(answer);
            while (in.read() >= 0) {
                // Otherwise the connection would be reset before the client reads the answer.
            }
        }

        /** Closes the connection normally. */
        public void end() throws IOException {
            socket.close();
        }

        /** Resets the connection. */
        public void reset() throws IOException {
            socket.setSoLinger(true, 0);
            socket.close();
        }
    }

    private static final int TLS_HANDSHAKE = 0x16;
    private static final String HANDSHAKE_FAILURE = "\u0015\u0003\u0003\u0000\u0002\u0002(";

    private final ServerSocket listener;
    private final Behaviour behaviour;
    private final AtomicInteger connections = new AtomicInteger();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<Socket> open = new CopyOnWriteArrayList<>();
    private final Thread accepting;
    private final List<Thread> threads = new CopyOnWriteArrayList<>();

    /** The kernel must not choose the port. It could give the port of a dead server to the next one. */
    public RawServer(Behaviour behaviour) {
        this(FreePorts.find(), behaviour);
    }

    public RawServer(int port, Behaviour behaviour) {
        this.behaviour = behaviour;
        try {
            listener = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        accepting = Thread.ofVirtual().start(this::accept);
    }

    /** Sends the same response to every request. */
    public static RawServer answering(int status, String body) {
        return new RawServer(connection -> {
            while (connection.readRequest()) {
                connection.respond(status, body);
            }
        });
    }

    /** Redirects every request, in a way that keeps its method and its body. */
    public static RawServer redirectingTo(String url) {
        return new RawServer(connection -> {
            while (connection.readRequest()) {
                connection.write("HTTP/1.1 307 X\r\nLocation: " + url + "/\r\nContent-Length: 0\r\n\r\n");
            }
        });
    }

    /**
     * Closes the connection when it gets plain HTTP, as Elasticsearch does if it expects TLS. Refuses each handshake
     * with an alert, as it does if it wants a certificate of the client.
     */
    public static RawServer expectingTls(int port) {
        return new RawServer(port, connection -> {
            if (connection.in.read() == TLS_HANDSHAKE) {
                connection.refuse(HANDSHAKE_FAILURE);
            } else {
                connection.readRequest();
            }
        });
    }

    /** Answers a TLS handshake in plain HTTP. Like a real server, it waits for the client's first byte. */
    public static RawServer withoutTls() {
        return new RawServer(connection -> {
            if (connection.in.read() == TLS_HANDSHAKE) {
                connection.refuse("HTTP/1.1 400 Bad Request\r\n\r\n");
            }
        });
    }

    public String url() {
        return "http://127.0.0.1:" + listener.getLocalPort();
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Number of accepted connections. */
    public int connections() {
        return connections.get();
    }

    /** Heads of all requests. */
    public List<String> requests() {
        return List.copyOf(requests);
    }

    /** Simulates the end of the process: closes the port and all connections. */
    public void die() throws IOException {
        listener.close();
        // Until the accepting thread has ended, the port still accepts connections.
        joinUninterrupted(accepting);
        for (var socket : open) {
            socket.close();
        }
        threads.forEach(Thread::interrupt);
    }

    @Override
    public void close() throws IOException {
        die();
    }

    private static void joinUninterrupted(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void accept() {
        try {
            while (true) {
                var socket = listener.accept();
                connections.incrementAndGet();
                open.add(socket);
                threads.add(Thread.ofVirtual().start(() -> serve(socket)));
            }
        } catch (IOException _) {
            // The server was closed.
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            behaviour.serve(new Connection(socket, requests));
        } catch (IOException | InterruptedException _) {
            // The client or the test has ended.
        }
    }
}
