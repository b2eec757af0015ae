package io.evenkeel.probe.http;

import static io.evenkeel.probe.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.probe.testing.RawServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.reactor.IOSession;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class IdleConnectionsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final RawServer server = RawServer.answering(200, "{}");
    private final AtomicInteger drops = new AtomicInteger();

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    @Test
    void theConnectionThatWasUsedLastIsUsedNext() throws Exception {
        var connections = keeping(2);
        var first = open();
        var second = open();
        connections.keep("a", first);
        connections.keep("a", second);

        assertThat(connections.take("b")).isEmpty();
        assertThat(connections.take("a")).containsSame(second);
        assertThat(connections.take("a")).containsSame(first);
        assertThat(connections.take("a")).isEmpty();
    }

    @Test
    void connectionsBeyondTheLimitAreClosed() throws Exception {
        var connections = keeping(1);
        var second = open();
        connections.keep("a", open());
        connections.keep("a", second);

        assertThat(connections.size()).isEqualTo(1);
        assertThat(second.isOpen()).isFalse();
    }

    @Test
    void noConnectionIsKeptWhenFilesAreShort() throws Exception {
        var connections = new IdleConnections(1, () -> false);
        connections.keep("a", open());
        assertThat(connections.size()).isZero();
    }

    @Test
    void afterClosingThereAreNoConnections() throws Exception {
        var connections = keeping(1);
        var inUse = open();
        connections.close();
        connections.keep("a", inUse);

        assertThat(inUse.isOpen()).isFalse();
        assertThatThrownBy(() -> connections.take("a")).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aDroppedIdleConnectionIsReportedOnce() throws Exception {
        var connections = keeping(1);
        connections.watch("a", drops::incrementAndGet);
        connections.keep("a", open());
        connections.keep("b", open());

        server.die();

        await().untilAsserted(() -> assertThat(connections.size()).isZero());
        await().untilAsserted(() -> assertThat(drops).hasValue(1));
    }

    @Test
    void aConnectionThatWasDroppedBeforeItIsKeptIsReported() throws Exception {
        var connections = keeping(1);
        connections.watch("a", drops::incrementAndGet);
        var dropped = open();
        server.die();
        await().until(() -> !dropped.isOpen());

        connections.keep("a", dropped);

        assertThat(drops).hasValue(1);
        assertThat(connections.size()).isZero();
    }

    @Test
    void aDroppedConnectionInUseIsNotReported() throws Exception {
        var connections = keeping(1);
        connections.watch("a", drops::incrementAndGet);
        connections.keep("a", open());
        var inUse = connections.take("a").orElseThrow();
        var reported = new AtomicInteger();
        // Reports come from one thread, in the order of the drops.
        var last = open();

        server.die();

        await().until(() -> !inUse.isOpen());
        Connector.whenClosed(last, reported::incrementAndGet);
        await().untilAsserted(() -> assertThat(reported).hasValue(1));
        assertThat(drops).hasValue(0);
    }

    @Test
    void removingTheListenerClosesIdleConnections() throws Exception {
        var connections = keeping(1);
        Runnable first = drops::incrementAndGet;
        Runnable second = drops::incrementAndGet;
        connections.watch("a", first);
        connections.watch("a", second);
        connections.keep("a", open());

        connections.unwatch("a", first);
        assertThat(connections.size()).isEqualTo(1);
        connections.unwatch("a", second);

        assertThat(connections.size()).isZero();
        assertThat(drops).hasValue(0);
    }

    private static IdleConnections keeping(int perTarget) {
        return new IdleConnections(perTarget, () -> true);
    }

    private IOSession open() throws IOException, HttpException, InterruptedException {
        return Connector.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()), false,
                System.nanoTime() + TIMEOUT.toNanos());
    }

    @Test
    @Tag("slow")
    void theTimeToReadAPasswordDoesNotCountAgainstTheServer() throws Exception {
        var timeout = Duration.ofSeconds(2);
        RequestCredentials slow =
                (_, _, _) -> new CompletableFuture<Map<String, String>>()
                        .completeOnTimeout(Map.of(RequestCredentials.AUTHORIZATION, "ApiKey k"), timeout.toMillis(),
                                TimeUnit.MILLISECONDS)
                        .join();
        try (var node = RawServer.answering(200, "hello");
                var client =
                        new ProbeHttp(new Credentials(slow, null).sentTo(List.of(node.url())), 0, new HostResolver())) {
            assertThat(client.get(node.url(), "/", timeout)).isEqualTo(new ProbeResponse.Response(200, "hello"));
        }
    }
}
