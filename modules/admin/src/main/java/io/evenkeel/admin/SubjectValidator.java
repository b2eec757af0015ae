package io.evenkeel.admin;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.notification.Silences;
import io.evenkeel.core.operator.Subjects;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Validates the subject of an override or operator command, and returns its canonical form. It reads Kafka only if it
 * has to look up nodes.
 */
record SubjectValidator(FleetView fleet) implements Subjects.Nodes {
    /** Accepts a cluster, a service, a node or everything. */
    Subject checkAny(Subject subject) {
        return check(() -> known().checkWithNodes(subject));
    }

    String checkService(String service) {
        var names = fleet.config().services().stream().map(ServiceId::value).toList();
        if (!names.contains(service)) {
            throw new CommandRejectedException("there is no service '" + service + "' in the configuration. There are: "
                    + String.join(", ", names));
        }
        return service;
    }

    NodeTarget findNode(Subject subject) {
        var name = checkAny(subject);
        return all().stream()
                .filter(target -> Subject.of(target.node()).equals(name))
                .findFirst()
                .orElseThrow(() -> new CommandRejectedException("'" + subject + "' is not a node. Write CLUSTER/NODE"));
    }

    Subject checkSilenced(Subject subject) {
        return check(() -> Silences.check(subject, fleet.config().clusters(), this));
    }

    /**
     * Validates the subject of an arming or a disarming, and returns it restricted to the given action.
     *
     * @param action null for all actions
     */
    Subject checkArmed(Subject subject, @Nullable String action) {
        var name = check(() -> known().check(subject));
        if (action == null) {
            return name;
        }
        var actions = Arrays.stream(Action.values()).map(Action::label).toList();
        if (!actions.contains(action)) {
            throw new CommandRejectedException(
                    "ACTION must be " + String.join(" or ", actions) + ", was '" + action + "'");
        }
        return new Subject.ForAction(name, action);
    }

    Subject checkResumed(Subject subject) {
        if (!(subject instanceof Subject.Zone) && !subject.equals(Subject.everything())
                && !fleet.config().hasCluster(subject.toString())) {
            var clusters = fleet.config().clusters().stream().map(ClusterId::value).toList();
            throw new CommandRejectedException("there is no cluster '" + subject + "' in the configuration. There are: "
                    + String.join(", ", clusters) + ", zone:NAME, *");
        }
        return subject;
    }

    void checkZone(Subject.Zone zone) {
        var zones = all().stream().map(NodeTarget::zone).distinct().sorted().toList();
        if (!zones.contains(zone.name())) {
            throw new CommandRejectedException(
                    "no node is in the zone '" + zone.name() + "'. Nodes are in: " + String.join(", ", zones));
        }
    }

    @Override
    public boolean has(Subject.Node node) {
        return fleet.hasTarget(node.toString());
    }

    @Override
    public Collection<NodeTarget> all() {
        return fleet.nodeTargets();
    }

    private Subjects known() {
        return new Subjects(fleet.config().clusters(), fleet.config().services(), this);
    }

    private static Subject check(Supplier<Subject> rule) {
        try {
            return rule.get();
        } catch (IllegalArgumentException unknown) {
            throw new CommandRejectedException(unknown);
        }
    }
}
