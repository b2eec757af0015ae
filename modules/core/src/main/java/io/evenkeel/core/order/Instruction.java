package io.evenkeel.core.order;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.Subject;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a {@link OneTimeOrder} asks for. */
public sealed interface Instruction {

    /**
     * Allows one action on one node or service, once.
     *
     * @param version of the transition that the person saw; null for any
     */
    record Approve(String incident, String subject, @Nullable Long version) implements Instruction {

        public boolean appliesTo(long transitionVersion) {
            return version == null || version == transitionVersion;
        }
    }

    /** Stops reminders. It starts no action and resolves nothing. */
    record Acknowledge(String incident) implements Instruction {}

    /**
     * Ends what Evenkeel has stopped by itself.
     *
     * @param subject a cluster, a zone, or everything for the brake
     */
    record Resume(Subject subject) implements Instruction {}

    /**
     * Records the author of a change that a command makes on another topic. No rule acts on it.
     *
     * @param change follows the author in a sentence, such as {@code ordered to retire primary/data-1}
     */
    record Note(String change) implements Instruction {}

    /** Starts an operation. */
    sealed interface Start extends Instruction {

        /** The incident that the operation opens. */
        String incident();

        /** The service or the node. */
        String subject();

        /** The gates that the person overrides, this one time. */
        default List<GateName> forced() {
            return List.of();
        }

        /** The gates that a person may override. */
        default Set<GateName> forceable() {
            return switch (this) {
                case Switch _ -> Switch.FORCEABLE;
                case Replace _ -> Replace.FORCEABLE;
                case Unblock _ -> Set.of();
            };
        }
    }

    /**
     * Moves the traffic of a service.
     *
     * @param to the cluster that gets the traffic
     * @param within how long to wait for that cluster to catch up
     */
    record Switch(String incident, String subject, String to, List<GateName> forced, Duration within) implements Start {

        public static final Set<GateName> FORCEABLE = Collections.unmodifiableSet(EnumSet.of(GateName.RULE_ERROR,
                GateName.HOLD, GateName.INPUT_LAG, GateName.STANDBY, GateName.CATCH_UP, GateName.FOLLOWER));

        public Switch {
            forced = List.copyOf(forced);
            check(forced, FORCEABLE, within);
        }
    }

    /** Removes the write block that a switch has left on the cluster without traffic. */
    record Unblock(String incident, String subject) implements Start {}

    /**
     * Replaces the instance of a node.
     *
     * @param instance the one that the person saw, so that the order never applies to its successor
     * @param within how long to wait for the shards to leave the node
     */
    record Replace(String incident, String subject, String instance, List<GateName> forced, Duration within)
            implements Start {

        public static final Set<GateName> FORCEABLE = Set.of(GateName.HOLD);

        public Replace {
            forced = List.copyOf(forced);
            check(forced, FORCEABLE, within);
        }
    }

    private static void check(List<GateName> forced, Set<GateName> forceable, Duration within) {
        for (var gate : forced) {
            if (!forceable.contains(gate)) {
                throw new IllegalArgumentException("the gate " + gate + " cannot be forced. These can: " + forceable);
            }
        }
        if (within.isNegative() || within.toDays() > 30) {
            throw new IllegalArgumentException("within must be from 0 to 30 days, was " + within);
        }
    }
}
