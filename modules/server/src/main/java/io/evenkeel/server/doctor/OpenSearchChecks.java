package io.evenkeel.server.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.evenkeel.elasticsearch.security.SecuritySystem;
import io.evenkeel.events.json.Json;
import io.evenkeel.probe.http.ProbeHttp;
import io.evenkeel.probe.http.ProbeResponse;
import io.evenkeel.server.access.OpenSearchGrants;
import io.evenkeel.server.access.Privileges;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks privileges in a cluster with the security plugin of OpenSearch, by reading its roles.
 *
 * @param agent a client with the agents' credentials, which alone may read the roles
 * @param timeout the timeout of each request
 */
record OpenSearchChecks(ProbeHttp agent, String url, Duration timeout) {

    private static final List<String> CHANGES = List.of("PUT", "PATCH", "DELETE");

    /**
     * Names what a user lacks. These are only warnings, because a role of an administrator can grant the same with a
     * regular expression, or with a list of single actions.
     *
     * @param held the roles of that user
     */
    List<Finding> privileges(String who, List<String> held, Privileges needed) {
        var roles = read("roles");
        var groups = read("actiongroups");
        if (roles.isMissingNode() || groups.isMissingNode()) {
            return List.of(Finding.skipped(who + " is not checked, because the agent user cannot read the roles."
                    + " It needs " + String.join("; ", needed.lines()) + ". To be sure: " + AccessChecks.PREPARE));
        }
        var findings = new ArrayList<>(List.of(Finding.OK));
        var missing = new OpenSearchGrants(roles, groups).findMissing(held, needed);
        missing.lines().forEach(line -> findings.add(Finding.warning(who + " lacks " + line, AccessChecks.PREPARE)));
        return findings;
    }

    /** Warns if the nodes have opened the security REST API to the agents for more than reading. */
    Finding readOnlyApi(String who) {
        var info = read("permissionsinfo");
        var writable = Stream.of("INTERNALUSERS", "ROLES", "ROLESMAPPING", "ACTIONGROUPS")
                .filter(endpoint -> !info.path("disabled_endpoints")
                        .path(endpoint)
                        .valueStream()
                        .map(JsonNode::asText)
                        .toList()
                        .containsAll(CHANGES))
                .toList();
        return Finding
                .warning(who + " may change " + String.join(", ", writable) + " through the security REST API",
                        "allow it only GET, with plugins.security.restapi.endpoints_disabled on each node")
                .when(info.path("has_api_access").asBoolean() && !writable.isEmpty());
    }

    private JsonNode read(String endpoint) {
        var answer = agent.get(url, SecuritySystem.OPENSEARCH_API + endpoint, timeout);
        return answer instanceof ProbeResponse.Response(var status, var body) && status == 200
                ? Json.tree(body)
                : JsonNodeFactory.instance.missingNode();
    }
}
