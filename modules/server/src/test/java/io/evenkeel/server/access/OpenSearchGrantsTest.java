package io.evenkeel.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code doctor} names whatever a later version adds to a role, also on OpenSearch. */
final class OpenSearchGrantsTest {

    @ParameterizedTest
    @EnumSource
    void eachPrivilegeIsMissingUntilItIsPrepared(ClusterRole role) {
        for (var grant : role.grants()) {
            var needed = Privileges.of(grant.onCluster(), List.of("shop-*"), grant.onIndices());
            var roles = JsonNodeFactory.instance.objectNode();
            var grants = new OpenSearchGrants(roles, JsonNodeFactory.instance.objectNode());
            assertThat(grants.findMissing(List.of("own"), needed).onIndices()).isEqualTo(needed.onIndices());

            RoleFormat.OPENSEARCH.extend(roles.putObject("own"), OpenSearchActions.of(needed));

            assertThat(grants.findMissing(List.of("own"), needed).lines()).isEmpty();
        }
    }

    @Test
    void patternsAndNestedActionGroupsCount() {
        var roles = JsonNodeFactory.instance.objectNode();
        RoleFormat.OPENSEARCH.extend(roles.putObject("own"),
                Privileges.of(List.of("cluster:admin/ingest/*"), List.of("sh*"), List.of("outer")));
        var groups = JsonNodeFactory.instance.objectNode();
        groups.putObject("outer").putArray("allowed_actions").add("inner");
        groups.putObject("inner").putArray("allowed_actions").add("outer").add("indices:monitor*");

        var missing = new OpenSearchGrants(roles, groups).findMissing(List.of("own"),
                Privileges.of(List.of("manage_pipeline"), List.of("shop-*", "blog"), List.of("monitor")));

        assertThat(missing.lines()).containsExactly("manage_pipeline on the cluster", "monitor on blog");
    }
}
