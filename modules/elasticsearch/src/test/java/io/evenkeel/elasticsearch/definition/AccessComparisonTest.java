package io.evenkeel.elasticsearch.definition;

import static io.evenkeel.elasticsearch.security.SecuritySystem.ELASTICSEARCH;
import static io.evenkeel.elasticsearch.security.SecuritySystem.OPENSEARCH;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BinaryNode;
import io.evenkeel.core.facts.DefinitionDifference;
import io.evenkeel.elasticsearch.client.Sources;
import io.evenkeel.elasticsearch.security.Accounts;
import io.evenkeel.elasticsearch.security.Accounts.Kind;
import io.evenkeel.elasticsearch.security.SecuritySystem;
import java.util.EnumMap;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which users and roles count as different. {@code AccessFaultIT} reads them from real clusters. */
final class AccessComparisonTest {

    private static Accounts accounts(SecuritySystem system, String json) {
        var all = Sources.asTree(BinaryNode.valueOf(json.replace('\'', '"').getBytes(UTF_8)));
        assertThat(all.isObject()).as(json).isTrue();
        var listings = new EnumMap<Kind, JsonNode>(Kind.class);
        List.of(Kind.values()).forEach(kind -> listings.put(kind, all.path(kind.label())));
        return new Accounts(system, listings);
    }

    private static AccessComparison compare(Accounts primary, Accounts standby, String... ignored) {
        var own = new PerClusterSettings(List.of(), List.of(ignored));
        own.ignoredDefinitions().forEach(PerClusterSettings::checkIgnored);
        return AccessComparison.of(primary, standby, List.of(Kind.values()), own::ignoresAccess);
    }

    private static List<String> paths(SecuritySystem system, String primary, String standby, String... ignored) {
        return compare(accounts(system, primary), accounts(system, standby), ignored).differences()
                .stream()
                .map(DefinitionDifference::path)
                .toList();
    }

    @Test
    void orderGroupingDescriptionsAndDefaultsDoNotMatter() {
        assertThat(paths(ELASTICSEARCH, """
                {'roles': {'shop': {'description': 'old', 'cluster': ['a', 'b'], 'run_as': [], 'indices': [
                  {'names': ['x', 'y'], 'privileges': ['read', 'write'], 'allow_restricted_indices': false},
                  {'names': ['x'], 'privileges': ['read'], 'query': '{ \\'match_all\\': {} }'}]}}}""", """
                {'roles': {'shop': {'cluster': ['b', 'a'], 'metadata': {'version': 2}, 'indices': [
                  {'names': ['x'], 'privileges': ['read'], 'query': '{\\'match_all\\':{}}'},
                  {'names': ['y', 'x'], 'privileges': ['write']}, {'names': ['x', 'y'], 'privileges': ['read']}]}}}"""))
                .isEmpty();
    }

    @Test
    void aRoleThatGrantsNoFieldDiffersFromOneThatGrantsAll() {
        String role = "{'roles': {'shop': {'indices': [{'names': ['x'], 'privileges': ['read']%s}]}}}";

        assertThat(paths(ELASTICSEARCH, role.formatted(", 'field_security': {'grant': []}"), role.formatted("")))
                .containsExactly("roles.shop.indices.x.field_security");
    }

    @Test
    void noSecretOfAUserIsShown() {
        String user = "{'users': {'ann': {'hash': '%s', 'attributes': {'%<s': '%<s'}}, '%s': {'hash': '%1$s'}}}";

        var found = compare(accounts(OPENSEARCH, user.formatted("s3cret", "bob")),
                accounts(OPENSEARCH, user.formatted("s3cond", "eve"))).differences();

        assertThat(found).extracting(DefinitionDifference::path)
                .containsExactly("users.ann.attributes", "users.bob", "users.eve");
        assertThat(found.toString()).doesNotContain("s3c");
    }

    @Test
    void whatBelongsToTheEngineOrToEvenkeelIsLeftOut() {
        assertThat(paths(ELASTICSEARCH, """
                {'users': {'elastic': {'metadata': {'_reserved': true}}, 'watch': {'roles': ['evenkeel-agent']}},
                 'roles': {'evenkeel-agent': {}, 'evenkeel-application': {}},
                 'role_mappings': {'pki': {'roles': ['evenkeel-writer']}}}""", "{}")).isEmpty();
        assertThat(paths(OPENSEARCH, """
                {'users': {'admin': {'reserved': true}, 'watch': {}}, 'action_groups': {'read': {'static': true}},
                 'role_mappings': {'evenkeel-agent': {'users': ['watch']}}}""", "{}")).isEmpty();
    }

    @Test
    void aRoleOfEvenkeelHidesNoOtherAccess() {
        assertThat(paths(ELASTICSEARCH, "{'users': {'watch': {'roles': ['evenkeel-agent']}}}",
                """
                        {'users': {'watch': {'roles': ['evenkeel-agent', 'superuser']}, 'shop': {'roles': ['evenkeel-application']}},
                         'roles': {'evenkeel-more': {}}}"""))
                .containsExactly("users.shop", "users.watch.roles", "roles.evenkeel-more");
    }

    @Test
    void anEntryIgnoresAUserOrAPartOfItButABareStarDoesNot() {
        String users = "{'users': {'ann': {'enabled': %s, 'metadata': {'a': %<s}}, 'ann.lee': {'enabled': %<s}}}";
        String primary = users.formatted(true);
        String standby = users.formatted(false);

        assertThat(paths(ELASTICSEARCH, primary, standby, "users.ann")).containsExactly("users.ann.lee.enabled");
        assertThat(paths(ELASTICSEARCH, primary, standby, "users.*.metadata", "*")).containsExactly("users.ann.enabled",
                "users.ann.lee.enabled");
    }

    @Test
    void betweenTheEnginesOnlyTheNamesOfUsersAreComparedAndThatIsSaid() {
        var result = compare(accounts(ELASTICSEARCH, "{'users': {'ann': {'roles': ['a']}}, 'roles': {'a': {}}}"),
                accounts(OPENSEARCH, "{'users': {'ann': {}, 'bob': {}}}"));

        assertThat(result.differences()).extracting(DefinitionDifference::path).containsExactly("users.bob");
        assertThat(result.problem()).contains("only the names of users", "roles.*, role_mappings.*");
    }
}
