package io.evenkeel.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.elasticsearch.security.Accounts;
import io.evenkeel.events.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Terraform and the documentation have the roles of the code. {@code -Dgolden.write=true} updates Terraform's file. */
class ClusterRoleTest {

    private static final Path TERRAFORM = Path.of("../../deploy/terraform/modules/elasticsearch-nodes/roles.json");
    private static final Path PAGE = Path.of("../../docs/operate/clusters.md");

    @Test
    void terraformHasTheGrantsOfEachRole() throws IOException {
        var roles = new TreeMap<String, Object>();
        for (var role : ClusterRole.values()) {
            roles.put(role.roleName(),
                    role.grants()
                            .stream()
                            .map(grant -> new TreeMap<>(Map.of("scope", name(grant.scope()), "privileges",
                                    grant.onIndices(), "cluster", grant.onCluster())))
                            .toList());
        }
        String text = Json.pretty(roles) + "\n";
        if (Boolean.getBoolean("golden.write")) {
            Files.writeString(TERRAFORM, text);
        }

        assertThat(TERRAFORM).hasContent(text);
    }

    @Test
    void thePageHasOneRowForEachGrant() throws IOException {
        var rows = Stream.of(ClusterRole.values())
                .flatMap(role -> role.grants()
                        .stream()
                        .map(grant -> "| `%s` | %s | %s | %s |"
                                .formatted(role.roleName(), name(grant.scope()), quoted(grant.onIndices()),
                                        quoted(grant.onCluster()))
                                .replace("|  |", "| |")));

        assertThat(Files.readAllLines(PAGE).stream().filter(line -> line.startsWith("| `evenkeel-")))
                .containsExactlyElementsOf(rows.toList());
    }

    @ParameterizedTest
    @EnumSource
    void openSearchHasActionsForEachPrivilege(ClusterRole role) {
        assertThat(role.grants()).allSatisfy(grant -> assertThat(
                OpenSearchActions.of(Privileges.of(grant.onCluster(), List.of("a"), grant.onIndices())).onIndices())
                .isNotEmpty());
    }

    @Test
    void theComparisonOfRolesLeavesOutExactlyTheseRoles() {
        assertThat(ClusterRole.APPLICATION.roleName()).isEqualTo(Accounts.APPLICATION_ROLE);
        assertThat(Stream.of(ClusterRole.values()).filter(role -> role != ClusterRole.APPLICATION))
                .map(ClusterRole::roleName)
                .containsExactlyInAnyOrderElementsOf(Accounts.PROCESS_ROLES);
    }

    private static String name(ClusterRole.Scope scope) {
        return scope.name().toLowerCase(Locale.ROOT);
    }

    private static String quoted(List<String> privileges) {
        return privileges.stream().map(each -> "`" + each + "`").collect(Collectors.joining(", "));
    }
}
