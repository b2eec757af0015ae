package io.evenkeel.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import co.elastic.clients.elasticsearch.ElasticsearchAsyncClient;
import co.elastic.clients.elasticsearch.ElasticsearchClient;
import co.elastic.clients.json.JsonpMapper;
import co.elastic.clients.json.jackson.JacksonJsonpMapper;
import co.elastic.clients.transport.ElasticsearchTransportBase;
import co.elastic.clients.transport.Transport;
import co.elastic.clients.transport.TransportOptions;
import co.elastic.clients.transport.http.TransportHttpClient;
import co.elastic.clients.transport.instrumentation.Instrumentation;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Builds the official Elasticsearch client so that it always uses the active cluster of a service.
 *
 * <p>
 * Build one client for each service, share it between threads, and close it at the end. It starts even if DNS, Kafka or
 * Elasticsearch is down.
 */
public final class FailoverClient {
    private final URI url;
    private Duration deadline = Duration.ofSeconds(10);
    private Duration staleDnsWindow = Duration.ofMinutes(2);
    private int maxConnections = 30;
    private MeterRegistry registry = Metrics.globalRegistry;
    private JsonpMapper mapper = new JacksonJsonpMapper();
    private NameResolver resolver = NameResolver.system();
    private Map<String, String> clusterHosts = Map.of();
    private @Nullable KafkaService kafka;
    private @Nullable String authorization;
    private @Nullable SSLContext sslContext;
    private @Nullable StaleAnswers staleAnswers;

    private FailoverClient(URI url) {
        this.url = url;
    }

    /** Takes the service's URL, such as {@code https://search.example.com:9200}. */
    public static FailoverClient builder(String url) {
        if (!url.matches("https?://([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:]+])(:\\d{1,5})?/?")) {
            // The value is left out, because it may contain a password.
            throw new IllegalArgumentException("url must look like https://search.example.com:9200, without a path. "
                    + "Pass a login to basicAuth or apiKey");
        }
        return new FailoverClient(URI.create(url));
    }

    public FailoverClient basicAuth(String user, String password) {
        authorization = "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
        return this;
    }

    /** Takes the key in its encoded form. Both clusters must accept it. */
    public FailoverClient apiKey(String key) {
        authorization = "ApiKey " + key;
        return this;
    }

    /** The certificates of both clusters must be valid for the service's name. */
    public FailoverClient sslContext(SSLContext context) {
        sslContext = context;
        return this;
    }

    /** Limits each call, including retries and the wait for a connection. The default is 10 s. */
    public FailoverClient deadline(Duration limit) {
        if (limit.toMillis() < 1) {
            throw new IllegalArgumentException("deadline must be at least 1 ms, was " + limit);
        }
        deadline = limit;
        return this;
    }

    /** Limits the connections to the active cluster. The default is 30. */
    public FailoverClient maxConnections(int limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("maxConnections must be at least 1, was " + limit);
        }
        maxConnections = limit;
        return this;
    }

    /**
     * For this time, DNS cannot lead the client back to a cluster that it has left. The default is 2 min: a TTL of 60
     * s, and 60 s for Route 53 to propagate a change.
     */
    public FailoverClient staleDnsWindow(Duration window) {
        if (window.isNegative()) {
            throw new IllegalArgumentException("staleDnsWindow must not be negative, was " + window);
        }
        staleDnsWindow = window;
        return this;
    }

    /**
     * Follows the topic {@code service-states}, which has no TTL. The client follows DNS while Route 53 decides, or
     * while the newest record is older than 30 s. Needs kafka-clients on the class path.
     *
     * @param hosts a host name or an address for each cluster id. The port is that of the service's URL
     */
    public FailoverClient follow(KafkaService service, Map<String, String> hosts) {
        if (hosts.size() < 2 || hosts.values().stream().anyMatch(host -> host.matches(".*/.*|[^:]*:\\d+|"))) {
            throw new IllegalArgumentException(
                    "hosts must have a host without scheme and port for each of both clusters");
        }
        kafka = service;
        clusterHosts = Map.copyOf(hosts);
        return this;
    }

    /** Serves the last answer to a search while the service is down. */
    public FailoverClient staleAnswers(StaleAnswers cache) {
        staleAnswers = cache;
        return this;
    }

    /** The default is Micrometer's global registry. */
    public FailoverClient metrics(MeterRegistry meters) {
        registry = meters;
        return this;
    }

    /** The default is Jackson's. */
    public FailoverClient mapper(JsonpMapper json) {
        mapper = json;
        return this;
    }

    /** The default is {@link NameResolver#system()}. */
    public FailoverClient resolver(NameResolver names) {
        resolver = names;
        return this;
    }

    /** Waits for the first DNS answer, and up to 10 s for Kafka if the client follows it. */
    public ElasticsearchClient build() {
        return new ElasticsearchClient(buildTransport());
    }

    /** Like {@link #build()}. Futures complete on the client's own threads, so their callbacks must not block. */
    public ElasticsearchAsyncClient buildAsync() {
        return new ElasticsearchAsyncClient(buildTransport());
    }

    ElasticsearchTransportBase buildTransport() {
        var settings = new ConnectionPool.Settings(url, deadline, maxConnections, authorization, sslContext);
        var meters = new ClientMeters(registry, url.getHost());
        var routing = new Routing(url.getHost(), clusterHosts, staleDnsWindow);
        var cluster = new ActiveCluster(settings, routing, resolver, meters, kafka);
        cluster.start();
        var http = new FailoverHttpClient(cluster, deadline, meters, staleAnswers);
        return new FailoverTransport(http, null, mapper, staleAnswers == null ? null : new AgeRecorder(staleAnswers));
    }

    private static final class FailoverTransport extends ElasticsearchTransportBase {
        FailoverTransport(TransportHttpClient http, @Nullable TransportOptions options, JsonpMapper mapper,
                @Nullable Instrumentation instrumentation) {
            super(http, options, mapper, instrumentation);
        }

        @Override
        public Transport withOptions(@Nullable TransportOptions options) {
            return new FailoverTransport(httpClient, options, mapper, instrumentation);
        }
    }
}
