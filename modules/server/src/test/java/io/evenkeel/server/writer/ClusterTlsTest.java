package io.evenkeel.server.writer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.elasticsearch.client.ClusterAccess;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.probe.http.Credentials;
import io.evenkeel.probe.http.TlsTrust;
import io.evenkeel.testkit.process.ServerCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The writer sends its credentials only to a server whose certificate is for that address. */
class ClusterTlsTest {

    @Test
    void aTrustedCertificateOfAnotherHostIsRefused(@TempDir Path directory) throws Exception {
        var certificate = new ServerCertificate(directory);
        assertThat(ask(certificate, "127.0.0.1")).isEqualTo(204);
        assertThatThrownBy(() -> ask(certificate, "127.0.0.2")).isInstanceOf(ClusterException.class);
    }

    private static int ask(ServerCertificate certificate, String host) throws IOException, ClusterException {
        var server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral(host), 0), 0, "/",
                exchange -> exchange.sendResponseHeaders(204, -1));
        server.setHttpsConfigurator(new HttpsConfigurator(certificate.context()));
        server.start();
        var url = URI.create("https://" + host + ":" + server.getAddress().getPort());
        var trust = TlsTrust.context(new Credentials(RequestCredentials.NONE, certificate.pem()));
        try (var client = new ClusterClient(new ClusterAccess(List.of(url), RequestCredentials.NONE, trust))) {
            return client.get("/").status();
        } finally {
            server.stop(0);
        }
    }
}
