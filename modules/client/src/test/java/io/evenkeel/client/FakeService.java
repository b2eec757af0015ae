package io.evenkeel.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import co.elastic.clients.elasticsearch.core.SearchResponse;
import co.elastic.clients.transport.ElasticsearchTransportBase;
import co.elastic.clients.transport.http.TransportHttpClient.Request;
import co.elastic.clients.transport.http.TransportHttpClient.Response;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ServerSocketFactory;

/** Two fault servers behind one name. */
final class FakeService implements AutoCloseable {
    static final Duration LIMIT = Duration.ofSeconds(60);
    static final long PRIMARY = 1;
    static final long STANDBY = 2;

    final PrometheusMeterRegistry meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    final AtomicInteger lookups = new AtomicInteger();
    final FaultServer primary;
    final FaultServer standby;
    volatile Set<InetAddress> addresses;
    volatile Set<InetAddress> primaryAddresses;

    FakeService() {
        this(ServerSocketFactory.getDefault());
    }

    FakeService(ServerSocketFactory sockets) {
        try {
            primary = new FaultServer(sockets, 1, 0);
            standby = new FaultServer(sockets, 2, primary.port());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        addresses = Set.of(primary.address());
        primaryAddresses = addresses;
    }

    FailoverClient client() {
        return client("http://search.test");
    }

    FailoverClient client(String url) {
        return FailoverClient.builder(url + ":" + primary.port())
                .deadline(LIMIT.multipliedBy(2))
                .metrics(meters)
                .resolver(this::resolve);
    }

    /** Returns a client that knows both clusters. */
    FailoverClient clusters() {
        return client().clusters("shop", cluster("primary"), cluster("standby"));
    }

    Cluster cluster(String name) {
        return Cluster.of(name, "http://" + name + ".test:" + primary.port());
    }

    Set<InetAddress> resolve(String host) {
        return switch (host) {
            case "primary.test" -> primaryAddresses;
            case "standby.test" -> Set.of(standby.address());
            default -> {
                lookups.incrementAndGet();
                yield addresses;
            }
        };
    }

    /** Returns when the client has handled the new answer. */
    void resolveTo(InetAddress... answer) {
        addresses = Set.of(answer);
        int before = lookups.get();
        await().atMost(LIMIT).until(() -> lookups.get() >= before + 2);
    }

    long calls(String outcome) {
        return meters.get("evenkeel.client.calls").tag("outcome", outcome).timer().count();
    }

    boolean isFallbackAvailable() {
        return meters.get("evenkeel.client.fallback.available").gauge().value() == 1;
    }

    double count(String name) {
        return meters.get("evenkeel.client." + name).counter().count();
    }

    static SearchResponse<Object> search(ElasticsearchClient client) throws IOException {
        return client.search(search -> search.index("products").size(1), Object.class);
    }

    /** Takes a request as in faults.csv and fallback.csv. */
    static CompletableFuture<Response> send(ElasticsearchTransportBase transport, String request) {
        String[] parts = request.split(" ");
        String[] target = parts[1].split("[?=]");
        Map<String, String> query = target.length > 1 ? Map.of(target[1], target[2]) : Map.of();
        String json = request.endsWith(" pit") ? "{\"pit\":{\"id\":\"a\"}}" : "{}";
        var body = parts[0].startsWith("P") ? List.of(ByteBuffer.wrap(json.getBytes(UTF_8))) : null;
        return transport.httpClient()
                .performRequestAsync("test", null,
                        new Request(parts[0], target[0], query, Map.of("Content-Type", "application/json"), body),
                        transport.options());
    }

    @Override
    public void close() throws IOException {
        primary.close();
        standby.close();
    }
}
