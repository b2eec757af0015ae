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
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Without a broker. The tests with one are in the module lab. */
final class QueuedWritesTest {
    private final PrometheusMeterRegistry meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    @AutoClose
    private final QueuedWrites writes =
            new QueuedWrites(new KafkaService("search", Map.of("bootstrap.servers", "127.0.0.1:1")),
                    Duration.ofSeconds(1), new JacksonJsonpMapper(), meters);

    @Test
    void aWriteFailsAndIsCountedWhileKafkaIsDown() {
        assertThatThrownBy(() -> writes.delete("products", "1").join())
                .hasMessageContaining("evenkeel.writes.search.products");
        assertThat(meters.get("evenkeel.client.queued.writes").tag("outcome", "error").timer().count()).isOne();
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
        new ClientMeters(meters, "search.test").countRetry();
        String rules = Files.readString(Path.of("../../deploy/prometheus/evenkeel-client-alerts.yml"));

        assertThat(Pattern.compile("evenkeel_\\w+").matcher(rules).results()).isNotEmpty()
                .allSatisfy(name -> assertThat(meters.scrape()).contains(name.group() + "{"));
    }
}
