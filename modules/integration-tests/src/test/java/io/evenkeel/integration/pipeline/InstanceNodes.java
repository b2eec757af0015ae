package io.evenkeel.integration.pipeline;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.evenkeel.testkit.aws.InstanceLauncher;
import io.evenkeel.testkit.process.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A green cluster of Elasticsearch with one master, as far as agents ask. Each instance of an Auto Scaling group is a
 * data node with its id as name.
 */
final class InstanceNodes implements InstanceLauncher, AutoCloseable {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String MASTER = "master";

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, HttpServer> nodes = new ConcurrentHashMap<>();
    private final String seed;

    InstanceNodes() {
        launch(MASTER, "", "");
        seed = "http://" + address(MASTER);
    }

    /** The URL of the master. */
    String seed() {
        return seed;
    }

    @Override
    public void launch(String name, String group, String zone) {
        try {
            var server =
                    HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.find()), 0);
            server.setExecutor(threads);
            server.createContext("/", exchange -> answer(name, exchange));
            nodes.put(name, server);
            server.start();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Also kills the process of the node, while its instance still runs. */
    @Override
    public void terminate(String name) {
        var server = nodes.remove(name);
        if (server != null) {
            server.stop(0);
        }
    }

    private String address(String name) {
        return "127.0.0.1:" + Objects.requireNonNull(nodes.get(name), name).getAddress().getPort();
    }

    private void answer(String name, HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = JSON.writeValueAsBytes(answer(name, exchange.getRequestURI().getPath()));
            exchange.getResponseHeaders().set("X-elastic-product", "Elasticsearch");
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private Map<String, ?> answer(String name, String path) {
        if (path.startsWith("/_cluster/state/")) {
            return Map.of("cluster_name", "c", "cluster_uuid", "u", "version", 7, "master_node", MASTER, "nodes",
                    each(InstanceNodes::member));
        }
        return switch (path) {
            case "/_nodes/http" -> Map.of("nodes", each(this::published));
            case "/_cluster/health" -> Map.of("status", "green");
            case "/canary/_search" -> Map.of("timed_out", false, "_shards", Map.of("failed", 0));
            default -> Map.of("cluster_name", "c", "nodes", Map.of(name, Map.of("name", name)));
        };
    }

    private Map<String, Object> each(Function<String, Object> description) {
        return nodes.keySet().stream().collect(Collectors.toMap(name -> name, description));
    }

    private Object published(String name) {
        return Map.of("name", name, "roles", roles(name), "http", Map.of("publish_address", address(name)));
    }

    private static Object member(String name) {
        return Map.of("name", name, "ephemeral_id", "e-" + name, "roles", roles(name));
    }

    private static List<String> roles(String name) {
        return List.of(name.equals(MASTER) ? "master" : "data");
    }

    @Override
    public void close() {
        nodes.keySet().forEach(this::terminate);
        threads.shutdownNow();
    }
}
