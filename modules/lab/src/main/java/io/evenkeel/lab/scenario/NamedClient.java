package io.evenkeel.lab.scenario;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import co.elastic.clients.json.jackson.JacksonJsonpMapper;
import co.elastic.clients.transport.rest5_client.Rest5ClientTransport;
import co.elastic.clients.transport.rest5_client.low_level.Rest5Client;
import io.evenkeel.lab.Lab;
import io.evenkeel.lab.LabPlan;
import io.evenkeel.lab.dns.LabResolver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.util.Timeout;

/** An application that uses the Elasticsearch Java API Client and resolves the service's name in the lab's DNS. */
final class NamedClient {

    private NamedClient() {}

    private static ElasticsearchClient open(Lab lab) {
        var resolver = new ByLab(new LabResolver(lab.dns().address()));
        var low = Rest5Client.builder(new HttpHost("http", LabPlan.DNS_NAME, lab.httpPort()))
                .setConnectionConfigCallback(connection -> connection.setConnectTimeout(Timeout.ofSeconds(30)))
                .setConnectionManagerCallback(connections -> connections.setDnsResolver(resolver))
                .build();
        return new ElasticsearchClient(new Rest5ClientTransport(low, new JacksonJsonpMapper()));
    }

    /** Runs a search and returns which cluster answered. */
    static String search(Lab lab) {
        try (var client = open(lab)) {
            var found = client.search(search -> search.index("products"), Map.class);
            return client.info().clusterName() + " found " + found.hits().hits().size() + " documents";
        } catch (IOException failed) {
            throw new ScenarioFailure("a client by the name " + LabPlan.DNS_NAME + " got no answer: " + failed);
        }
    }

    private record ByLab(LabResolver resolver) implements DnsResolver {
        @Override
        public InetAddress[] resolve(String host) throws UnknownHostException {
            var addresses = resolver.resolve(host);
            if (addresses.isEmpty()) {
                throw new UnknownHostException(host);
            }
            return addresses.toArray(InetAddress[]::new);
        }

        @Override
        public String resolveCanonicalHostname(String host) {
            return host;
        }
    }
}
