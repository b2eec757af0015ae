package io.evenkeel.server.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.decision.policy.IndexPattern;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Works out from the definitions of its roles which privileges a user of OpenSearch lacks. That engine has no API that
 * tells. No I/O.
 *
 * @param roles the roles of the cluster by name
 * @param actionGroups its action groups by name
 */
public record OpenSearchGrants(JsonNode roles, JsonNode actionGroups) {

    /** Returns the needed privileges of which these roles lack at least one action. */
    public Privileges findMissing(Collection<String> held, Privileges needed) {
        var granted = held.stream()
                .map(role -> RoleFormat.OPENSEARCH.read(roles.path(role)))
                .reduce(Privileges.NONE, Privileges::plus)
                .translate(action -> Privileges.of(expand(action), List.of(), List.of()),
                        each -> Privileges.of(List.of(), List.of(each.getKey()), expand(each.getValue())));
        var onCluster = new LinkedHashSet<>(needed.onCluster());
        onCluster.removeIf(privilege -> covers(granted, new Privileges(Set.of(privilege), Set.of())));
        var onIndices = new LinkedHashSet<>(needed.onIndices());
        onIndices.removeIf(privilege -> covers(granted, new Privileges(Set.of(), Set.of(privilege))));
        return new Privileges(onCluster, onIndices);
    }

    private static boolean covers(Privileges granted, Privileges privilege) {
        var actions = OpenSearchActions.of(privilege);
        return actions.onCluster()
                .stream()
                .allMatch(action -> granted.onCluster().stream().anyMatch(own -> IndexPattern.matches(own, action)))
                && actions.onIndices()
                        .stream()
                        .allMatch(action -> granted.onIndices()
                                .stream()
                                .anyMatch(own -> IndexPattern.matches(own.getKey(), action.getKey())
                                        && IndexPattern.matches(own.getValue(), action.getValue())));
    }

    /** Returns an action, or an action group with all that it contains. */
    private Set<String> expand(String name) {
        var found = new HashSet<String>();
        addWithMembers(name, found);
        return found;
    }

    private void addWithMembers(String name, Set<String> found) {
        if (found.add(name)) {
            actionGroups.path(name).path("allowed_actions").forEach(member -> addWithMembers(member.asText(), found));
        }
    }
}
