package io.evenkeel.dashboard.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dashboard.api.ApiSettings.Tls;
import io.evenkeel.http.Port;
import io.evenkeel.http.WebServer;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TlsTest {

    private static final String PASSWORD = "changeit";
    /** The smallest usual keys, because keytool's defaults take seconds. */
    private static final Map<String, String> KEY_BITS = Map.of("EC", "256", "RSA", "2048", "Ed25519", "255");

    @TempDir
    Path directory;

    /** A certificate for 127.0.0.1, as keytool makes it, in PEM. */
    private Tls files(String name, String algorithm) throws Exception {
        var file = directory.resolve(name + ".p12");
        var tool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        var process = new ProcessBuilder(tool, "-J-XX:TieredStopAtLevel=1", "-genkeypair", "-alias", "api", "-keyalg",
                algorithm, "-keysize", KEY_BITS.get(algorithm), "-dname", "CN=127.0.0.1", "-ext", "san=ip:127.0.0.1",
                "-validity", "2", "-keystore", file.toString(), "-storepass", PASSWORD).redirectErrorStream(true)
                .redirectOutput(directory.resolve("keytool.log").toFile())
                .start();
        assertThat(process.waitFor()).as(directory.resolve("keytool.log").toString()).isZero();
        var keys = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        return new Tls(pem(name + ".crt", "CERTIFICATE", keys.getCertificate("api").getEncoded()), pem(name + ".key",
                "PRIVATE KEY", Objects.requireNonNull(keys.getKey("api", PASSWORD.toCharArray()).getEncoded())));
    }

    private Path pem(String name, String what, byte[] encoded) throws IOException {
        return Files.writeString(directory.resolve(name), "-----BEGIN " + what + "-----\n"
                + Base64.getMimeEncoder().encodeToString(encoded) + "\n-----END " + what + "-----\n");
    }

    private SSLContext trusting(String name) throws GeneralSecurityException, IOException {
        var trusted = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        var keys = KeyStore.getInstance(directory.resolve(name + ".p12").toFile(), PASSWORD.toCharArray());
        var certificates = KeyStore.getInstance("PKCS12");
        certificates.load(null, null);
        certificates.setCertificateEntry("api", keys.getCertificate("api"));
        trusted.init(certificates);
        var context = SSLContext.getInstance("TLS");
        context.init(null, trusted.getTrustManagers(), null);
        return context;
    }

    private static ApiServer start(Tls tls) {
        return ApiServer.start(new ApiSettings("127.0.0.1", 0, Optional.of(tls)),
                new Tokens(List.of(new Token("ann", "a test", Permission.OPERATE, () -> Client.TOKEN))),
                new World().ports());
    }

    @ParameterizedTest
    @ValueSource(strings = {"EC", "RSA", "Ed25519"})
    void aClientThatTrustsTheCertificateIsServed(String algorithm) throws Exception {
        try (var server = start(files("own", algorithm));
                var client = new Client(HttpClient.newBuilder().sslContext(trusting("own")).build(), "https",
                        server.port())) {
            assertThat(client.get("/api/v1/silences").status()).isEqualTo(200);
            var set = client.post("/api/v1/silences", "{\"subject\": \"primary\", \"reason\": \"r\"}");
            assertThat(set.status()).isEqualTo(201);
        }
    }

    @Test
    void unfinishedHandshakesLockNoCallerOut() throws Exception {
        var sockets = new ArrayList<Socket>();
        try (var server = start(files("own", "EC"));
                var client = new Client(HttpClient.newBuilder().sslContext(trusting("own")).build(), "https",
                        server.port())) {
            for (int i = 0; i < 2 * Port.API.maxConnections(); i++) {
                sockets.add(new Socket("127.0.0.1", server.port()));
                sockets.getLast().getOutputStream().write(new byte[]{22, 3, 1, 2, 0, 1});
            }
            var request = client.request("/api/v1/silences").timeout(WebServer.PATIENCE.minusSeconds(2));
            assertThat(client.send(request).status()).isEqualTo(200);
        } finally {
            for (var socket : sockets) {
                socket.close();
            }
        }
    }

    @Test
    void plainHttpIsNotServed() throws Exception {
        try (var server = start(files("own", "EC")); var client = new Client(server.port())) {
            assertThatThrownBy(() -> client.get("/api/v1/silences")).isInstanceOf(IOException.class);
        }
    }

    @Test
    void badFilesAreReportedByName() throws Exception {
        var own = files("own", "EC");
        var other = files("other", "EC");
        refuses(new Tls(own.certificateChain(), other.privateKey()), "other.key is not the key of the first");
        refuses(new Tls(own.certificateChain(), directory.resolve("none")), "api.tls.privateKey: ",
                "none cannot be read");
        refuses(new Tls(own.privateKey(), own.privateKey()), "api.tls.certificateChain: ", "contains no certificate");
        refuses(new Tls(own.certificateChain(), own.certificateChain()),
                "own.crt must contain an RSA, EC or Ed25519 key");
        var broken = Files.writeString(directory.resolve("broken.key"),
                "-----BEGIN PRIVATE KEY-----\nc2VjcmV0\n-----END PRIVATE KEY-----\n");
        assertThatThrownBy(() -> start(new Tls(own.certificateChain(), broken)).close())
                .hasMessageContaining("broken.key must contain")
                .hasMessageNotContaining("c2VjcmV0")
                .hasNoCause();
    }

    private static void refuses(Tls tls, String... parts) {
        assertThatThrownBy(() -> start(tls).close()).isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll(parts);
    }
}
