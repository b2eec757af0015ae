package io.evenkeel.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import co.elastic.clients.transport.TransportException;
import co.elastic.clients.transport.http.TransportHttpClient.Response;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

@Tag("slow")
final class FaultsTest {
    @AutoClose
    private final FakeService service = new FakeService();

    @ParameterizedTest(name = "{0}: {1}")
    @CsvFileSource(resources = "/faults.csv")
    void followsTheTable(String fault, String request, int received, int retries, String result) throws Exception {
        var builder = service.client();
        if (result.equals("timeout")) {
            warmUp();
            builder.deadline(Duration.ofSeconds(2));
        }
        if (fault.equals("dead")) {
            service.addresses = Set.of(InetAddress.getByAddress(new byte[]{127, 0, 55, 3}));
        }
        service.primary.play(fault);
        try (var transport = builder.buildTransport()) {
            var call = FakeService.send(transport, request).handle((response, error) -> describe(response, error));

            assertThat(call).succeedsWithin(FakeService.LIMIT).isEqualTo(result);
            await().pollDelay(Duration.ZERO)
                    .untilAsserted(() -> assertThat(service.primary.requests).hasSize(received));
            assertThat(Set.copyOf(service.primary.requests)).as("a retry is the same request").hasSizeLessThan(2);
            assertThat(service.count("retries")).isEqualTo(retries);
            if (result.equals("timeout")) {
                await().atMost(FakeService.LIMIT).until(service.primary.connections::isEmpty);
            }
        }
    }

    @ParameterizedTest(name = "{0}, {1}, {2}: {3}")
    @CsvFileSource(resources = "/fallback.csv")
    void fallsBackAsTheTableSays(String active, String other, String alias, String request, int moved, String result)
            throws Exception {
        var builder = service.clusters();
        if (result.equals("timeout")) {
            warmUp();
            builder.deadline(Duration.ofSeconds(2));
        }
        switch (active) {
            case "dead" -> service.primary.close();
            case "frozen" -> service.primary.fail(active);
            default -> service.primary.play(active);
        }
        service.standby.play(other);
        service.standby.alias = alias;
        try (var transport = builder.buildTransport()) {
            var call = FakeService.send(transport, request).handle((response, error) -> describe(response, error));

            assertThat(call).succeedsWithin(FakeService.LIMIT).isEqualTo(result);
            assertThat(service.standby.requests).hasSize(moved);
        }
    }

    /** Loading classes must not use up a short deadline. */
    private void warmUp() throws IOException {
        try (var client = service.client().build()) {
            FakeService.search(client);
        }
    }

    private static String describe(Response response, Throwable error) {
        return switch (error) {
            case null -> ((BufferedResponse) response).source().isFallback()
                    ? "fallback"
                    : String.valueOf(response.statusCode());
            case NotSentException _ -> "not-sent";
            case WriteBlockedException blocked -> blocked.partialResults().isEmpty() ? "blocked" : "partly-blocked";
            case MaybeAppliedException write -> describe(response, write.getCause());
            case TransportException refused -> String.valueOf(refused.statusCode());
            case InterruptedIOException _ -> "timeout";
            default -> error instanceof IOException ? "no-answer" : error.toString();
        };
    }

    @RepeatedTest(value = 5, failureThreshold = 1)
    void cancellingACallFreesItsPooledConnection() throws Exception {
        service.primary.play("200 hang 200");
        try (var transport = service.client().maxConnections(1).buildTransport()) {
            FakeService.send(transport, "GET /").join();
            var call = FakeService.send(transport, "GET /");
            await().atMost(FakeService.LIMIT).until(() -> service.primary.requests.size() == 2);

            call.cancel(true);

            assertThat(FakeService.send(transport, "GET /")).succeedsWithin(FakeService.LIMIT);
        }
    }

    /** With strict FIFO, an overloaded client sends each call just before its deadline, and all calls time out. */
    @Test
    void aCallThatHasWaitedForHalfOfItsTimeLetsNewerOnesPass() throws Exception {
        var deadline = Duration.ofSeconds(6);
        service.primary.play("held");
        try (var transport = service.client().maxConnections(1).deadline(deadline).buildTransport()) {
            var _ = FakeService.send(transport, "GET /first");
            await().atMost(FakeService.LIMIT).until(() -> service.primary.requests.size() == 1);
            var _ = FakeService.send(transport, "GET /late");
            Thread.sleep(deadline.dividedBy(2).plusMillis(100));
            var second = FakeService.send(transport, "GET /second");
            var third = FakeService.send(transport, "GET /third");

            service.primary.release.countDown();

            CompletableFuture.allOf(second, third).join();
            assertThat(service.primary.requests).map(line -> line.split(" ")[1])
                    .startsWith("/first", "/second", "/third");
        }
    }

    @Test
    void closingEndsCallsInFlightAndRefusesNewOnes() throws Exception {
        service.primary.play("hang");
        var transport = service.client().buildTransport();
        var call = FakeService.send(transport, "GET /");
        await().atMost(FakeService.LIMIT).until(() -> service.primary.requests.size() == 1);

        transport.close();

        assertThat(call).failsWithin(FakeService.LIMIT).withThrowableThat().withMessageContaining("closed");
        assertThat(FakeService.send(transport, "GET /")).isCompletedExceptionally();
    }

    @Test
    void refusesAUrlWithAPasswordWithoutRepeatingIt() {
        assertThatThrownBy(() -> FailoverClient.builder("https://app:secret@search.test"))
                .hasMessageContaining("basicAuth")
                .hasMessageNotContaining("secret");
    }
}
