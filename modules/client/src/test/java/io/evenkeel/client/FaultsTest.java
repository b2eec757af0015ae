package io.evenkeel.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

@Tag("real-time")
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
            var call = FakeService.send(transport, request)
                    .handle((response, error) -> describe(new Attempt(response, error)));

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

    /** Loading classes must not use up a short deadline. */
    private void warmUp() throws IOException {
        try (var client = service.client().build()) {
            FakeService.search(client);
        }
    }

    private static String describe(Attempt end) {
        if (end.error() instanceof NotSentException) {
            return "not-sent";
        }
        if (end.error() instanceof InterruptedIOException) {
            return "timeout";
        }
        return end.isUnanswered() ? "no-answer" : String.valueOf(end.status());
    }

    @Test
    void stopsSendingToASilentClusterUntilItAnswersAgain() throws Exception {
        try (var transport = service.client().buildTransport()) {
            service.primary.play("reset");
            await().atMost(FakeService.LIMIT)
                    .pollInterval(Duration.ofMillis(1))
                    .untilAsserted(() -> assertThatThrownBy(() -> FakeService.send(transport, "POST /_bulk").join())
                            .hasMessageContaining("the last 10 requests"));

            service.primary.play("200");
            await().atMost(FakeService.LIMIT)
                    .untilAsserted(() -> assertThat(FakeService.send(transport, "POST /_bulk"))
                            .succeedsWithin(FakeService.LIMIT));
        }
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
