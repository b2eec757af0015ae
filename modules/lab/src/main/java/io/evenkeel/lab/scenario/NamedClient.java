package io.evenkeel.lab.scenario;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import co.elastic.clients.json.jackson.JacksonJsonpMapper;
import co.elastic.clients.transport.rest5_client.Rest5ClientTransport;
import co.elastic.clients.transport.rest5_client.low_level.Request;
import co.elastic.clients.transport.rest5_client.low_level.Rest5Client;
import co.elastic.clients.transport.rest5_client.low_level.Rest5ClientBuilder;
import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.drills.stage.StageFailure;
import io.evenkeel.events.json.Json;
import io.evenkeel.lab.Lab;
import io.evenkeel.lab.LabPlan;
import io.evenkeel.testkit.dns.LabResolver;
import io.evenkeel.testkit.elasticsearch.Engine;
import io.evenkeel.testkit.elasticsearch.NodeLogin;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.message.BasicHeader;
import org.apache.hc.core5.util.Timeout;

/** An application that uses the Elasticsearch Java API Client and resolves the service's name in the lab's DNS. */
final class NamedClient {

    private NamedClient() {}

    /** With the library's defaults, except that no call waits without a limit. */
    static ElasticsearchClient official(Lab lab, Duration timeout) {
        var limit = Timeout.of(timeout);
        return typed(
                builder(lab)
                        .setRequestConfigCallback(
                                request -> request.setConnectionRequestTimeout(limit).setResponseTimeout(limit))
                        .build());
    }

    private static ElasticsearchClient typed(Rest5Client low) {
        return new ElasticsearchClient(new Rest5ClientTransport(low, new JacksonJsonpMapper()));
    }

    private static Rest5ClientBuilder builder(Lab lab) {
        var resolver = new ByLab(new LabResolver(lab.dns().address()));
        return Rest5Client.builder(new HttpHost(lab.engine().scheme(), LabPlan.DNS_NAME, lab.httpPort()))
                .setSSLContext(NodeLogin.tls())
                .setDefaultHeaders(new Header[]{new BasicHeader("Authorization", NodeLogin.HEADER)})
                .setConnectionConfigCallback(connection -> connection.setConnectTimeout(Timeout.ofSeconds(30)))
                .setConnectionManagerCallback(connections -> connections.setDnsResolver(resolver));
    }

    /** Runs a search and returns which cluster answered. */
    static String search(Lab lab) {
        try (var low = builder(lab).build()) {
            if (lab.engine() != Engine.ELASTICSEARCH_9) {
                // The typed client refuses older servers and OpenSearch.
                return get(low, "/").path("cluster_name").asText() + " found "
                        + get(low, "/products/_search").at("/hits/hits").size() + " documents";
            }
            var client = typed(low);
            var found = client.search(search -> search.index("products"), Map.class);
            return client.info().clusterName() + " found " + found.hits().hits().size() + " documents";
        } catch (IOException failed) {
            throw new StageFailure("a client by the name " + LabPlan.DNS_NAME + " got no answer: " + failed);
        }
    }

    private static JsonNode get(Rest5Client client, String path) throws IOException {
        var response = client.performRequest(new Request("GET", path));
        String body = new String(response.getEntity().getContent().readAllBytes(), StandardCharsets.UTF_8);
        if (response.getStatusCode() != HttpStatus.SC_OK) {
            throw new IOException("GET " + path + ": " + body);
        }
        return Json.tree(body);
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
