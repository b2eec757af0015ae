package io.evenkeel.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import javax.net.ServerSocketFactory;

/**
 * An HTTP server with the faults of faults.csv and fallback.csv. The field "took" of its answers is the last byte of
 * its address.
 */
final class FaultServer implements AutoCloseable {
    private static final int BACKLOG = 200;
    private static final Pattern LENGTH = Pattern.compile("(?i)content-length: (\\d+)");

    final List<String> requests = new CopyOnWriteArrayList<>();
    /** Those that have carried a request of the application. */
    final Set<Socket> connections = ConcurrentHashMap.newKeySet();
    /** Lets the step "held" answer. */
    final CountDownLatch release = new CountDownLatch(1);
    /** The client's own requests. */
    final List<String> checks = new CopyOnWriteArrayList<>();
    volatile String probe = "200";
    volatile String alias = "404";
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final Set<Socket> dropped = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ServerSocket listener;
    private volatile boolean isFrozen;
    private List<String> steps = List.of("200");

    FaultServer(ServerSocketFactory factory, int lastByte, int port) throws IOException {
        listener = factory.createServerSocket(port, BACKLOG,
                InetAddress.getByAddress(new byte[]{127, 0, 55, (byte) lastByte}));
        threads.execute(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    InetAddress address() {
        return listener.getInetAddress();
    }

    synchronized void play(String fault) {
        steps = List.of(fault.split(" "));
        requests.clear();
    }

    /** Treats probes and checks of the fallback alias like all other requests. */
    void fail(String fault) {
        probe = fault;
        alias = fault;
        play(fault);
    }

    /** Like a stopped process: the kernel still opens connections, but no handshake or request gets an answer. */
    void freeze() {
        isFrozen = true;
        fail("hang");
    }

    /** Like a dead machine: not even a connection opens, because Linux drops each SYN while the backlog is full. */
    void dropPackets() throws IOException {
        freeze();
        for (int filled = 0; filled < 2 * BACKLOG; filled++) {
            var channel = SocketChannel.open();
            sockets.add(channel.socket());
            channel.configureBlocking(false);
            channel.connect(listener.getLocalSocketAddress());
        }
    }

    /** Like a firewall that forgets idle connections: the client learns of it only when it sends. */
    void dropConnections() {
        dropped.addAll(connections);
    }

    private synchronized String receive(Socket socket, String request) {
        if (dropped.contains(socket)) {
            return "reset";
        }
        if (request.startsWith("GET /evenkeel-")) {
            checks.add(request);
            return request.startsWith("GET /evenkeel-readable-shop/_count?") ? alias : probe;
        }
        connections.add(socket);
        requests.add(request);
        return steps.get(Math.min(requests.size(), steps.size()) - 1);
    }

    private void accept() {
        try {
            while (!isFrozen) {
                var socket = listener.accept();
                sockets.add(socket);
                threads.execute(() -> serve(socket));
            }
        } catch (IOException closed) {
            // close() ends the connections.
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            var in = new BufferedInputStream(socket.getInputStream());
            while (true) {
                String request = read(in);
                answer(socket, request, receive(socket, request));
            }
        } catch (IOException | InterruptedException closed) {
            connections.remove(socket);
        }
    }

    private static String read(InputStream in) throws IOException {
        String head = readUntil(in, "\r\n\r\n");
        var length = LENGTH.matcher(head);
        if (length.find()) {
            return head + new String(in.readNBytes(Integer.parseInt(length.group(1))), UTF_8);
        }
        return head.contains("chunked") ? head + readUntil(in, "0\r\n\r\n") : head;
    }

    private static String readUntil(InputStream in, String end) throws IOException {
        var text = new StringBuilder();
        while (text.indexOf(end) < 0) {
            int next = in.read();
            if (next < 0) {
                throw new IOException("the client closed the connection");
            }
            text.append((char) next);
        }
        return text.toString();
    }

    private void answer(Socket socket, String request, String step) throws IOException, InterruptedException {
        var out = socket.getOutputStream();
        switch (step) {
            case "hang", "frozen" -> {
            }
            case "reset" -> {
                socket.setSoLinger(true, 0);
                socket.close();
            }
            case "trickle" -> {
                out.write("HTTP/1.1 200 OK\r\nContent-Length: 99999\r\n\r\n".getBytes(UTF_8));
                while (!release.await(50, TimeUnit.MILLISECONDS)) {
                    out.write(' ');
                }
            }
            case "huge" -> {
                out.write(("HTTP/1.1 200 OK\r\nContent-Length: " + (150 << 20) + "\r\n\r\n").getBytes(UTF_8));
                for (int part = 0; part < 150 << 4; part++) {
                    out.write(new byte[1 << 16]);
                }
            }
            case "held" -> {
                release.await();
                out.write(response(request, "200"));
            }
            case "blocked", "half" -> out.write(blocked(request, step));
            default -> out.write(response(request, step));
        }
    }

    private static byte[] blocked(String request, String step) {
        String error = "'status':403,'error':{'type':'cluster_block_exception',"
                + "'reason':'index [products] blocked by: [FORBIDDEN/8/index write (api)];'}";
        if (!request.contains("/_bulk")) {
            return encode("403", "", "{" + error + "}");
        }
        String item = "{'index':{'_index':'products','_id':'%d',%s}}";
        return encode("200", "", "{'errors':true,'took':0,'items':[%s,%s]}"
                .formatted(item.formatted(1, step.equals("half") ? "'status':201" : error), item.formatted(2, error)));
    }

    private byte[] response(String request, String step) {
        String status = Character.isDigit(step.charAt(0)) ? step.substring(0, 3) : "200";
        int took = address().getAddress()[3];
        String body = status.equals("200") && !step.equals("failed-item")
                ? "{'took':%d,'timed_out':%b,'_shards':{'total':2,'successful':%d,'failed':0},'hits':{'hits':[]},'count':%d}"
                        .formatted(took, step.equals("timed-out"), step.equals("partial") ? 1 : 2,
                                step.equals("expired") ? 1 : 0)
                : "{'error':{'type':'fault','reason':'fault'},'status':%s}"
                        .formatted(step.equals("failed-item") ? "503" : status);
        if (status.equals("200") && request.contains("/_msearch")) {
            body = "{'took':%d,'responses':[%s]}".formatted(took, body);
        }
        String retryAfter = step.contains("+") ? "Retry-After: " + step.substring(4) + "\r\n" : "";
        return encode(status, retryAfter, body);
    }

    private static byte[] encode(String status, String headers, String body) {
        return ("HTTP/1.1 " + status + " -\r\nX-Elastic-Product: Elasticsearch\r\nContent-Type: application/json\r\n"
                + headers + "Content-Length: " + body.length() + "\r\n\r\n" + body.replace("'", "\"")).getBytes(UTF_8);
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
        for (var socket : sockets) {
            socket.close();
        }
    }
}
