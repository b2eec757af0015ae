package io.evenkeel.core.action;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.ServiceId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The change that an action request asks for: a replacement, a failover, or a supporting step in Elasticsearch. */
public sealed interface Command {

    /**
     * Returns the name of the Auto Scaling group or the service that the command changes. Action requests with the same
     * key never run at the same time.
     */
    String serialKey();

    Action action();

    /** Returns the subject of decisions about this command: {@code cluster/node}, or the service. */
    String subject();

    /**
     * Returns the names of the affected node, clusters or service. A hold or a disarm on any of them stops this
     * command.
     */
    List<String> names();

    /** Returns one line for operators, such as {@code replace instance i-0123456789abcdef0 of primary/data-1}. */
    String describe();

    /** Returns the names of the cluster or service that an operator can arm to take this command out of dry run. */
    List<String> armingNames();

    /** Returns the change in AWS that this command makes or supports. */
    default Command change() {
        return this;
    }

    /**
     * Returns whether the command only removes a write block or an allocation exclusion that Evenkeel has set. No
     * override stops such a command, not even a hold on everything.
     */
    default boolean cleansUp() {
        return false;
    }

    /**
     * Makes an Auto Scaling group replace an instance.
     *
     * @param node the node that is DOWN
     * @param autoScalingGroup the group of that node
     * @param instanceId the EC2 instance id of the incarnation that went DOWN
     * @param overridden the gate that an operator has overridden for this one request; null if there is none
     */
    record ReplaceInstance(NodeId node, String autoScalingGroup, String instanceId, @Nullable GateName overridden)
            implements Command {

        /** Creates a command for which no gate was overridden. */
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
     * @param serviceVersion the version of the failover transition. A request with an outdated version is refused
     * @param forShare whether a high search error rate caused the failover, and not a complete outage. The pre-flight
     *     check, just before the call to Route 53, then considers {@code from} recovered only if all test searches
     *     succeed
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
     * @param change the replacement or the traffic move that the step belongs to
     * @param nodeId the id in Elasticsearch of the node that is replaced; null for a traffic move
     */
    record ClusterTask(Kind kind, Command change, @Nullable String nodeId) implements Command {

        public enum Kind {
            /** Blocks writes on the cluster that the traffic leaves. */
            BLOCK_WRITES,
            /** Waits until the new cluster has all writes from before the switch. It changes nothing. */
            AWAIT_CATCH_UP,
            /** Removes the write block from the cluster that the traffic moves to or stays on. */
            UNBLOCK_WRITES,
            /** Excludes the node from shard allocation. */
            EXCLUDE_NODE,
            /** Waits until the node has no shards. It changes nothing. */
            AWAIT_DRAINED,
            REMOVE_EXCLUSION
        }

        public ClusterTask(Kind kind, FailOver move) {
            this(kind, move, null);
        }

        /** Returns the cluster that the task changes or waits for. */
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
