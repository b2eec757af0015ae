package io.evenkeel.client;

import static io.evenkeel.client.FailoverClient.sourceOf;
import static io.evenkeel.client.FakeService.LIMIT;
import static io.evenkeel.client.FakeService.search;
import static io.evenkeel.client.FakeService.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which cluster a call goes to, with which credentials, and what an error says about a write. */
@Tag("slow")
final class ClustersTest {
    private static final String WRITE = "PUT /products/_doc/1";

    @AutoClose
    private final FakeService service = new FakeService();

    @Test
    void credentialsOnTheCallWinOverTheClustersWhichWinOverTheSharedOnes() throws Exception {
        try (var client = service.client()
                .apiKey("shared")
                .clusters("shop", service.cluster("primary"), service.cluster("standby").apiKey("own"))
                .build()) {
            search(client);
            service.resolveTo(service.standby.address());
            assertThat(sourceOf(search(client))).isEqualTo(new Source(Optional.of("standby"), false, Optional.empty()));
            search(client.withTransportOptions(options -> options.setHeader("authorization", "ApiKey call")));

            assertThat(service.primary.requests.getFirst()).contains("Host: primary.test", "ApiKey shared");
            assertThat(service.standby.requests.getFirst()).contains("Host: standby.test", "ApiKey own");
            assertThat(service.standby.requests.getLast()).contains("ApiKey call").doesNotContain("ApiKey own");
            assertThat(service.standby.checks).isNotEmpty().allMatch(check -> check.contains("ApiKey own"));
        }
    }

    @Test
    void saysWhyNoClusterIsKnownToBeActive() throws Exception {
        service.addresses = Set.of(InetAddress.getLoopbackAddress());
        try (var client = service.clusters().build()) {
            assertThatThrownBy(() -> search(client)).isInstanceOf(NotSentException.class)
                    .hasMessageContaining("search.test has the addresses of neither of [primary.test, standby.test]");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStaleAnswerDoesNotHoldTheClientOnADeadCluster(boolean knowsClusters) throws Exception {
        service.primary.close();
        service.addresses = Set.of(service.standby.address());
        try (var client = (knowsClusters ? service.clusters() : service.client()).build()) {
            service.resolveTo(service.primary.address());
            service.resolveTo(service.standby.address());

            assertThat(search(client).took()).isEqualTo(FakeService.STANDBY);
            assertThat(service.count("switches")).isEqualTo(2);
        }
    }

    @Test
    void aProcessThatWasFrozenWaitsForDnsBeforeItWrites() throws Exception {
        var now = new AtomicReference<>(Instant.now());
        var lookups = new AtomicReference<>(CompletableFuture.completedFuture(true));
        var builder = service.clusters().resolver(host -> {
            lookups.get().join();
            return service.resolve(host);
        });
        try (var transport = builder.buildTransport(now::get)) {
            send(transport, "GET /").join();
            lookups.set(new CompletableFuture<>());
            service.addresses = Set.of(service.standby.address());
            now.set(now.get().plusSeconds(4));

            var write = send(transport, WRITE);
            lookups.get().complete(true);

            assertThat(write).succeedsWithin(LIMIT);
            assertThat(service.standby.requests).hasSize(1);
            assertThat(service.primary.requests).hasSize(1);
        }
    }

    @Test
    void aPinnedClientSendsNothingAfterASwitchEvenIfTrafficReturns() throws Exception {
        try (var client = service.clusters().staleDnsWindow(Duration.ZERO).build()) {
            var job = FailoverClient.pinned(client).withTransportOptions(options -> options.setHeader("X-Job", "1"));
            search(job);
            job.close();

            for (var next : List.of(service.standby, service.primary)) {
                service.resolveTo(next.address());
                assertThatThrownBy(() -> job.indices().create(create -> create.index("next")))
                        .isInstanceOf(ClusterSwitchedException.class);
            }

            assertThat(service.standby.requests).isEmpty();
            assertThat(service.primary.requests).hasSize(1);
            assertThat(search(FailoverClient.pinned(client)).took()).isEqualTo(FakeService.PRIMARY);
        }
    }

    @Test
    void slowSearchesThatTimeOutDoNotStopAWriteOrMoveAnything() throws Exception {
        service.standby.alias = "200";
        service.primary.play("hang");
        try (var transport = service.clusters().deadline(Duration.ofSeconds(2)).buildTransport()) {
            var slow = Stream.generate(() -> send(transport, "POST /products/_search")).limit(12).toList();
            assertThat(slow).allSatisfy(call -> assertThat(call).failsWithin(LIMIT)
                    .withThrowableThat()
                    .withCauseInstanceOf(SocketTimeoutException.class));
            service.primary.play("200");

            assertThat(send(transport, WRITE)).succeedsWithin(LIMIT);
            assertThat(service.standby.requests).isEmpty();
        }
    }

    @Test
    void aWriteDoesNotUseAConnectionThatWasDroppedWhileIdle() throws Exception {
        try (var transport = service.client().maxConnections(1).buildTransport()) {
            send(transport, "GET /").join();
            service.primary.dropConnections();

            await().pollDelay(Duration.ofMillis(1500)).until(() -> true);

            assertThat(send(transport, WRITE)).succeedsWithin(LIMIT);
            assertThat(service.count("retries")).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"reset", "500", "503"})
    void aWriteThatWasSentSaysThatItMayHaveBeenApplied(String fault) throws Exception {
        service.primary.play(fault);
        try (var client = service.client().build()) {
            assertThatThrownBy(() -> client.index(index -> index.index("products").document(Map.of())))
                    .isInstanceOf(MaybeAppliedException.class)
                    .hasMessageContaining("may have been applied");
        }
    }

    @Test
    void aWriteThatStillWaitsForItsConnectionSaysThatItWasNotSent() throws Exception {
        service.primary.play("hang");
        var transport = service.client().maxConnections(5).buildTransport();
        var sent = Stream.generate(() -> send(transport, WRITE)).limit(5).toList();
        await().atMost(LIMIT).until(() -> service.primary.requests.size() == 5);
        var waiting = Stream.generate(() -> send(transport, WRITE)).limit(100).toList();
        // This callback delays close() after it has freed a connection, so that a waiting write has time to use it.
        for (var write : sent) {
            var _ = write.whenComplete((_, _) -> LockSupport.parkNanos(Duration.ofMillis(50).toNanos()));
        }

        transport.close();

        assertThat(sent).extracting(Future::exceptionNow).hasOnlyElementsOfType(MaybeAppliedException.class);
        assertThat(waiting).allSatisfy(write -> assertThat(write).failsWithin(LIMIT)
                .withThrowableThat()
                .withCauseInstanceOf(NotSentException.class));
        assertThat(service.primary.requests).hasSize(5);
    }
}
