package io.evenkeel.core.cluster;

/**
 * What an override, an operator command or a query refers to. Only this type parses and formats the text of a subject.
 * The command line, the API and the codecs parse it, and all other code passes the value on.
 */
public sealed interface Subject {

    /** All clusters, nodes and services: {@code *}. */
    record Everything() implements Subject {

        @Override
        public String toString() {
            return "*";
        }
    }

    /**
     * A cluster or a service. Both have the same syntax, so only the configuration determines which it is, if either.
     */
    record Named(String name) implements Subject {

        @Override
        public String toString() {
            return name;
        }
    }

    /**
     * A node: {@code cluster/name}.
     *
     * @param name the name as in {@link NodeId}. An operator may also type the node id or the {@code node.name}, which
     *     {@link NodeResolver} resolves
     */
    record Node(ClusterId cluster, String name) implements Subject {

        /** @throws IllegalArgumentException if this is not a valid node name for Evenkeel's topics */
        public NodeId id() {
            return new NodeId(cluster, name);
        }

        @Override
        public String toString() {
            return cluster + "/" + name;
        }
    }

    /** An Availability Zone: {@code zone:NAME}. */
    record Zone(String name) implements Subject {

        private static final String PREFIX = "zone:";

        @Override
        public String toString() {
            return PREFIX + name;
        }
    }

    /** An AWS Region: {@code region:NAME}. */
    record Region(String name) implements Subject {

        private static final String PREFIX = "region:";

        @Override
        public String toString() {
            return PREFIX + name;
        }
    }

    /** The alerts that match conditions on labels, such as {@code cluster=primary,severity!=page}. */
    record Matching(String conditions) implements Subject {

        @Override
        public String toString() {
            return conditions;
        }
    }

    /**
     * One action of a cluster, a service or everything, which an override arms or disarms: {@code name/action}.
     *
     * @param action the label of the action, such as {@code replace}
     */
    record ForAction(Subject name, String action) implements Subject {

        @Override
        public String toString() {
            return name + "/" + action;
        }
    }

    static Subject everything() {
        return new Everything();
    }

    static Subject of(ClusterId cluster) {
        return new Named(cluster.value());
    }

    static Subject of(ServiceId service) {
        return new Named(service.value());
    }

    static Subject of(NodeId node) {
        return new Node(node.cluster(), node.name());
    }

    /**
     * Parses the text that {@code toString} returns. It accepts any text, so that a misspelled subject is rejected
     * later, by code that can list the existing clusters, nodes and services.
     */
    static Subject parse(String text) {
        int slash = text.indexOf('/');
        if (slash > 0 && Names.isAllowed(text.substring(0, slash))) {
            return new Node(new ClusterId(text.substring(0, slash)), text.substring(slash + 1));
        }
        if (text.indexOf('=') >= 0 || text.indexOf('~') >= 0) {
            return new Matching(text);
        }
        if (text.startsWith(Zone.PREFIX)) {
            return new Zone(text.substring(Zone.PREFIX.length()));
        }
        if (text.startsWith(Region.PREFIX)) {
            return new Region(text.substring(Region.PREFIX.length()));
        }
        return text.equals(everything().toString()) ? everything() : new Named(text);
    }

    /** Like {@link #parse}, but reads the text after a slash as an action instead of a node name. */
    static Subject parseWithAction(String text) {
        int slash = text.indexOf('/');
        return slash < 0 ? parse(text) : new ForAction(parse(text.substring(0, slash)), text.substring(slash + 1));
    }

    default Subject withoutAction() {
        return this instanceof ForAction one ? one.name() : this;
    }

    /** Returns whether both subjects have the same name, and at least one action in common. */
    default boolean sharesAnActionWith(Subject other) {
        return equals(other) || equals(other.withoutAction()) || withoutAction().equals(other);
    }

    /** Returns the cluster of a node, or this subject if it is not a node. */
    default Subject withoutNode() {
        return this instanceof Node node ? of(node.cluster()) : this;
    }
}
