package io.evenkeel.elasticsearch.definition;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BinaryNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.evenkeel.elasticsearch.client.Sources;
import io.evenkeel.elasticsearch.security.Accounts;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Rewrites users, roles and role mappings so that they are equal if they grant the same. The order of a list, the
 * grouping of indices, descriptions and the defaults of a version do not matter. No I/O.
 */
final class CanonicalAccess {

    /** What is compared of a user. It lists the fields to keep, so that no version can add a secret. */
    private static final List<String> OF_USER =
            List.of("enabled", "roles", "opendistro_security_roles", "backend_roles");
    private static final List<String> WITHOUT_EFFECT =
            List.of("description", "metadata", "transient_metadata", "reserved", "hidden", "static", "type");
    /** The lists of index privileges in the roles of both engines. */
    private static final List<IndexList> INDEX_LISTS = List.of(new IndexList("indices", "names", "privileges"),
            new IndexList("index_permissions", "index_patterns", "allowed_actions"));
    /** The fields that hold the query of document-level security, as JSON in a string. */
    private static final Set<String> QUERIES = Set.of("query", "dls");

    /** The name of a list, and those of the indices and the privileges in its entries. */
    private record IndexList(String field, String names, String privileges) {}

    private CanonicalAccess() {}

    static JsonNode of(Accounts.Kind kind, ObjectNode definition) {
        var copy = definition.deepCopy();
        if (kind == Accounts.Kind.USERS) {
            return sort(withoutEmpty(copy.retain(OF_USER)));
        }
        withoutEmpty(copy.remove(WITHOUT_EFFECT));
        for (var list : INDEX_LISTS) {
            if (copy.has(list.field())) {
                copy.set(list.field(), groupByIndex(copy.path(list.field()), list));
            }
        }
        return sort(copy);
    }

    /** Returns the free-form data of a user. The query of a role can refer to it, but it may also hold a secret. */
    static JsonNode attributes(JsonNode user, String field) {
        var attributes = user.path(field);
        return attributes.isEmpty() ? JsonNodeFactory.instance.missingNode() : sort(attributes);
    }

    /** Returns the grant for each index pattern, or the list of its grants if they have different restrictions. */
    private static JsonNode groupByIndex(JsonNode entries, IndexList list) {
        var byIndex = new TreeMap<String, Map<String, ObjectNode>>();
        for (var entry : entries) {
            var restrictions = restrictions(entry, list);
            for (var name : entry.path(list.names())) {
                var grant = byIndex.computeIfAbsent(name.asText(), _ -> new TreeMap<>())
                        .computeIfAbsent(sort(restrictions).toString(), _ -> restrictions.deepCopy());
                entry.path(list.privileges()).forEach(grant.withArrayProperty(list.privileges())::add);
            }
        }
        var grouped = JsonNodeFactory.instance.objectNode();
        byIndex.forEach((name, grants) -> grouped.set(name,
                grants.size() == 1 ? grants.values().iterator().next() : grouped.arrayNode().addAll(grants.values())));
        return grouped;
    }

    private static ObjectNode restrictions(JsonNode entry, IndexList list) {
        var restrictions = JsonNodeFactory.instance.objectNode();
        entry.forEachEntry((field, value) -> restrictions.set(field, QUERIES.contains(field) ? query(value) : value));
        if (!entry.path("allow_restricted_indices").asBoolean()) {
            restrictions.remove("allow_restricted_indices");
        }
        return withoutEmpty(restrictions.remove(List.of(list.names(), list.privileges())));
    }

    /** Removes the white space. A query with a variable of OpenSearch may be no JSON, and stays as it is. */
    private static JsonNode query(JsonNode text) {
        var parsed = Sources.asTree(BinaryNode.valueOf(text.asText().getBytes(UTF_8)));
        return parsed.isObject() ? TextNode.valueOf(parsed.toString()) : text;
    }

    /** Only on this level, because an empty {@code field_security.grant} hides all fields. */
    private static ObjectNode withoutEmpty(ObjectNode object) {
        return object.removeIf(
                value -> value.isContainerNode() ? value.isEmpty() : value.isNull() || value.asText().isEmpty());
    }

    private static JsonNode sort(JsonNode value) {
        if (value.isObject()) {
            var sorted = JsonNodeFactory.instance.objectNode();
            Differences.keys(value, value).forEach(key -> sorted.set(key, sort(value.path(key))));
            return sorted;
        }
        if (!value.isArray()) {
            return value;
        }
        var elements = new TreeSet<JsonNode>(Comparator.comparing(JsonNode::toString));
        value.forEach(element -> elements.add(sort(element)));
        if (elements.stream().anyMatch(JsonNode::isContainerNode)) {
            return JsonNodeFactory.instance.arrayNode().addAll(elements);
        }
        // As text, so that a difference shows the whole list, and not positions in it.
        return TextNode.valueOf(elements.stream().map(JsonNode::asText).toList().toString());
    }
}
