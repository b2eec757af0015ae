package io.evenkeel.testkit.elasticsearch;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A fake cluster on loopback. It returns only its metadata, and how many documents each index has. */
public final class ListedCluster implements AutoCloseable {

    private final HttpServer server;
    private final List<String> indices = new CopyOnWriteArrayList<>();
    private final List<String> streams = new CopyOnWriteArrayList<>();
    private final List<String> sizes = new CopyOnWriteArrayList<>();
    private volatile @Nullable String dropped;

    public ListedCluster() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        server.createContext("/", this::respond);
        server.start();
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    public ListedCluster add(String index, int documents, String... aliases) {
        indices.add("\"%s\": {\"state\": \"open\", \"aliases\": [%s]}".formatted(index,
                Stream.of(aliases).map("\"%s\""::formatted).collect(Collectors.joining(","))));
        sizes.add("\"%s\": {\"docs\": {\"count\": %d}}".formatted(index, documents));
        return this;
    }

    public ListedCluster addDataStream(String name, String generation, int documents) {
        String index = ".ds-" + name + "-" + generation;
        streams.add("\"%s\": {\"indices\": [{\"index_name\": \"%s\"}]}".formatted(name, index));
        return add(index, documents);
    }

    /** Closes the connection of each request whose path begins like this. */
    public void dropRequests(String prefix) {
        dropped = prefix;
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            String prefix = dropped;
            if (prefix != null && path.startsWith(prefix)) {
                return;
            }
            String body = path.startsWith("/_nodes")
                    ? "{\"nodes\": {\"n\": {\"indices\": {\"indices\": {%s}}}}}".formatted(String.join(",", sizes))
                    : "{\"metadata\": {\"indices\": {%s}, \"data_stream\": {\"data_stream\": {%s}}}}"
                            .formatted(String.join(",", indices), String.join(",", streams));
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
