package io.evenkeel.elasticsearch.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.elasticsearch.client.Sources;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The definition of a lifecycle policy, without what each cluster notes about it by itself. No I/O.
 *
 * @param definition a missing node if the cluster lacks the policy
 */
public record Policy(String name, JsonNode definition) {

    /**
     * The actions that replace an index with another one, or move it to a storage that replication cannot read. The
     * allocation of shards to other nodes does neither.
     */
    private static final List<String> UNSUPPORTED = List.of("shrink", "downsample", "searchable_snapshot",
            "warm_migration", "cold_migration", "convert_index_to_remote", "search_only");

    /** @param response the body of a successful request for the policy */
    static Policy of(Lifecycle.Kind kind, String name, JsonNode response) {
        var policy = (kind == Lifecycle.Kind.ISM ? response : response.path(name)).path("policy");
        if (!(Sources.asTree(policy) instanceof ObjectNode kept)) {
            return new Policy(name, MissingNode.getInstance());
        }
        kept.retain("phases", "default_state", "states", "ism_template");
        for (var template : kept.path("ism_template")) {
            ((ObjectNode) template).remove("last_updated_time");
        }
        return new Policy(name, kept);
    }

    /** Returns how messages and {@code ignoreDefinitions} name the policy. */
    public String path() {
        return "policies." + name;
    }

    /** Returns the first action because of which Evenkeel does not switch the policy on. */
    public Optional<String> findUnsupportedAction() {
        var actions = definition.findValues("actions")
                .stream()
                .flatMap(each -> each.isArray() ? each.valueStream() : Stream.of(each))
                .toList();
        return UNSUPPORTED.stream().filter(action -> actions.stream().anyMatch(each -> each.has(action))).findFirst();
    }
}
