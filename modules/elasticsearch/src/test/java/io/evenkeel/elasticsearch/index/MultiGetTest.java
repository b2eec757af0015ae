package io.evenkeel.elasticsearch.index;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.UnreadableResponseException;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.elasticsearch.client.ClusterAccess;
import io.evenkeel.elasticsearch.client.ClusterClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

/** A server that closes the connection of each multi-get, as a proxy or a node that shuts down can. */
final class MultiGetTest {

    @Test
    void aClosedConnectionAloneDoesNotMakeADocumentUnreadable() {
        assertThatThrownBy(() -> readWhileASingleGetReturns(200)).isExactlyInstanceOf(ClusterException.class);
    }

    @Test
    void aDocumentIsUnreadableIfTheClusterAlsoFailsASingleGet() {
        assertThatThrownBy(() -> readWhileASingleGetReturns(500)).isInstanceOf(UnreadableResponseException.class);
    }

    private static void readWhileASingleGetReturns(int status)
            throws IOException, NoSuchAlgorithmException, ClusterException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            if (exchange.getRequestURI().getPath().equals("/products/_doc/1")) {
                exchange.sendResponseHeaders(status, -1);
            }
            exchange.close();
        });
        server.start();
        var urls = List.of(URI.create("http://127.0.0.1:" + server.getAddress().getPort()));
        var tls = SSLContext.getDefault();
        try (var cluster = new ClusterClient(new ClusterAccess(urls, RequestCredentials.NONE, () -> tls))) {
            MultiGet.withSource(new IndexClient(cluster, "products", false)).get(List.of(DocumentId.of("1")));
        } finally {
            server.stop(0);
        }
    }
}
