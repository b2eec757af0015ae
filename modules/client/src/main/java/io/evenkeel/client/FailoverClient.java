package io.evenkeel.client;

import co.elastic.clients.elasticsearch.ElasticsearchAsyncClient;
import co.elastic.clients.elasticsearch.ElasticsearchClient;
import co.elastic.clients.json.JsonpMapper;
import co.elastic.clients.json.jackson.JacksonJsonpMapper;
import co.elastic.clients.transport.ElasticsearchTransportBase;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Future;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Builds an official Elasticsearch client that always uses the active cluster of a service. If you configure
 * {@link #clusters}, searches also fall back to the passive cluster while the active cluster is failing.
 *
 * <p>
 * Build one client per service, share it between threads, and close it at shutdown. The client starts even if DNS or
 * Elasticsearch is down. The builder itself is not thread-safe.
 *
 * <p>
 * A write that was not sent fails with a {@link NotSentException}, and is safe to retry. A write whose result is
 * unknown fails with a {@link MaybeAppliedException}.
 */
public final class FailoverClient {
    private Cluster shared;
    private Duration deadline = Duration.ofSeconds(10);
    private Duration staleDnsWindow = Duration.ofMinutes(2);
    private int maxConnections = 30;
    private MeterRegistry registry = Metrics.globalRegistry;
    private JsonpMapper mapper = new JacksonJsonpMapper();
    private NameResolver resolver = NameResolver.system();
    private String probeIndex = "evenkeel-canary";
    private List<Cluster> clusters = List.of();
    private @Nullable String service;
    private @Nullable StaleAnswers staleAnswers;
    private boolean getsFallBack;

    private FailoverClient(Cluster shared) {
        this.shared = shared;
    }

    /** Creates a builder for the service with this URL, such as {@code https://search.example.com:9200}. */
    public static FailoverClient builder(String url) {
        return new FailoverClient(Cluster.of("service", url));
    }

    /**
     * Returns where a response came from: which cluster, and whether it was a fallback or a cached response.
     *
     * @param response the result of a call of the blocking or the async client, such as a search response
     * @throws IllegalArgumentException if it is a future instead of a response
     */
    public static Source sourceOf(Object response) {
        if (response instanceof Future) {
            throw new IllegalArgumentException("sourceOf takes the response, not its future");
        }
        return SourceRecorder.sourceOf(response);
    }

    /**
     * Returns a client that is pinned to the currently active cluster, for a job whose calls must all reach the same
     * cluster. After a switch, each call throws {@link ClusterSwitchedException}. A pinned client neither falls back
     * nor serves stale results. It shares the connections of the given client, and does not need to be closed.
     */
    public static ElasticsearchClient pinned(ElasticsearchClient client) {
        return new ElasticsearchClient(FailoverTransport.pinned(client._transport()), client._transportOptions());
    }

    /** Like {@link #pinned(ElasticsearchClient)}. */
    public static ElasticsearchAsyncClient pinned(ElasticsearchAsyncClient client) {
        return new ElasticsearchAsyncClient(FailoverTransport.pinned(client._transport()), client._transportOptions());
    }

    /**
     * Configures both clusters of the service. Each request then goes to a cluster's own URL with that cluster's
     * credentials, and the service's URL only indicates which cluster is active. Searches can fall back to the passive
     * cluster while it has the fallback alias, which Evenkeel sets.
     *
     * @param name the service's name in Evenkeel's configuration, such as {@code search}
     */
    public FailoverClient clusters(String name, Cluster one, Cluster other) {
        if (one.name().equals(other.name())) {
            throw new IllegalArgumentException("the clusters must have different names, both were " + one.name());
        }
        service = checkIndexName("service", name);
        clusters = List.of(one, other);
        return this;
    }

    /** Sets the user and password for each cluster that has no credentials of its own. */
    public FailoverClient basicAuth(String user, String password) {
        shared = shared.basicAuth(user, password);
        return this;
    }

    /**
     * Sets an API key, in its encoded form. A key works only on the cluster that created it: see
     * {@link Cluster#apiKey}.
     */
    public FailoverClient apiKey(String key) {
        shared = shared.apiKey(key);
        return this;
    }

    /** Sets the value of the {@code Authorization} header, for any other kind of authentication. */
    public FailoverClient authorization(String value) {
        shared = shared.authorization(value);
        return this;
    }

    /**
     * Sets the TLS context for each cluster that has none of its own. Without {@link #clusters}, the certificates of
     * both clusters must be valid for the service's DNS name.
     */
    public FailoverClient sslContext(SSLContext context) {
        shared = shared.sslContext(context);
        return this;
    }

    /**
     * Sets the index on which the probe runs a count, to detect a hanging cluster. The default is
     * {@code evenkeel-canary}.
     */
    public FailoverClient probeIndex(String index) {
        probeIndex = checkIndexName("probeIndex", index);
        return this;
    }

    private static String checkIndexName(String setting, String value) {
        if (!value.matches("[a-z0-9._-]+")) {
            throw new IllegalArgumentException(
                    setting + " must have only lower-case letters, digits, '.', '_' and '-', was " + value);
        }
        return value;
    }

    /** Sets the time limit of each call, including retries and the wait for a connection. The default is 10 s. */
    public FailoverClient deadline(Duration limit) {
        if (limit.toMillis() < 1) {
            throw new IllegalArgumentException("deadline must be at least 1 ms, was " + limit);
        }
        deadline = limit;
        return this;
    }

    /** Sets the maximum number of connections per address. The default is 30. */
    public FailoverClient maxConnections(int limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("maxConnections must be at least 1, was " + limit);
        }
        maxConnections = limit;
        return this;
    }

    /**
     * Sets for how long after a switch the client ignores DNS responses that point back to the previous cluster. The
     * default is 2 min: a TTL of 60 s, plus 60 s for Route 53 to propagate a change.
     */
    public FailoverClient staleDnsWindow(Duration window) {
        if (window.isNegative()) {
            throw new IllegalArgumentException("staleDnsWindow must not be negative, was " + window);
        }
        staleDnsWindow = window;
        return this;
    }

    /**
     * Lets gets and multi-gets fall back too. They may then return an older version of a document, or not find it. A
     * write with the {@code _seq_no} of such a document always gets a version conflict.
     */
    public FailoverClient getsFallBack(boolean isAllowed) {
        getsFallBack = isAllowed;
        return this;
    }

    /** Serves the last cached results of a search while no cluster can serve it. */
    public FailoverClient staleAnswers(StaleAnswers cache) {
        staleAnswers = cache;
        return this;
    }

    /** Sets the registry for the client's metrics. The default is Micrometer's global registry. */
    public FailoverClient metrics(MeterRegistry meters) {
        registry = meters;
        return this;
    }

    /**
     * Sets the JSON mapper. Pass your framework's mapper, such as the Spring Boot bean. The default is a plain Jackson
     * mapper.
     */
    public FailoverClient mapper(JsonpMapper json) {
        mapper = json;
        return this;
    }

    /** Sets the DNS resolver. The default is {@link NameResolver#system()}. */
    public FailoverClient resolver(NameResolver names) {
        resolver = names;
        return this;
    }

    /**
     * Builds the blocking client. It waits for the first DNS responses, and up to 3 s for the check of the passive
     * cluster's fallback alias.
     */
    public ElasticsearchClient build() {
        return new ElasticsearchClient(buildTransport());
    }

    /** Like {@link #build()}. Futures complete on the client's own threads, so their callbacks must not block. */
    public ElasticsearchAsyncClient buildAsync() {
        return new ElasticsearchAsyncClient(buildTransport());
    }

    ElasticsearchTransportBase buildTransport() {
        return buildTransport(new SteadyClock(System::nanoTime, System::currentTimeMillis));
    }

    ElasticsearchTransportBase buildTransport(InstantSource clock) {
        var settings = new Settings(shared, service, clusters, resolver, staleDnsWindow, deadline, maxConnections,
                probeIndex, staleAnswers, getsFallBack);
        var dispatcher = new Dispatcher(settings, clock, new ClientMeters(registry, shared.host()));
        dispatcher.start();
        return new FailoverTransport(new FailoverHttpClient(dispatcher, OptionalInt.empty()), null, mapper);
    }
}
