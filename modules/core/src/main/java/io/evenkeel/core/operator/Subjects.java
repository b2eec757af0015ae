package io.evenkeel.core.operator;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeResolver;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Subject;
import java.util.Collection;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Validates the subjects of overrides and operator commands. A misspelled subject would have no effect, so it is
 * rejected.
 *
 * @param services empty if services are not valid subjects
 */
public record Subjects(Collection<ClusterId> clusters, Collection<ServiceId> services, Nodes nodes) {

    /** The nodes that discovery has found. They are looked up only for subjects that are nodes. */
    @FunctionalInterface
    public interface Nodes {

        Collection<NodeTarget> all();

        /** Returns whether a node has this name in Evenkeel's topics. */
        default boolean has(Subject.Node node) {
            return all().stream().anyMatch(target -> Subject.of(target.node()).equals(node));
        }
    }

    /**
     * Accepts a cluster, a service, or everything.
     *
     * @throws IllegalArgumentException for any other subject. The message lists the valid subjects
     */
    public Subject check(Subject subject) {
        return check(subject, null);
    }

    private Subject check(Subject subject, @Nullable String hint) {
        var known = Stream.concat(Stream.concat(clusters.stream(), services.stream()).map(Object::toString),
                Stream.of(Subject.everything().toString())).toList();
        if (!known.contains(subject.toString())) {
            throw new IllegalArgumentException("there is no cluster " + (services.isEmpty() ? "" : "or service ") + "'"
                    + subject + "' in the configuration. There are: " + String.join(", ", known)
                    + (hint == null ? "" : ". " + hint));
        }
        return subject;
    }

    /**
     * Like {@link #check(Subject)}, but also accepts a node, and returns its canonical name.
     *
     * @throws IllegalArgumentException for an unknown subject. The message lists the valid subjects
     */
    public Subject checkWithNodes(Subject subject) {
        if (!(subject instanceof Subject.Node node) || !clusters.contains(node.cluster())) {
            return check(subject, "For a node, write CLUSTER/NODE");
        }
        if (nodes.has(node)) {
            return node;
        }
        var candidates = nodes.all().stream().filter(target -> target.node().cluster().equals(node.cluster())).toList();
        return Subject.of(NodeResolver.find(node, candidates).node());
    }
}
