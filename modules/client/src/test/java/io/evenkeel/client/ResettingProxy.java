package io.evenkeel.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Passes each request to the standby, and resets the connection when the answer begins: after a write was applied. */
final class ResettingProxy implements AutoCloseable {
    private final ServerSocket listener;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    ResettingProxy(int port) throws IOException {
        listener = new ServerSocket(port, 50, InetAddress.ofLiteral(TwoClusters.PROXY));
        var _ = threads.submit(() -> {
            while (true) {
                var client = listener.accept();
                var _ = threads.submit(() -> pass(client, port));
            }
        });
    }

    /** Runs in a thread of its own, because a client that sends nothing never gets an answer. */
    private int pass(Socket client, int port) throws IOException {
        try (client; var server = new Socket(InetAddress.ofLiteral(TwoClusters.STANDBY), port)) {
            client.setSoLinger(true, 0);
            var _ = threads.submit(() -> client.getInputStream().transferTo(server.getOutputStream()));
            return server.getInputStream().read();
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
        threads.close();
    }
}
