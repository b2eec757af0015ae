package io.evenkeel.elasticsearch.security;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.UnreadableResponseException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The users, roles, role mappings and action groups of a cluster, as its security API lists them. That API omits what
 * is defined in the files of a node or in an identity provider.
 *
 * @param system Elasticsearch or OpenSearch
 * @param listings the responses, each an object with the definitions by name
 */
public record Accounts(SecuritySystem system, Map<Kind, JsonNode> listings) {

    /** The roles of Evenkeel's processes. Each cluster gets its own from {@code evenkeel prepare}. */
    public static final Set<String> PROCESS_ROLES =
            Set.of("evenkeel-agent", "evenkeel-admin", "evenkeel-writer", "evenkeel-manage", "evenkeel-drill");
    /** Evenkeel defines this role too, but its holders are applications. */
    public static final String APPLICATION_ROLE = "evenkeel-application";

    private static final Map<Kind, String> OF_ELASTICSEARCH = Map.of(Kind.USERS, "/_security/user", Kind.ROLES,
            "/_security/role", Kind.ROLE_MAPPINGS, "/_security/role_mapping");
    private static final Map<Kind, String> OF_OPENSEARCH = Map.of(Kind.USERS, "internalusers", Kind.ROLES, "roles",
            Kind.ROLE_MAPPINGS, "rolesmapping", Kind.ACTION_GROUPS, "actiongroups");

    /** A kind of definition. Only OpenSearch has action groups, which are named sets of privileges. */
    public enum Kind {
        USERS, ROLES, ROLE_MAPPINGS, ACTION_GROUPS;

        /** Returns the name in {@code ignoreDefinitions} and in the path of a difference. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Reads the definitions of these kinds.
     *
     * @throws ClusterException of the kind REFUSED, with the remedy, if a later attempt would fail too
     */
    public static Accounts read(ClusterClient cluster, SecuritySystem system, List<Kind> kinds)
            throws ClusterException {
        var listings = new EnumMap<Kind, JsonNode>(Kind.class);
        for (var kind : kinds) {
            if (system == SecuritySystem.OPENSEARCH) {
                listings.put(kind,
                        list(cluster, SecuritySystem.OPENSEARCH_API + OF_OPENSEARCH.get(kind),
                                "Its nodes must give a role of the user read access to the security REST API,"
                                        + " with plugins.security.restapi.roles_enabled and endpoints_disabled"));
            } else if (OF_ELASTICSEARCH.containsKey(kind)) {
                listings.put(kind, list(cluster, OF_ELASTICSEARCH.get(kind), "Run 'evenkeel prepare --yes'"
                        + " for Evenkeel's own users, or grant the cluster privilege read_security"));
            }
        }
        return new Accounts(system, listings);
    }

    private static JsonNode list(ClusterClient cluster, String path, String remedy) throws ClusterException {
        try {
            var response = SecuritySystem.requireAvailable(cluster.get(path));
            if (response.isSuccess() && response.body().isObject()) {
                return response.body();
            }
            throw ClusterException.Kind.REFUSED.exception(response.status() == 403
                    ? cluster.name() + " denies GET " + path + ". " + remedy
                    : cluster.name() + " responds to GET " + path + " with " + response.error());
        } catch (UnreadableResponseException tooLarge) {
            throw new ClusterException(ClusterException.Kind.REFUSED, tooLarge.getMessage(), tooLarge);
        }
    }

    /** Returns the definitions of one kind by name. It is empty for a kind that was not read. */
    public JsonNode list(Kind kind) {
        return listings.getOrDefault(kind, JsonNodeFactory.instance.objectNode());
    }

    /** Returns whether this definition exists, and belongs neither to the engine nor to Evenkeel. */
    public boolean isCustom(Kind kind, String name) {
        var definition = list(kind).path(name);
        if (!(definition instanceof ObjectNode) || Stream.of("/metadata/_reserved", "/reserved", "/static")
                .anyMatch(flag -> definition.at(flag).asBoolean())) {
            return false;
        }
        return switch (kind) {
            case USERS -> !areOfProcesses(findRoles(name));
            case ROLES -> !PROCESS_ROLES.contains(name) && !name.equals(APPLICATION_ROLE);
            // OpenSearch names a mapping after its role.
            case ROLE_MAPPINGS ->
                !areOfProcesses(system == SecuritySystem.OPENSEARCH ? Set.of(name) : texts(definition.path("roles")));
            case ACTION_GROUPS -> true;
        };
    }

    /** Whoever has another role in addition is not just one of Evenkeel's processes. */
    private static boolean areOfProcesses(Set<String> roles) {
        return !roles.isEmpty() && PROCESS_ROLES.containsAll(roles);
    }

    /** Returns the roles that are given to this user by name. */
    private Set<String> findRoles(String user) {
        var roles = new TreeSet<String>();
        Stream.of("roles", "opendistro_security_roles", "backend_roles")
                .forEach(field -> roles.addAll(texts(list(Kind.USERS).path(user).path(field))));
        if (system == SecuritySystem.OPENSEARCH) {
            list(Kind.ROLE_MAPPINGS).forEachEntry((role, mapping) -> {
                if (texts(mapping.path("users")).contains(user)) {
                    roles.add(role);
                }
            });
        }
        return roles;
    }

    static Set<String> texts(JsonNode array) {
        return new TreeSet<>(array.valueStream().map(JsonNode::asText).toList());
    }
}
