package io.evenkeel.core.action;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.GateName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What to do. */
public sealed interface Command {

    /** The Auto Scaling group or the service. Requests with the same key never run at the same time. */
    String serialKey();

    Decision.Action action();

    /** What decisions about it name: {@code cluster/node}, or the service. */
    String subject();

    /** Subjects of orders that stop it. */
    List<String> names();

    /** One line for people, such as {@code replace instance i-0123456789abcdef0 of primary/data-1}. */
    String describe();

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
        public Decision.Action action() {
            return Decision.Action.REPLACE_INSTANCE;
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
        public String describe() {
            return "replace instance " + instanceId + " of " + node;
        }
    }

    /**
     * Moves the traffic of a service in Route 53.
     *
     * @param epoch version of the failover transition; a request with an older one is refused
     */
    record FailOver(ServiceId service, ClusterId from, ClusterId to, long epoch) implements Command {
        @Override
        public String serialKey() {
            return service.value();
        }

        @Override
        public Decision.Action action() {
            return Decision.Action.FAIL_OVER;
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
        public String describe() {
            return "fail " + service + " over from " + from + " to " + to;
        }
    }
}
