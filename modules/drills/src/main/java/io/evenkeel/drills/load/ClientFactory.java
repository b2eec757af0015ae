package io.evenkeel.drills.load;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import co.elastic.clients.json.jackson.JacksonJsonpMapper;
import co.elastic.clients.transport.rest5_client.Rest5ClientTransport;
import co.elastic.clients.transport.rest5_client.low_level.Rest5Client;
import co.elastic.clients.transport.rest5_client.low_level.Rest5ClientBuilder;
import io.evenkeel.client.Cluster;
import io.evenkeel.client.FailoverClient;
import io.evenkeel.client.NameResolver;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.core5.http.HttpHost;

/**
 * Builds the clients that drills and the lab measure. The published figures come from these clients, so do not tune
 * their timeouts, retries or connection pools. All clients of one factory share a DNS cache. Thread-safe.
 */
public final class ClientFactory {

    private final URI url;
    private final ServiceAccess access;
    private final NameResolver resolver;

    public ClientFactory(URI url, ServiceAccess access) {
        this(url, access, TtlResolver.of(access.resolver()));
    }

    ClientFactory(URI url, ServiceAccess access, NameResolver resolver) {
        this.url = url;
        this.access = access;
        this.resolver = resolver;
    }

    /**
     * The official client with its own transport. It resolves the DNS name only for a new connection, and has no
     * response timeout. It therefore stays on a cluster for as long as its connections stay open.
     */
    public ElasticsearchClient plain() {
        return plain(plainBuilder().build());
    }

    /** Adds the typed API to a client from {@link #plainBuilder}. */
    public static ElasticsearchClient plain(Rest5Client lowLevel) {
        return new ElasticsearchClient(new Rest5ClientTransport(lowLevel, new JacksonJsonpMapper()));
    }

    /** The official low-level client with its defaults, except for the trusted certificates and the DNS resolver. */
    public Rest5ClientBuilder plainBuilder() {
        return Rest5Client.builder(HttpHost.create(url))
                .setSSLContext(access.primary().tls())
                // Only affects logging: closing a client whose requests hang would print a ClosedSelectorException.
                .setHttpClientConfigCallback(http -> http.setIoReactorExceptionCallback(_ -> {}))
                .setConnectionManagerCallback(connections -> connections.setDnsResolver(new ResolverAdapter(resolver)));
    }

    /** Evenkeel's client, as the quick start in docs/start/applications.md builds it. */
    public ElasticsearchClient evenkeel(MeterRegistry meters) {
        var builder = FailoverClient.builder(url.toString())
                .clusters(access.kafka().name(), cluster(access.primary()), cluster(access.standby()))
                .resolver(resolver)
                .metrics(meters);
        access.staleDnsWindow().ifPresent(builder::staleDnsWindow);
        return builder.build();
    }

    private Cluster cluster(ServiceAccess.ClusterUrl side) {
        var cluster = Cluster.of(side.cluster(), side.url().toString()).sslContext(side.tls());
        // Each call has the credentials, but the client's own check of the fallback alias needs them too.
        return access.authorization().get().map(cluster::authorization).orElse(cluster);
    }

    private record ResolverAdapter(NameResolver resolver) implements DnsResolver {
        @Override
        public InetAddress[] resolve(String host) throws UnknownHostException {
            try {
                return resolver.resolve(host).toArray(InetAddress[]::new);
            } catch (IOException failed) {
                var unknown = new UnknownHostException(failed.getMessage());
                unknown.initCause(failed);
                throw unknown;
            }
        }

        @Override
        public String resolveCanonicalHostname(String host) {
            return host;
        }
    }
}
