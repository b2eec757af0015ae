package io.evenkeel.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import co.elastic.clients.elasticsearch._types.ElasticsearchException;
import co.elastic.clients.transport.TransportException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class StaleAnswersTest {
    /** The long Retry-After saves the time of retries. */
    private static final String DOWN = "503+600";

    @AutoClose
    private final FakeService service = new FakeService();
    private final StaleAnswers cache = new StaleAnswers(1 << 20, Duration.ofHours(1));
    @AutoClose
    private final ElasticsearchClient client = service.client().basicAuth("ann", "a").staleAnswers(cache).build();

    @ParameterizedTest
    @ValueSource(strings = {"reset", "429", "503"})
    @Tag("slow")
    void servesTheLastAnswerWithItsAgeOnlyWhileTheServiceIsDown(String fault) throws Exception {
        var before = FakeService.search(client);
        service.primary.play(fault);
        var during = FakeService.search(client.withTransportOptions(options -> options.setHeader("X-Opaque-Id", "2")));
        service.primary.play("200");

        assertThat(ageOf(before)).isEmpty();
        assertThat(ageOf(during).orElseThrow()).isPositive();
        assertThat(during).hasToString(before.toString());
        assertThat(ageOf(FakeService.search(client))).isEmpty();
        assertThat(service.meters.get("evenkeel.client.calls").tag("outcome", "stale").timer().count()).isOne();
    }

    @Test
    void otherCredentialsAndOtherQueriesDoNotShareAnEntry() throws Exception {
        service.primary.play("200 " + DOWN);
        FakeService.search(client);

        try (var bob = service.client().basicAuth("bob", "b").staleAnswers(cache).build()) {
            assertNoAnswer(bob);
        }
        assertNoAnswer(client.withTransportOptions(options -> options.setHeader("Authorization", "ApiKey bob")));
        assertNoAnswer(client.withTransportOptions(options -> options.setHeader("es-security-runas-user", "bob")));
        assertThatThrownBy(() -> client.search(search -> search.index("products").size(2), Object.class))
                .isInstanceOf(TransportException.class);
        assertThat(ageOf(FakeService.search(client))).isPresent();
    }

    @Test
    void rejectedCredentialsRemoveTheEntry() throws Exception {
        service.primary.play("200 403 " + DOWN);
        FakeService.search(client);

        assertThatThrownBy(() -> FakeService.search(client)).isInstanceOf(ElasticsearchException.class);

        assertNoAnswer(client);
    }

    @Test
    void aCompleteAnswerIsServedInsteadOfAPartialOne() throws Exception {
        service.primary.play("200 partial " + DOWN);
        FakeService.search(client);

        assertThat(List.of(FakeService.search(client), FakeService.search(client)))
                .allMatch(found -> found.shards().successful().intValue() == 2);
    }

    @ParameterizedTest
    @CsvSource({"100, PT1H", "100000, PT0.000001S"})
    void keepsNothingBeyondItsLimits(long maxBytes, Duration maxAge) throws Exception {
        service.primary.play("200 " + DOWN);
        try (var limited = service.client().staleAnswers(new StaleAnswers(maxBytes, maxAge)).build()) {
            FakeService.search(limited);
            assertNoAnswer(limited);
        }
    }

    private static Optional<Duration> ageOf(Object response) {
        return FailoverClient.sourceOf(response).age();
    }

    private static void assertNoAnswer(ElasticsearchClient caller) {
        assertThatThrownBy(() -> FakeService.search(caller)).isInstanceOf(TransportException.class);
    }
}
