package io.evenkeel.lab.bench.node;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Simulates the nodes of a cluster. Each address 127.0.x.y is a node with that name, and all use the same port.
 * Responds to every request like a healthy node, and keeps connections open.
 */
public final class NodeFarm implements AutoCloseable {

    /** Header with the number of idle connections. */
    public static final String WAITING = "X-Farm-Waiting";

    /** Nodes whose addresses differ only in the last number. */
    private static final int BLOCK = 250;
    /** 127.0.1.1 to 127.0.255.250. */
    private static final int MOST = 255 * BLOCK;

    private final String cluster;
    private final List<ServerSocket> listeners = new ArrayList<>();
    private final Set<Socket> waiting = ConcurrentHashMap.newKeySet();

    /**
     * Starts to serve.
     *
     * @param first number of the first node, from 0
     * @param count number of nodes
     * @throws IOException when an address or the port is in use
     */
    public NodeFarm(String cluster, int port, int first, int count) throws IOException {
        this.cluster = cluster;
        for (int node = first; node < first + count; node++) {
            var listener = new ServerSocket();
            listeners.add(listener);
            listener.bind(new InetSocketAddress(InetAddress.ofLiteral(address(node)), port), 512);
            Thread.ofVirtual().start(() -> accept(listener));
        }
    }

    /** Address and name of a node. */
    public static String address(int node) {
        if (node < 0 || node >= MOST) {
            throw new IllegalArgumentException("a farm has nodes 0 to " + (MOST - 1) + ", not " + node);
        }
        return "127.0." + (1 + node / BLOCK) + "." + (1 + node % BLOCK);
    }

    /** The command line of a farm in a process of its own. */
    public static List<String> command(String cluster, int port, int first, int count) {
        return List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1", "-Xmx32m", "-cp", System.getProperty("java.class.path"),
                NodeFarm.class.getName(), cluster, Integer.toString(port), Integer.toString(first),
                Integer.toString(count));
    }

    public static void main(String[] arguments) throws Exception {
        try (var _ = new NodeFarm(arguments[0], Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2]),
                Integer.parseInt(arguments[3]))) {
            Thread.currentThread().join();
        }
    }

    /** Resets all idle connections and returns their number. */
    public int resetWaiting() throws IOException {
        int reset = 0;
        for (var connection : waiting) {
            connection.setSoLinger(true, 0);
            connection.close();
            reset++;
        }
        return reset;
    }

    private void accept(ServerSocket listener) {
        try {
            while (true) {
                var connection = listener.accept();
                Thread.ofVirtual().start(() -> serve(connection));
            }
        } catch (IOException _) {
            // The farm was closed.
        }
    }

    private void serve(Socket connection) {
        try (connection) {
            connection.setTcpNoDelay(true);
            String body = "{\"cluster_name\":\"" + cluster + "\",\"nodes\":{\"x\":{\"name\":\""
                    + connection.getLocalAddress().getHostAddress() + "\"}},\"status\":\"green\",\"timed_out\":false,"
                    + "\"_shards\":{\"failed\":0}}";
            var in = new BufferedInputStream(connection.getInputStream(), 512);
            for (String path = request(in); !path.isEmpty(); path = request(in)) {
                // The probe of a cluster needs a master. Discovery would believe that this node is the only member.
                String content = path.startsWith("/_cluster/state/version") ? "{\"master_node\":\"x\"}" : body;
                waiting.remove(connection);
                String answer = "HTTP/1.1 200 OK\r\nX-elastic-product: Elasticsearch\r\n"
                        + "content-type: application/json\r\ncontent-length: " + content.length() + "\r\n" + WAITING
                        + ": " + waiting.size() + "\r\n\r\n" + content;
                connection.getOutputStream().write(answer.getBytes(US_ASCII));
                waiting.add(connection);
            }
        } catch (IOException _) {
            // The client has closed it.
        } finally {
            waiting.remove(connection);
        }
    }

    /** Reads the head of a request and returns its path; empty at the end of the stream. */
    private static String request(InputStream in) throws IOException {
        var path = new StringBuilder();
        int blanks = 0;
        int newLines = 0;
        while (newLines < 2) {
            int next = in.read();
            if (next < 0) {
                return "";
            }
            if (next == ' ') {
                blanks++;
            } else if (blanks == 1) {
                path.append((char) next);
            }
            if (next == '\n') {
                newLines++;
            } else if (next != '\r') {
                newLines = 0;
            }
        }
        return path.toString();
    }

    @Override
    public void close() throws IOException {
        for (var listener : listeners) {
            listener.close();
        }
        for (var connection : waiting) {
            connection.close();
        }
    }
}
