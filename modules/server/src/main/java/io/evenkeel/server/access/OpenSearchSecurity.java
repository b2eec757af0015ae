package io.evenkeel.server.access;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.security.SecuritySystem;

/** Manages users, roles and role mappings through the OpenSearch security plugin. */
final class OpenSearchSecurity extends SecurityApi {

    private static final String API = SecuritySystem.OPENSEARCH_API;
    private static final String MAPPINGS = API + "rolesmapping/";

    OpenSearchSecurity(ClusterClient client) {
        super(client, RoleFormat.OPENSEARCH, API + "roles/", API + "internalusers/", SecuritySystem.AUTHINFO);
    }

    @Override
    ObjectNode newUser() {
        return JsonNodeFactory.instance.objectNode();
    }

    @Override
    boolean assign(String user, String role) throws ClusterException {
        var mapping = find(MAPPINGS, role).orElseGet(JsonNodeFactory.instance::objectNode);
        if (RoleFormat.texts(mapping.path("users")).contains(user)) {
            return false;
        }
        mapping.withArrayProperty("users").add(user);
        put(MAPPINGS, role, mapping);
        return true;
    }

    @Override
    Privileges translate(Privileges privileges) {
        return OpenSearchActions.of(privileges);
    }
}
