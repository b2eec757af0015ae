package io.evenkeel.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.server.config.ConfigException;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.server.config.EvenkeelConfig;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The privileges for snapshots reach every index, so only a cluster that needs them grants them. */
final class SeedPrivilegesTest {

    private static EvenkeelConfig parse(String ofPrimary) {
        return ConfigFile.parse("test.yaml", """
                kafka: {bootstrapServers: "kafka:9092"}
                schemaRegistry: {url: "http://registry:8081"}
                vantages: [{name: a, zone: a}]
                clusters:
                  - {id: primary, seeds: ["https://a:9200"]%s}
                  - {id: standby, seeds: ["https://b:9200"]}
                services:
                  - {name: search, primary: primary, standby: standby, indices: [{name: shop, syncedBy: replication}],
                     dns: {strategy: health-check, healthCheckId: h, checkRecords: false}}
                """.formatted(ofPrimary), _ -> Optional.empty());
    }

    private static List<String> forSnapshots(EvenkeelConfig config, int cluster) {
        return new ClusterNeeds(config, config.clusters().get(cluster)).privileges(ClusterRole.MANAGE)
                .onCluster()
                .stream()
                .filter(privilege -> privilege.contains("snapshot") || privilege.equals("manage"))
                .map(privilege -> privilege.replace("cluster:admin/snapshot/", ""))
                .toList();
    }

    @Test
    void withoutARepositoryNoClusterGrantsThem() {
        assertThat(forSnapshots(parse(""), 0)).isEmpty();
        assertThat(forSnapshots(parse(""), 1)).isEmpty();
    }

    @Test
    void theClusterThatWritesTakesSnapshotsAndTheOtherOneRestoresThem() {
        var config = parse(", snapshotRepository: seeds");

        assertThat(forSnapshots(config, 0)).containsExactlyInAnyOrder("get", "create", "status*", "delete");
        assertThat(forSnapshots(config, 1)).containsExactlyInAnyOrder("get", "restore");
    }

    @ParameterizedTest
    @ValueSource(strings = {"_all", "seeds-*", "a,b", "a/b", "my seeds", ".."})
    void aNameThatIsNotThatOfOneRepositoryIsRejected(String name) {
        assertThatThrownBy(() -> parse(", snapshotRepository: '" + name + "'")).isInstanceOf(ConfigException.class)
                .hasMessageContaining("snapshotRepository");
    }
}
