package io.evenkeel.core.cluster;

import java.util.Collection;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Resolves a node name or id that an operator has typed. */
public final class NodeResolver {

    private NodeResolver() {}

    /**
     * Finds one node of a cluster.
     *
     * @param node the node, identified by its name in Evenkeel's topics, its node id or its {@code node.name}
     * @param targets the known nodes of the cluster
     * @throws IllegalArgumentException if no node or several nodes match, with a message that lists the candidates
     */
    public static NodeTarget find(Subject.Node node, Collection<NodeTarget> targets) {
        var cluster = node.cluster();
        String text = node.name();
        var identified = targets.stream().filter(target -> Objects.equals(target.member().id(), text)).findFirst();
        if (identified.isPresent()) {
            return identified.get();
        }
        // If several nodes share a node.name, the first of them also has that name in Evenkeel's topics.
        var named = targets.stream()
                .filter(target -> target.node().name().equals(text) || target.member().name().equals(text))
                .toList();
        return switch (named.size()) {
            case 0 -> throw new IllegalArgumentException(
                    "there is no node '" + text + "' in " + cluster + ". There are: " + list(targets, _ -> true));
            case 1 -> named.getFirst();
            default ->
                throw new IllegalArgumentException(named.size() + " nodes of " + cluster + " have the name '" + text
                        + "'. Use the node id of one of these: " + list(named, target -> target.member().id() == null));
        };
    }

    /**
     * Formats the nodes as a sorted, comma-separated list for a message.
     *
     * @param nameOnly whether to omit the node id because it would not help
     */
    private static String list(Collection<NodeTarget> targets, Predicate<NodeTarget> nameOnly) {
        return targets.stream()
                .map(target -> target.node().name() + (nameOnly.test(target)
                        ? ""
                        : " (node id " + target.member().id() + ", " + target.incarnation() + ")"))
                .sorted()
                .collect(Collectors.joining(", "));
    }
}
