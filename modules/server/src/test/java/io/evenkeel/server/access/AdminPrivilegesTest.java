package io.evenkeel.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.server.config.ConfigFile;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** With the cluster privilege {@code manage}, a user can read any index by snapshot and restore. */
final class AdminPrivilegesTest {

    private static Privileges ofAdmin(String groups, String syncedBy) {
        var config = ConfigFile.parse("test.yaml", """
                kafka: {bootstrapServers: "kafka:9092"}
                schemaRegistry: {url: "http://registry:8081"}
                vantages: [{name: a, zone: a}]
                clusters:
                  - {id: primary, seeds: ["https://a:9200"], autoScalingGroups: [%s]}
                  - {id: standby, seeds: ["https://b:9200"], autoScalingGroups: [other]}
                services:
                  - {name: search, primary: primary, standby: standby, indices: [{name: shop, syncedBy: %s}],
                     dns: {strategy: health-check, healthCheckId: h, checkRecords: false}}
                """.formatted(groups, syncedBy), _ -> Optional.empty());
        return new ClusterNeeds(config, config.clusters().getFirst()).privileges(ClusterRole.ADMIN);
    }

    @Test
    void theFallbackAliasNeedsOnlyMonitorOnTheCluster() {
        var privileges = ofAdmin("", "queue");

        assertThat(privileges.onCluster()).containsExactly("monitor");
        assertThat(privileges.onIndices()).extracting(Map.Entry::getKey).doesNotContain("*");
        assertThat(privileges.onIndices()).contains(Map.entry("evenkeel-canary", "write"));
    }

    @Test
    void writeBlocksAreRecordedInAComponentTemplate() {
        var privileges = ofAdmin("", "replication");

        assertThat(privileges.onCluster()).containsExactlyInAnyOrder("monitor", "manage_index_templates");
        assertThat(OpenSearchActions.of(privileges).onCluster()).contains("cluster:admin/component_template/*")
                .noneMatch(action -> action.contains("snapshot"));
    }

    @Test
    void onlyAClusterWhoseNodesCanBeReplacedGrantsManage() {
        var privileges = ofAdmin("data", "queue");

        assertThat(privileges.onCluster()).contains("manage");
        assertThat(privileges.onIndices()).contains(Map.entry("*", "monitor"));
    }
}
