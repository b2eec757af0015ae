package io.evenkeel.probe.http;

import static io.evenkeel.probe.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.events.file.PemFiles;
import io.evenkeel.probe.testing.Certificate;
import io.evenkeel.probe.testing.RawServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ProbeHttpTlsTest {

    private static final Duration PATIENT = Duration.ofSeconds(5);

    @TempDir
    static Path directory;

    private static Certificate here;
    private static Certificate elsewhere;

    @BeforeAll
    static void makeCertificates() throws Exception {
        here = Certificate.make(directory, "here", "ip:127.0.0.1");
        elsewhere = Certificate.make(directory, "elsewhere", "dns:elsewhere.example");
    }

    @Test
    void aCertificateOfTheConfiguredCaIsTrusted() throws Exception {
        assertThat(ask("here", new Credentials(RequestCredentials.NONE, pem("here"))))
                .isEqualTo(new ProbeResponse.Response(200, "hello"));
    }

    @Test
    void aCertificateOfAnUnknownCaIsATlsFailure() throws Exception {
        assertTls(ask("here", Credentials.NONE));
        assertTls(ask("here", new Credentials(RequestCredentials.NONE, pem("elsewhere"))));
    }

    @Test
    void aCertificateForAnotherHostIsATlsFailure() throws Exception {
        assertTls(ask("elsewhere", new Credentials(RequestCredentials.NONE, pem("elsewhere"))));
    }

    @Test
    void tooManyHandshakesAreAFailureOfTheAgent() throws Exception {
        int processors = Runtime.getRuntime().availableProcessors();
        Connector.HANDSHAKES.acquire(processors);
        try {
            assertThatThrownBy(
                    () -> ask("here", new Credentials(RequestCredentials.NONE, pem("here")), Duration.ofMillis(200)))
                    .isInstanceOf(IllegalStateException.class)
                    .hasStackTraceContaining("too many TLS handshakes at once");
        } finally {
            Connector.HANDSHAKES.release(processors);
        }
    }

    @Test
    void plainHttpWhereTlsIsExpectedIsATlsFailure() throws IOException {
        try (var plain = RawServer.withoutTls(); var http = new ProbeHttp(Credentials.NONE, 1)) {
            assertTls(http.get(URI.create("https://127.0.0.1:" + plain.port() + "/"), PATIENT));
        }
    }

    @Test
    void tlsWherePlainHttpIsSentIsATlsFailure() throws IOException {
        try (var secured = RawServer.expectingTls(0); var http = new ProbeHttp(Credentials.NONE, 1)) {
            assertTls(http.get(URI.create(secured.url()), PATIENT));
        }
    }

    @Test
    void aServerThatWantsACertificateOfTheClientIsATlsFailure() throws IOException {
        try (var secured = RawServer.expectingTls(0); var http = new ProbeHttp(Credentials.NONE, 1)) {
            assertTls(http.get(URI.create("https://127.0.0.1:" + secured.port() + "/"), PATIENT));
        }
    }

    /** So does a load balancer that forwards TLS and has no server left. */
    @ParameterizedTest
    @ValueSource(strings = {"http", "https"})
    void aConnectionThatIsClosedWithoutAnAnswerIsAReset(String scheme) throws IOException {
        try (var closing = new RawServer(_ -> {}); var http = new ProbeHttp(Credentials.NONE, 1)) {
            assertThat(http.get(URI.create(scheme + "://127.0.0.1:" + closing.port() + "/"), PATIENT))
                    .isInstanceOfSatisfying(ProbeResponse.Failed.class,
                            failed -> assertThat(failed.reason()).as(failed.detail()).isEqualTo(FailureReason.RESET));
        }
    }

    @Test
    void aTlsConnectionIsReusedAndItsDropIsReported() throws Exception {
        var server = serving("here");
        try (var http = new ProbeHttp(new Credentials(RequestCredentials.NONE, pem("here")), 1)) {
            String url = "https://127.0.0.1:" + server.getAddress().getPort();
            var drops = new AtomicInteger();
            http.watch(url, drops::incrementAndGet);
            for (int i = 0; i < 3; i++) {
                assertThat(http.get(URI.create(url + "/"), PATIENT))
                        .isEqualTo(new ProbeResponse.Response(200, "hello"));
                assertThat(http.idleConnections()).isEqualTo(1);
            }

            server.stop(0);

            // Session tickets, which the server also sends on the idle connection, are no drop.
            await().untilAsserted(() -> assertThat(drops).hasValue(1));
            assertThat(http.idleConnections()).isZero();
        } finally {
            server.stop(0);
        }
    }

    @Test
    void everyNewTlsConnectionWorks() throws Exception {
        var server = serving("here");
        try (var http = new ProbeHttp(new Credentials(RequestCredentials.NONE, pem("here")), 0)) {
            var url = URI.create("https://127.0.0.1:" + server.getAddress().getPort() + "/");
            for (int i = 0; i < 50; i++) {
                assertThat(http.get(url, PATIENT)).isEqualTo(new ProbeResponse.Response(200, "hello"));
            }
        } finally {
            server.stop(0);
        }
    }

    @Test
    void anInvalidCaFileIsRejectedAtTheStart() throws IOException {
        var empty = Files.writeString(directory.resolve("empty.pem"), "");
        for (var file : List.of(directory.resolve("missing.pem"), empty)) {
            assertThatThrownBy(() -> new ProbeHttp(new Credentials(RequestCredentials.NONE, file), 1))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining(file.toString());
        }
    }

    private static void assertTls(ProbeResponse answer) {
        assertThat(answer).isInstanceOfSatisfying(ProbeResponse.Failed.class,
                failed -> assertThat(failed.reason()).as(failed.detail()).isEqualTo(FailureReason.TLS));
    }

    private static ProbeResponse ask(String certificate, Credentials credentials) throws Exception {
        return ask(certificate, credentials, PATIENT);
    }

    private static ProbeResponse ask(String certificate, Credentials credentials, Duration timeout) throws Exception {
        var server = serving(certificate);
        try (var http = new ProbeHttp(credentials, 1)) {
            return http.get(URI.create("https://127.0.0.1:" + server.getAddress().getPort() + "/"), timeout);
        } finally {
            server.stop(0);
        }
    }

    private static HttpsServer serving(String certificate) throws Exception {
        var server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(certificate(certificate).serving()));
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 5);
            exchange.getResponseBody().write(new byte[]{'h', 'e', 'l', 'l', 'o'});
            exchange.close();
        });
        server.start();
        return server;
    }

    private static @Nullable Path pem(String name) {
        return certificate(name).pem();
    }

    private static Certificate certificate(String name) {
        return name.equals("here") ? here : elsewhere;
    }

    @Test
    void aCaFileMayBeginWithAKey() throws Exception {
        var both = Files.writeString(directory.resolve("both.pem"),
                Files.readString(here.presented().key()) + Files.readString(here.pem()));

        assertThat(ask("here", new Credentials(RequestCredentials.NONE, both)))
                .isEqualTo(new ProbeResponse.Response(200, "hello"));
    }

    @Test
    void aServerThatRequiresAClientCertificateServesWithItAndIsNeverDeadWithout() throws Exception {
        var own = new Credentials(RequestCredentials.NONE, here.pem(), here.presented());
        var server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(requiringCertificates(own));
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        String url = "https://127.0.0.1:" + server.getAddress().getPort();
        try (var with = new ProbeHttp(own.sentTo(List.of(url)), 1);
                var without = new ProbeHttp(new Credentials(RequestCredentials.NONE, here.pem()), 0);
                var wrong = new ProbeHttp(new Credentials(RequestCredentials.NONE, here.pem(), elsewhere.presented())
                        .sentTo(List.of(url)), 0)) {
            assertThat(with.get(url, "/", PATIENT)).isEqualTo(new ProbeResponse.Response(200, ""));
            assertThat(with.get(url + "/other", "/", PATIENT))
                    .as("another URL, while a connection with the certificate is idle")
                    .isEqualTo(ProbeResponse.NEEDS_CREDENTIALS);
            for (int i = 0; i < 10; i++) {
                assertTls(without.get(url, "/", PATIENT));
                assertTls(wrong.get(url, "/", PATIENT));
            }
        } finally {
            server.stop(0);
        }
    }

    @Test
    void theClientCertificateGoesOnlyToTheScopeOfTheCredentials() throws Exception {
        var own = new Credentials(RequestCredentials.NONE, here.pem(), here.presented());
        var served = new AtomicInteger();
        var server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(requiringCertificates(own));
        server.createContext("/", exchange -> {
            served.incrementAndGet();
            exchange.close();
        });
        server.start();
        try (var http = new ProbeHttp(own.sentTo(List.of("https://127.0.0.1:1")), 1)) {
            assertThat(http.get("https://127.0.0.1:" + server.getAddress().getPort(), "/", PATIENT))
                    .isEqualTo(ProbeResponse.NEEDS_CREDENTIALS);
            assertThat(served).hasValue(0);
        } finally {
            server.stop(0);
        }
    }

    private static HttpsConfigurator requiringCertificates(Credentials trusted) throws Exception {
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry("client",
                PemFiles.certificates(new PemFiles.Named("ca", trusted.files().getFirst())).getFirst());
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        var context = SSLContext.getInstance("TLS");
        context.init(new KeyManager[]{PemFiles.identity(new PemFiles.Named("chain", here.pem()),
                new PemFiles.Named("key", here.presented().key()))}, trust.getTrustManagers(), null);
        return new HttpsConfigurator(context) {
            @Override
            public void configure(HttpsParameters parameters) {
                var required = context.getDefaultSSLParameters();
                required.setNeedClientAuth(true);
                parameters.setSSLParameters(required);
            }
        };
    }
}
