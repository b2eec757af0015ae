package io.evenkeel.server.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.testkit.elasticsearch.ElasticsearchDistribution;
import io.evenkeel.testkit.elasticsearch.ElasticsearchHealth;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNodeSpec;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.process.FreePorts;
import io.evenkeel.testkit.process.LabProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@Tag("replication")
final class ReplicationChecksFaultIT {

    private static LabProcesses processes;
    private static List<ElasticsearchNode> nodes;

    @TempDir
    private Path directory;

    @BeforeAll
    static void startClusters() throws IOException {
        processes = LabProcesses.over(Files.createTempDirectory("evenkeel-doctor"));
        var distribution = ElasticsearchDistribution.unpack(processes.directory());
        nodes = Stream.of("primary", "standby")
                .map(name -> ElasticsearchNodeSpec.alone(name, name, "127.0.0.1", FreePorts.find(), FreePorts.find(),
                        "a"))
                .map(spec -> new ElasticsearchNode(spec, distribution, processes))
                .toList();
        nodes.forEach(ElasticsearchNode::start);
        nodes.forEach(node -> ElasticsearchHealth.awaitGreen(List.of(node), Duration.ofMinutes(5), _ -> {}));
        Indices.call(nodes.getFirst().url(), "PUT", "/doctor-plain", "");
        Indices.call(nodes.getFirst().url(), "PUT", "/doctor-columns",
                "{\"settings\": {\"index.mode\": \"columnar\"}}");
    }

    @AfterAll
    static void stopClusters() {
        processes.close();
    }

    private List<Finding> check(Path password) throws IOException {
        var file = Files.writeString(directory.resolve("evenkeel.yaml"), """
                kafka: {bootstrapServers: '127.0.0.1:1'}
                schemaRegistry: {url: 'http://127.0.0.1:1'}
                vantages: [{name: a, zone: a}]
                clusters: [{id: primary, seeds: ['%s']}, {id: standby, seeds: ['%s']}]
                services: [{name: shop, primary: primary, standby: standby,
                  dns: {strategy: health-check, healthCheckId: none, checkRecords: false},
                  indices: [{name: 'doctor-*', syncedBy: replication}]}]
                writer: {clusters: {primary: {manage: {%3$s}}, standby: {manage: {%3$s}}}}
                """.formatted(nodes.getFirst().url(), nodes.getLast().url(),
                "user: manage, password: {file: " + password + "}"));
        return new ReplicationChecks(ConfigFile.read(file)).refusals();
    }

    @Test
    void doctorNamesARefusedIndexBeforeAnythingRuns() throws IOException {
        assertThat(check(Files.writeString(directory.resolve("password"), "secret"))).singleElement()
                .extracting(Finding::text)
                .asString()
                .contains("doctor-columns", "columnar");
    }

    @Test
    void withoutTheManageCredentialsItSaysWhatItHasNotChecked() throws IOException {
        assertThat(check(directory.resolve("missing"))).extracting(Finding::level)
                .containsExactly(Finding.Level.WARNING, Finding.Level.SKIPPED);
    }
}
