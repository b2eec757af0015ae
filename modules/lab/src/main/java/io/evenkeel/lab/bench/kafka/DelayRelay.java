package io.evenkeel.lab.bench.kafka;

import io.evenkeel.elasticsearch.Deadline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Makes a server on loopback look far away. It delays all bytes in both directions, and limits no bandwidth. */
final class DelayRelay implements AutoCloseable {

    private static final int CHUNK_BYTES = 64 << 10;

    /** @param bytes empty at the end of the stream */
    @SuppressWarnings("ArrayRecordComponent") // Chunks are never compared.
    private record Chunk(byte[] bytes, Deadline arrives) {}

    private final ServerSocket listener = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
    private final URI server;
    private final Duration oneWay;

    DelayRelay(URI server, Duration roundTrip) throws IOException {
        this.server = server;
        oneWay = roundTrip.dividedBy(2);
        Thread.ofVirtual().start(this::accept);
    }

    URI url() {
        return URI.create(server.getScheme() + "://127.0.0.1:" + listener.getLocalPort());
    }

    private void accept() {
        try {
            while (true) {
                var client = listener.accept();
                var upstream = new Socket(server.getHost(), server.getPort());
                relay(client, upstream);
                relay(upstream, client);
            }
        } catch (IOException _) {
            // The relay is closed. Its connections end with the process that has opened them.
        }
    }

    private void relay(Socket from, Socket to) throws IOException {
        to.setTcpNoDelay(true);
        var inFlight = new LinkedBlockingQueue<Chunk>();
        Thread.ofVirtual().start(() -> receive(from, inFlight));
        Thread.ofVirtual().start(() -> deliver(inFlight, to));
    }

    private void receive(Socket from, BlockingQueue<Chunk> inFlight) {
        byte[] buffer = new byte[CHUNK_BYTES];
        try {
            for (int read = from.getInputStream().read(buffer); read > 0; read = from.getInputStream().read(buffer)) {
                inFlight.add(new Chunk(Arrays.copyOf(buffer, read), Deadline.after(oneWay)));
            }
        } catch (IOException _) {
            // A reset ends the stream too.
        }
        inFlight.add(new Chunk(new byte[0], Deadline.after(oneWay)));
    }

    private static void deliver(BlockingQueue<Chunk> inFlight, Socket to) {
        try (to) {
            for (var chunk = inFlight.take(); chunk.bytes().length > 0; chunk = inFlight.take()) {
                Thread.sleep(chunk.arrives().left());
                to.getOutputStream().write(chunk.bytes());
            }
        } catch (IOException | InterruptedException _) {
            // The other end has closed the connection.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
