package io.evenkeel.server.access;

import static io.evenkeel.elasticsearch.index.IndexClient.encode;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.login.AwsRefusal;
import io.evenkeel.elasticsearch.login.Login;
import java.util.List;
import java.util.Optional;

/** The roles and users of a cluster. Each call throws if the cluster refuses it, or does not answer. */
abstract sealed class SecurityApi permits ElasticsearchSecurity, OpenSearchSecurity {

    private static final String HEALTH = "/_cluster/health?local=true";

    final ClusterClient client;
    private final RoleFormat format;
    private final String roles;
    private final String users;
    private final String identity;

    /** The last three are paths. {@code identity} describes the caller. */
    SecurityApi(ClusterClient client, RoleFormat format, String roles, String users, String identity) {
        this.client = client;
        this.format = format;
        this.roles = roles;
        this.users = users;
        this.identity = identity;
    }

    /** Empty if the cluster has no security, or if only the access policy of an Amazon domain protects it. */
    static Optional<SecurityApi> of(ClusterClient client) throws ClusterException {

        client.get(HEALTH).orThrow();
        for (var api : List.of(new ElasticsearchSecurity(client), new OpenSearchSecurity(client))) {
            if (api.findRolesOf(client.login()).isPresent()) {
                return Optional.of(api);
            }
        }
        var anonymous = client.get(HEALTH, Login.NONE);
        if (!anonymous.isSuccess() && AwsRefusal.in(anonymous.status(), anonymous.body()).isEmpty()) {
            throw ClusterException.Kind.REFUSED.exception(client.name()
                    + " needs a login, but does not serve the security API of Elasticsearch or OpenSearch");
        }
        return Optional.empty();
    }

    /** Creates the role, or adds what it lacks. */
    Outcome ensureRole(String name, Privileges wanted) throws ClusterException {
        var found = find(roles, name);
        var role = found.orElseGet(JsonNodeFactory.instance::objectNode);
        if (!format.extend(role, translate(wanted))) {
            return Outcome.EXISTS;
        }
        put(roles, name, role);
        return found.isPresent() ? Outcome.EXTENDED : Outcome.CREATED;
    }

    /** Empty if the cluster refuses this login. */
    Optional<List<String>> findRolesOf(Login login) throws ClusterException {
        var answer = client.get(identity, login);
        if (answer.status() == 429 || answer.status() > 500) {
            throw answer.failure();
        }
        return Optional.of(answer.body().path("roles")).filter(JsonNode::isArray).map(RoleFormat::texts);
    }

    boolean hasUser(String name) throws ClusterException {
        return find(users, name).isPresent();
    }

    /** It has no role yet. */
    void createUser(String name, String password) throws ClusterException {
        put(users, name, newUser().put("password", password));
    }

    abstract ObjectNode newUser();

    /** @return whether the user lacked the role */
    abstract boolean assign(String user, String role) throws ClusterException;

    /** From the privileges of Elasticsearch to those of this engine. */
    abstract Privileges translate(Privileges privileges);

    /** Without the fields that OpenSearch returns, but does not accept. */
    Optional<ObjectNode> find(String path, String name) throws ClusterException {
        var answer = client.get(path + encode(name));
        return answer.status() != 404 && answer.orThrow().path(name) instanceof ObjectNode found
                ? Optional.of(found.remove(List.of("reserved", "hidden", "static")))
                : Optional.empty();
    }

    void put(String path, String name, JsonNode definition) throws ClusterException {
        var answer = client.send("PUT", path + encode(name), definition.toString());
        if (!answer.isSuccess()) {
            // OpenSearch's security plugin has errors of its own format.
            var failure = answer.failure();
            throw failure.kind()
                    .exception((failure.getMessage() + " " + answer.body().path("message").asText()
                            + answer.body().path("reason").asText()).strip());
        }
    }

}
