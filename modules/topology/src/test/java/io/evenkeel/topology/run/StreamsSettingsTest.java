package io.evenkeel.topology.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.events.Topics;
import io.evenkeel.topology.metrics.TopologyMeters;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StreamsSettingsTest {

    @Test
    void anOperatorCanOverrideTheTimeouts() {
        assertThat(settings(Map.of()).properties()).containsEntry("consumer.session.timeout.ms", "6000")
                .containsEntry("producer.transaction.timeout.ms", "10000");
        assertThat(settings(Map.of("consumer.session.timeout.ms", "45000")).properties())
                .containsEntry("consumer.session.timeout.ms", "45000")
                .containsEntry("producer.transaction.timeout.ms", "10000");
    }

    /** OtherTeamsClientIT reads the topics with the clients themselves. */
    @Test
    void theProducerUsesTheCodecThatAllClientsInclude() {
        assertThat(settings(Map.of()).properties()).containsEntry("producer.compression.type", "gzip");
    }

    /** SlowBrokerFaultIT in the module events shows what happens otherwise. */
    @Test
    void theProducerHasOneRequestInFlight() {
        assertThat(settings(Map.of()).properties()).containsEntry("producer.max.in.flight.requests.per.connection",
                "1");
    }

    @Test
    void settingsThatCorrectnessDependsOnCanNotBeOverridden() {
        assertThat(settings(Map.of("processing.guarantee", "at_least_once", "application.id", "other")).properties())
                .containsEntry("processing.guarantee", "exactly_once_v2")
                .containsEntry("application.id", "test");
    }

    private static StreamsSettings settings(Map<String, String> common) {
        return new StreamsSettings("test", "state", 1, common, new Topics().deadLetters(), TopologyMeters.unread());
    }
}
