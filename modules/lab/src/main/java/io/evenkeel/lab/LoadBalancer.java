package io.evenkeel.lab;

import io.evenkeel.testkit.process.LabException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Simulates a Network Load Balancer: it passes each TCP connection to the first node that accepts it. Thread-safe. */
public final class LoadBalancer implements AutoCloseable {

    private final String host;
    private final int port;
    private final Supplier<List<URI>> nodes;
    private final Predicate<Socket> dropped;
    private final boolean usesNodeAddress;
    private volatile boolean flaky;
    private ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /** @param dropped whether the packets of a client are lost now; its connection then never responds again */
    LoadBalancer(String host, int port, Supplier<List<URI>> nodes, Predicate<Socket> dropped) {
        this(host, port, nodes, dropped, false);
    }

    private LoadBalancer(String host, int port, Supplier<List<URI>> nodes, Predicate<Socket> dropped,
            boolean usesNodeAddress) {
        this.usesNodeAddress = usesNodeAddress;
        this.dropped = dropped;
        this.host = host;
        this.port = port;
        this.nodes = nodes;
        listen(threads);
    }

    /** Creates one that connects from each node's own address, so that {@link PrimaryResets} spares its clients. */
    static LoadBalancer onTheNodes(String host, int port, Supplier<List<URI>> nodes) {
        return new LoadBalancer(host, port, nodes, _ -> false, true);
    }

    synchronized void restartIfClosed() {
        if (threads.isShutdown()) {
            threads = Executors.newVirtualThreadPerTaskExecutor();
            listen(threads);
        }
    }

    /** While it is flaky, it resets half of the new connections. */
    public void setFlaky(boolean next) {
        flaky = next;
    }

    private void listen(Executor executor) {
        try {
            var server = new ServerSocket(port, 0, InetAddress.getAllByName(host)[0]);
            executor.execute(() -> accept(server, executor));
        } catch (IOException e) {
            throw new LabException("the load balancer can't listen on " + host + ":" + port + ": " + e.getMessage(), e);
        }
    }

    private void accept(ServerSocket server, Executor executor) {
        try (server) {
            while (true) {
                var client = server.accept();
                executor.execute(() -> forward(client, executor));
            }
        } catch (IOException | RejectedExecutionException _) {
            // The load balancer was closed.
        }
    }

    private void forward(Socket client, Executor executor) {
        try (client; var node = connect()) {
            if (flaky && ThreadLocalRandom.current().nextBoolean()) {
                client.setSoLinger(true, 0);
                return;
            }
            executor.execute(() -> transfer(node, client));
            transferUntilDropped(client, node);
        } catch (IOException | RejectedExecutionException _) {
            // The client sees that its connection is closed.
        }
    }

    private Socket connect() throws IOException {
        for (var node : nodes.get()) {
            try {
                var address = InetAddress.getAllByName(node.getHost())[0];
                return usesNodeAddress
                        ? new Socket(address, node.getPort(), address, 0)
                        : new Socket(address, node.getPort());
            } catch (ConnectException _) {
                // The next node may be alive.
            }
        }
        throw new ConnectException("no node accepts connections");
    }

    private void transferUntilDropped(Socket client, Socket node) throws IOException {
        node.setTcpNoDelay(true);
        var in = client.getInputStream();
        var buffer = new byte[16 * 1024];
        for (int length = in.read(buffer); length >= 0 && !dropped.test(client); length = in.read(buffer)) {
            node.getOutputStream().write(buffer, 0, length);
        }
        // The client must run into its timeout, so the connection stays open until it gives up.
        in.transferTo(OutputStream.nullOutputStream());
    }

    private static void transfer(Socket from, Socket to) {
        try (to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // One end has closed the connection, and now the other one is closed too.
        }
    }

    /** Closes all connections and the listener: an interrupted virtual thread closes the socket that it waits on. */
    @Override
    public synchronized void close() {
        threads.shutdownNow();
    }
}
