package io.evenkeel.probe.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.probe.testing.FullBacklog;
import io.evenkeel.probe.testing.RawServer;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class HostResolverTest {

    private static final Duration PATIENT = Duration.ofSeconds(10);

    private final AtomicBoolean dnsIsGone = new AtomicBoolean();
    private final HostResolver names = new HostResolver(host -> {
        if (dnsIsGone.get()) {
            throw new UnknownHostException(host);
        }
        return new InetAddress[]{InetAddress.getLoopbackAddress()};
    });

    @Test
    void aNameThatNoLongerResolvesIsTriedAtItsLastAddresses() throws Exception {
        try (var server = RawServer.answering(200, "hello"); var http = new ProbeHttp(Credentials.NONE, 0, names)) {
            var url = URI.create("http://es.example.com:" + server.port() + "/");
            assertThat(http.get(url, PATIENT)).isEqualTo(new ProbeResponse.Response(200, "hello"));
            dnsIsGone.set(true);
            assertThat(http.get(url, PATIENT)).isEqualTo(new ProbeResponse.Response(200, "hello"));

            // Another host may have the address by now, so this does not prove that the node is dead.
            server.die();
            assertThat(http.get(url, PATIENT)).isInstanceOfSatisfying(ProbeResponse.Failed.class,
                    failed -> assertThat(failed.reason()).isEqualTo(FailureReason.ADDRESS));
        }
    }

    /** A finished lookup must not serve the next caller, however quickly that one follows. */
    @Test
    void eachCallSeesWhetherTheNameResolvesNow() throws Exception {
        for (int call = 0; call < 2_000; call++) {
            dnsIsGone.set(call % 2 == 1);
            var resolved = names.of("es.example.com", System.nanoTime() + PATIENT.toNanos());
            assertThat(resolved.problem() != null).as("call %d has a problem", call).isEqualTo(dnsIsGone.get());
        }
    }

    @Test
    void aNameThatNeverResolvedHasNoAddress() {
        dnsIsGone.set(true);
        assertThatThrownBy(() -> names.of("es.example.com", System.nanoTime() + PATIENT.toNanos()))
                .isInstanceOf(UnknownHostException.class);
    }

    @Test
    @Tag("slow")
    void aTimeoutOfOneAddressIsNotHiddenByTheErrorOfTheNext() throws Exception {
        var twoAddresses = new HostResolver(
                _ -> new InetAddress[]{InetAddress.getLoopbackAddress(), InetAddress.ofLiteral("127.0.0.2")});
        try (var silent = new FullBacklog(); var http = new ProbeHttp(Credentials.NONE, 0, twoAddresses)) {
            var url = URI.create(silent.url().replace("127.0.0.1", "es.example.com"));
            assertThat(http.get(url, Duration.ofSeconds(2))).isInstanceOfSatisfying(ProbeResponse.Failed.class,
                    failed -> assertThat(failed.reason()).isEqualTo(FailureReason.CONNECT_TIMEOUT));
        }
    }

    @Test
    void aDnsServerThatHangsBlocksOneThreadForEachName() {
        var lookups = new Semaphore(0);
        var answer = new CompletableFuture<InetAddress[]>();
        var hanging = new HostResolver(_ -> {
            lookups.release();
            return answer.join();
        });
        for (int probe = 0; probe < 5; probe++) {
            assertThatThrownBy(() -> hanging.of("es.example.com", System.nanoTime() + Duration.ofMillis(40).toNanos()))
                    .isInstanceOf(UnknownHostException.class)
                    .hasMessageContaining("in time");
        }
        lookups.acquireUninterruptibly();
        assertThat(lookups.availablePermits()).as("more lookups").isZero();
        answer.complete(new InetAddress[0]);
    }
}
