package io.evenkeel.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.apache.hc.core5.ssl.SSLContexts;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class SwitchTest {
    @AutoClose
    private final FakeService service = new FakeService();

    @Test
    void leavesAHealthyClusterClosesItsConnectionsAndIgnoresAStaleAnswer() throws Exception {
        try (var client = service.client().apiKey("key").build()) {
            assertThat(FakeService.search(client).took()).isEqualTo(FakeService.PRIMARY);

            service.resolveTo(service.standby.address());
            await().until(service.primary.connections::isEmpty);
            service.resolveTo(service.primary.address());

            assertThat(FakeService.search(client).took()).isEqualTo(FakeService.STANDBY);
            assertThat(service.standby.requests.get(0)).contains("Host: search.test", "Authorization: ApiKey key");
            assertThat(service.count("switches")).isOne();
        }
    }

    @Test
    void movesAllHangingSearchesDespiteTheRetryBudget() throws Exception {
        service.primary.play("hang");
        try (var client = service.client().maxConnections(5).buildAsync()) {
            var calls = Stream.generate(() -> client.search(search -> search, Object.class)).limit(40).toList();
            await().atMost(FakeService.LIMIT).until(() -> service.primary.requests.size() == 5);

            service.resolveTo(service.standby.address());

            assertThat(calls).extracting(call -> call.join().took()).containsOnly(FakeService.STANDBY);
            assertThat(service.primary.requests).hasSize(5);
        }
    }

    @Test
    void aSentWriteFinishesOnTheOldClusterAndAWaitingOneMoves() throws Exception {
        service.primary.play("held");
        try (var transport = service.client().maxConnections(1).buildTransport()) {
            var sent = FakeService.send(transport, "PUT /products/_doc/sent");
            await().atMost(FakeService.LIMIT).until(() -> service.primary.requests.size() == 1);
            var waiting = FakeService.send(transport, "PUT /products/_doc/waiting");

            service.resolveTo(service.standby.address());
            service.primary.release.countDown();

            assertThat(CompletableFuture.allOf(sent, waiting)).succeedsWithin(FakeService.LIMIT);
            assertThat(service.primary.requests).singleElement().asString().contains("/sent");
            assertThat(service.standby.requests).singleElement().asString().contains("/waiting");
        }
    }

    @Test
    void startsWithoutDnsAndKeepsItsAddressesWhenDnsFailsAgain() throws Exception {
        service.addresses = Set.of();
        try (var client = service.client().build()) {
            assertThatThrownBy(() -> FakeService.search(client)).isInstanceOf(NotSentException.class)
                    .hasMessageContaining("search.test");

            service.resolveTo(service.primary.address());
            service.resolveTo();

            assertThat(FakeService.search(client).took()).isEqualTo(FakeService.PRIMARY);
            assertThat(service.count("switches")).isZero();
        }
    }

    @Test
    void tlsVerifiesTheNameOfTheServiceNotTheAddress(@TempDir Path directory) throws Exception {
        var tls = certificate(directory.resolve("keys.p12"), "dns:search.test,ip:127.0.55.2");
        try (var secured = new FakeService(tls.getServerSocketFactory())) {
            try (var client = secured.client("https://search.test").sslContext(tls).build()) {
                assertThat(FakeService.search(client).took()).isEqualTo(FakeService.PRIMARY);
                secured.resolveTo(secured.standby.address());
                assertThat(FakeService.search(client).took()).isEqualTo(FakeService.STANDBY);
            }
            try (var client = secured.client("https://other.test").sslContext(tls).build()) {
                assertThatThrownBy(() -> FakeService.search(client)).isInstanceOf(NotSentException.class)
                        .hasCauseInstanceOf(SSLException.class)
                        .hasMessageContaining("other.test");
                assertThat(secured.standby.requests).as("nothing is sent before the check").hasSize(1);
            }
        }
    }

    @Test
    void eachClusterIsVerifiedWithItsOwnNameAndAuthority(@TempDir Path directory) throws Exception {
        var tls = certificate(directory.resolve("keys.p12"), "dns:primary.test,dns:standby.test");
        try (var secured = new FakeService(tls.getServerSocketFactory())) {
            var untrusted = Cluster.of("primary", "https://primary.test:" + secured.primary.port());
            var trusted = Cluster.of("standby", "https://standby.test:" + secured.standby.port()).sslContext(tls);
            secured.standby.alias = "200";
            try (var client = secured.client("https://search.test").clusters("shop", untrusted, trusted).build()) {
                await().atMost(FakeService.LIMIT).until(secured::isFallbackAvailable);

                assertThat(FakeService.search(client).took()).isEqualTo(FakeService.STANDBY);
                assertThat(secured.primary.requests).isEmpty();
            }
        }
    }

    private static SSLContext certificate(Path file, String names) throws Exception {
        var keytool = new ProcessBuilder(System.getProperty("java.home") + "/bin/keytool", "-genkeypair", "-keyalg",
                "EC", "-dname", "CN=test", "-ext", "san=" + names, "-keystore", file.toString(), "-storepass",
                "for-tests").start();
        assertThat(keytool.waitFor()).isZero();
        char[] password = "for-tests".toCharArray();
        return SSLContexts.custom().loadKeyMaterial(file, password, password).loadTrustMaterial(file, password).build();
    }
}
