package io.evenkeel.topology;

import static io.evenkeel.topology.Samples.SOURCE;
import static io.evenkeel.topology.Samples.TOPICS;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.topology.alert.AlertTopology;
import io.evenkeel.topology.decision.DecisionTopology;
import io.evenkeel.topology.health.HealthTopology;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A store that is renamed loses its state. */
class TopologyNamesTest {

    @Test
    void theNamesOfStoresAndProcessorsStayTheSame() throws Exception {
        try (var serdes = new EventSerdes(Map.of("schema.registry.url", "http://127.0.0.1:1"))) {
            String described = new HealthTopology(TOPICS, serdes, SOURCE).get().describe() + "\n"
                    + new DecisionTopology(TOPICS, serdes, SOURCE).get().describe() + "\n"
                    + new AlertTopology(TOPICS, serdes).get().describe();
            Files.writeString(Path.of("target/topologies.txt"), described);
            assertThat(described.lines().map(String::stripTrailing))
                    .containsExactlyElementsOf(Files.readAllLines(Path.of("src/test/resources/topologies.txt")));
        }
    }
}
