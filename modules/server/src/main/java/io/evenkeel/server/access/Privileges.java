package io.evenkeel.server.access;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toList;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * An immutable set of cluster and index privileges. Index names are compared literally, so {@code shop-*} does not
 * include {@code shop-items}.
 *
 * @param onIndices pairs of an index name or pattern, and a privilege
 */
public record Privileges(Set<String> onCluster, Set<Map.Entry<String, String>> onIndices) {

    static final Privileges NONE = new Privileges(Set.of(), Set.of());

    private static final RoleFormat QUESTION = new RoleFormat("cluster", "index", "names", "privileges");

    /** Privileges on a list of indices. The field names match the Elasticsearch API. */
    public record OnIndices(List<String> names, List<String> privileges) {}

    public static Privileges of(Collection<String> onCluster, Collection<String> names, Collection<String> onIndices) {
        return new Privileges(new LinkedHashSet<>(onCluster),
                setOf(names.stream().flatMap(name -> onIndices.stream().map(each -> Map.entry(name, each)))));
    }

    Privileges plus(Privileges other) {
        return new Privileges(setOf(Stream.concat(onCluster.stream(), other.onCluster.stream())),
                setOf(Stream.concat(onIndices.stream(), other.onIndices.stream())));
    }

    Privileges minus(Privileges other) {
        return new Privileges(setOf(onCluster.stream().filter(each -> !other.onCluster.contains(each))),
                setOf(onIndices.stream().filter(each -> !other.onIndices.contains(each))));
    }

    /** Replaces each privilege with the privileges that the function returns for it. */
    Privileges translate(Function<String, Privileges> ofCluster,
            Function<Map.Entry<String, String>, Privileges> ofIndex) {
        return Stream.concat(onCluster.stream().map(ofCluster), onIndices.stream().map(ofIndex))
                .reduce(NONE, Privileges::plus);
    }

    public boolean isEmpty() {
        return onCluster.isEmpty() && onIndices.isEmpty();
    }

    /** Splits these privileges into parts with at most this many index names each. */
    public List<Privileges> split(int names) {
        var parts = onIndices.stream()
                .map(Map.Entry::getKey)
                .distinct()
                .gather(Gatherers.windowFixed(names))
                .map(part -> new Privileges(onCluster,
                        setOf(onIndices.stream().filter(each -> part.contains(each.getKey())))))
                .toList();
        return parts.isEmpty() ? List.of(this) : parts;
    }

    /** Returns the body of a request to Elasticsearch's {@code _has_privileges} API. */
    public String asQuestion() {
        var role = JsonNodeFactory.instance.objectNode();
        QUESTION.extend(role, this);
        return role.toString();
    }

    /** Groups the index names that have the same privileges into one entry. */
    List<OnIndices> entries() {
        var byName = onIndices.stream()
                .collect(groupingBy(Map.Entry::getKey, LinkedHashMap::new,
                        mapping(Map.Entry::getValue, toCollection(TreeSet::new))));
        var byPrivileges = byName.entrySet()
                .stream()
                .collect(groupingBy(each -> List.copyOf(each.getValue()), LinkedHashMap::new,
                        mapping(Map.Entry::getKey, toList())));
        return byPrivileges.entrySet().stream().map(each -> new OnIndices(each.getValue(), each.getKey())).toList();
    }

    /** Returns one line per entry, such as "read, write on products". */
    public List<String> lines() {
        var cluster = Stream.of(new OnIndices(List.of("the cluster"), List.copyOf(onCluster)));
        return Stream.concat(cluster.filter(_ -> !onCluster.isEmpty()), entries().stream())
                .map(entry -> String.join(", ", entry.privileges()) + " on " + String.join(", ", entry.names()))
                .toList();
    }

    private static <T> Set<T> setOf(Stream<T> elements) {
        return elements.collect(toCollection(LinkedHashSet::new));
    }
}
