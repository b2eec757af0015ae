package io.evenkeel.core.action;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.ServiceId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What to do. */
public sealed interface Command {

    /** The Auto Scaling group or the service. Requests with the same key never run at the same time. */
    String serialKey();

    Action action();

    /** What decisions about it name: {@code cluster/node}, or the service. */
    String subject();

    /** Subjects of orders that stop it. */
    List<String> names();

    /** One line for people, such as {@code replace instance i-0123456789abcdef0 of primary/data-1}. */
    String describe();

    /** Subjects of orders that arm it. */
    List<String> armingNames();

    /** The change on AWS that it makes or belongs to. */
    default Command change() {
        return this;
    }

    /** Whether it only removes what Evenkeel has set itself. No order stops that, not even a hold of everything. */
    default boolean cleansUp() {
        return false;
    }

    /**
     * Makes an Auto Scaling group replace an instance.
     *
     * @param node the DOWN node
     * @param autoScalingGroup its group
     * @param instanceId EC2 instance id of the incarnation that went DOWN
     * @param overridden the gate that a person has overridden for this one request
     */
    record ReplaceInstance(NodeId node, String autoScalingGroup, String instanceId, @Nullable GateName overridden)
            implements Command {

        /** All gates passed. */
        public ReplaceInstance(NodeId node, String autoScalingGroup, String instanceId) {
            this(node, autoScalingGroup, instanceId, null);
        }

        @Override
        public String serialKey() {
            return autoScalingGroup;
        }

        @Override
        public Action action() {
            return Action.REPLACE_INSTANCE;
        }

        @Override
        public String subject() {
            return node.toString();
        }

        @Override
        public List<String> names() {
            return List.of(node.cluster().value(), node.toString());
        }

        @Override
        public List<String> armingNames() {
            return List.of(node.cluster().value());
        }

        @Override
        public String describe() {
            return "replace instance " + instanceId + " of " + node;
        }
    }

    /**
     * Moves the traffic of a service in Route 53.
     *
     * @param serviceVersion version of the failover transition; a request with an older one is refused
     * @param forShare whether the reason is a share of failed searches. Then it is stopped only if all searches work
     */
    record FailOver(ServiceId service, ClusterId from, ClusterId to, long serviceVersion, boolean forShare)
            implements Command {

        public FailOver(ServiceId service, ClusterId from, ClusterId to, long serviceVersion) {
            this(service, from, to, serviceVersion, false);
        }

        @Override
        public String serialKey() {
            return service.value();
        }

        @Override
        public Action action() {
            return Action.FAIL_OVER;
        }

        @Override
        public String subject() {
            return service.value();
        }

        @Override
        public List<String> names() {
            return List.of(service.value(), from.value(), to.value());
        }

        @Override
        public List<String> armingNames() {
            return List.of(service.value(), from.value());
        }

        @Override
        public String describe() {
            return "move " + service + " from " + from + " to " + to;
        }
    }

    /**
     * A step in Elasticsearch that prepares a change, or cleans up after it.
     *
     * @param change the replacement or the move of traffic that it belongs to
     * @param nodeId Elasticsearch's id of the node that is replaced; null for a move
     */
    record ClusterTask(Kind kind, Command change, @Nullable String nodeId) implements Command {

        public enum Kind {
            /** On the cluster that traffic leaves. */
            BLOCK_WRITES,
            /** Changes nothing. Done when the new side has all writes from before the switch. */
            AWAIT_CATCH_UP,
            /** On the cluster that traffic moves to, or stays on. */
            UNBLOCK_WRITES,
            /** From shard allocation. */
            EXCLUDE_NODE,
            /** Changes nothing. Done when the node has no shard. */
            AWAIT_DRAINED,
            REMOVE_EXCLUSION
        }

        public ClusterTask(Kind kind, FailOver move) {
            this(kind, move, null);
        }

        /** The cluster that it changes, or waits for. */
        public ClusterId cluster() {
            return switch (change) {
                case ReplaceInstance replace -> replace.node().cluster();
                case FailOver move -> kind == Kind.BLOCK_WRITES ? move.from() : move.to();
                case ClusterTask task -> task.cluster();
            };
        }

        @Override
        public boolean cleansUp() {
            return kind == Kind.UNBLOCK_WRITES || kind == Kind.REMOVE_EXCLUSION;
        }

        @Override
        public String serialKey() {
            return change.serialKey();
        }

        @Override
        public Action action() {
            return change.action();
        }

        @Override
        public String subject() {
            return change.subject();
        }

        @Override
        public List<String> names() {
            return change.names();
        }

        @Override
        public List<String> armingNames() {
            return change.armingNames();
        }

        @Override
        public String describe() {
            return switch (kind) {
                case BLOCK_WRITES -> "block the writes of " + subject() + " on " + cluster();
                case AWAIT_CATCH_UP -> "wait until " + cluster() + " has all writes of " + subject();
                case UNBLOCK_WRITES -> "remove the write block of " + subject() + " from " + cluster();
                case EXCLUDE_NODE -> "exclude " + subject() + " from shard allocation";
                case AWAIT_DRAINED -> "wait until " + subject() + " has no shards";
                case REMOVE_EXCLUSION -> "remove the allocation exclusion of " + subject();
            };
        }
    }
}
