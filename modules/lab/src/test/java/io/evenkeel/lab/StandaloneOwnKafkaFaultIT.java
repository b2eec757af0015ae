package io.evenkeel.lab;

import static io.evenkeel.lab.StandaloneSite.ids;
import static io.evenkeel.lab.StandaloneSite.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.client.KafkaService;
import io.evenkeel.client.QueuedWrites;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.kafka.KafkaBroker;
import io.evenkeel.testkit.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An installation moves from the embedded broker to the team's own Kafka, fails over there, and returns. */
@Tag("long")
@Tag("standalone")
final class StandaloneOwnKafkaFaultIT {

    @AutoClose
    private StandaloneSite site;

    @Test
    void subscribersOutsideAgentsAndQueuedWritesWorkAndTheOldStateCannotAct() throws IOException {
        site = new StandaloneSite();
        String embedded = Files.readString(site.file());
        site.start();
        site.succeed("arm shop failover --reason embedded");
        site.awaitProtected("primary");
        site.process().stop(Duration.ofSeconds(45));
        long copied = StandaloneSite.countWrites(site.standby);

        var broker = site.addOwnKafka();
        site.addOutsideVantage();
        site.addQueuedProducts();
        site.start();
        var agent = site.launch("office", "agent", "--vantage", "office");
        site.awaitAlert(AlertName.RECORDS_LOST, alert -> alert.title().contains("Kafka topics"));
        assertThat(site.status().overrides()).noneMatch(row -> row.kind() == OperatorOverride.Kind.ARM);
        assertThat(site.directory.resolve("access.properties")).as("no broker was started").doesNotExist();
        site.awaitStatus(status -> status.overrides().stream().anyMatch(row -> "overrides-lost".equals(row.id())));
        site.succeed("arm * --id overrides-lost --reason checked");
        site.succeed("arm shop failover --reason moved");
        site.awaitProtected("primary");
        patiently().until(() -> site.run("why primary").output().matches("(?s).*office +\\S+ +UP.*"));
        Indices.call(site.primary.url(), "PUT", "/shop/_doc/moved", "{}");
        patiently().until(() -> ids(site.standby).contains("moved"));
        assertThat(StandaloneSite.countWrites(site.standby)).as("nothing was copied again").isEqualTo(copied + 1);

        failOverWithASilentAgent(broker, agent);

        site.kill();
        Files.writeString(site.file(), embedded);
        site.start();
        site.awaitPage("has seen a newer data directory");
        assertThat(site.aws.journal().calls("UpdateHealthCheck")).hasSize(1);
    }

    private void failOverWithASilentAgent(KafkaBroker broker, ChildProcess agent) {
        var kafka = new KafkaService("shop", Map.of("bootstrap.servers", broker.bootstrapServers()));
        var seen = new CopyOnWriteArrayList<Object>();
        try (var serdes = new EventSerdes(ConfigFile.read(site.file()).registry().settings());
                var _ = new LabEvents(broker.bootstrapServers(), serdes, each -> seen.add(each.event()));
                var writes = new QueuedWrites(kafka)) {
            agent.kill9();
            site.primary.kill9();
            writes.index("products", "during", Map.of("name", "anchor")).join();
            site.approveFailover();

            patiently().until(
                    () -> Indices.call(site.standby.url(), "GET", "/products/_source/during", "").contains("anchor"));
            patiently().untilAsserted(() -> assertThat(seen).anyMatch(event -> event instanceof ClusterTransition moved
                    && moved.cluster().value().equals("primary") && moved.to() == ClusterState.FAILED));
        }
    }
}
