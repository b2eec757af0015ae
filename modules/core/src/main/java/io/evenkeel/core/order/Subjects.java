package io.evenkeel.core.order;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeSearch;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Subject;
import java.util.Collection;
import java.util.stream.Stream;

/**
 * Checks the subjects of orders. An order with a misspelt subject would have no effect, so it is refused.
 *
 * @param services empty where orders are not about services
 */
public record Subjects(Collection<ClusterId> clusters, Collection<ServiceId> services, Nodes nodes) {

    /** The nodes that agents have found. Asked only about subjects with a slash. */
    @FunctionalInterface
    public interface Nodes {

        Collection<NodeTarget> all();

        /** Whether a node has this name, such as {@code primary/data-1}. */
        default boolean has(String name) {
            return all().stream().anyMatch(target -> target.node().toString().equals(name));
        }
    }

    /**
     * Accepts a cluster, a service, or everything.
     *
     * @throws IllegalArgumentException that lists what is accepted
     */
    public String check(String subject) {
        return check(subject, "");
    }

    private String check(String subject, String hint) {
        var known = Stream.concat(Stream.concat(clusters.stream(), services.stream()).map(Object::toString),
                Stream.of(StandingOrder.EVERYTHING)).toList();
        if (!known.contains(subject)) {
            throw new IllegalArgumentException("there is no cluster " + (services.isEmpty() ? "" : "or service ") + "'"
                    + subject + "' in the configuration. There are: " + String.join(", ", known) + hint);
        }
        return subject;
    }

    /**
     * Also accepts a node, and returns its name in orders.
     *
     * @throws IllegalArgumentException that lists what is accepted
     */
    public String checkWithNodes(String subject) {
        int slash = subject.indexOf('/');
        var cluster =
                clusters.stream().filter(id -> slash > 0 && id.value().equals(subject.substring(0, slash))).findFirst();
        if (cluster.isEmpty()) {
            return check(subject, ". For a node, write CLUSTER/NODE");
        }
        return nodes.has(subject)
                ? subject
                : NodeSearch.find(new Subject.Node(cluster.get(), subject.substring(slash + 1)),
                        nodes.all().stream().filter(target -> target.node().cluster().equals(cluster.get())).toList())
                        .node()
                        .toString();
    }
}
