package io.evenkeel.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import co.elastic.clients.json.jackson.JacksonJsonpMapper;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Without a broker. The tests with one are in the module lab. */
final class QueuedWritesTest {
    private final PrometheusMeterRegistry meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    @AutoClose
    private final QueuedWrites writes =
            new QueuedWrites(new KafkaService("shop", Map.of("bootstrap.servers", "127.0.0.1:1")),
                    Duration.ofSeconds(1), new JacksonJsonpMapper(), meters);

    @Test
    @Tag("slow")
    void aWriteFailsAndIsCountedWhileKafkaIsDown() {
        assertThatThrownBy(() -> writes.delete("products", "1").join())
                .hasMessageContaining("evenkeel.writes.shop.products")
                .hasMessageContaining("after 1000 ms");
        assertThat(meters.get("evenkeel.client.queued.writes").tag("outcome", "error").timer().count()).isOne();
    }

    @Test
    @Tag("slow")
    void flushAndCloseEachReportAnIgnoredFailureOnce() {
        for (Runnable report : List.<Runnable>of(writes::flush, writes::close)) {
            var _ = writes.delete("products", "1");

            assertThatThrownBy(report::run).isInstanceOf(LostWritesException.class).hasMessageContaining("1 in total");
            report.run();
        }
    }

    @Test
    void aFailureIsIgnoredOnlyIfItsFutureIsNotUsed() {
        var ignored = new IgnoredFailures();
        var error = new IOException("no broker");
        var futures = Stream.generate(() -> ignored.new Write()).limit(7).toList();
        var _ = futures.get(0).exceptionally(_ -> null);
        var _ = CompletableFuture.allOf(futures.get(1));

        futures.forEach(write -> write.fail(error));

        var _ = futures.get(2).whenComplete((_, _) -> {});
        assertThatThrownBy(futures.get(3)::get).hasCause(error);
        assertThatThrownBy(futures.get(3)::join).hasCause(error);
        assertThatThrownBy(() -> futures.get(4).get(1, TimeUnit.SECONDS)).hasCause(error);
        assertThatThrownBy(ignored::report).hasMessageContaining("2 in total").hasCause(error);
    }

    @Test
    void refusesWhatTheWriterCouldNotApply() {
        assertThatThrownBy(() -> writes.delete("products", "").join()).hasMessageContaining("had 0");
        assertThatThrownBy(() -> writes.delete("products", "ü".repeat(257)).join()).hasMessageContaining("had 514");
        assertThatThrownBy(() -> writes.delete("logs-*", "1").join()).hasMessageContaining("index must");
        assertThatThrownBy(() -> writes.index("products", "1", "{}").join()).hasMessageContaining("JSON object");
    }

    @Test
    void theAlertRulesUseMetricsThatExist() throws IOException {
        new ClientMeters(meters, "search.test").watchFallback(() -> true);
        String rules = Files.readString(Path.of("../../deploy/prometheus/evenkeel-client-alerts.yml"));

        assertThat(Pattern.compile("evenkeel_\\w+").matcher(rules).results()).isNotEmpty()
                .allSatisfy(name -> assertThat(meters.scrape()).contains(name.group() + "{"));
    }
}
