package io.evenkeel.core.operator;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.Subject;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What an operator command ({@link OperatorCommand}) asks for. */
public sealed interface Instruction {

    /**
     * Allows one action on one node or service, once.
     *
     * @param version the version of the transition that the operator saw; null for any version
     */
    record Approve(String incident, String subject, @Nullable Long version) implements Instruction {

        public boolean appliesTo(long transitionVersion) {
            return version == null || version == transitionVersion;
        }
    }

    /** Stops the reminders for an incident. It starts no action and resolves nothing. */
    record Acknowledge(String incident) implements Instruction {}

    /**
     * Lets Evenkeel act again after it has stopped itself, for example because of a storm or the circuit breaker.
     *
     * @param subject a cluster or a zone. To reset the circuit breaker, the subject is everything
     */
    record Resume(Subject subject) implements Instruction {}

    /**
     * Records the author of a change that a command makes on another topic. No rule acts on it.
     *
     * @param change the words that follow the author in a sentence, such as {@code requested to retire primary/data-1}
     */
    record Note(String change) implements Instruction {}

    /** Starts an operation: a switch, a replacement, or the removal of a write block. */
    sealed interface Start extends Instruction {

        /** The incident that the operation opens. */
        String incident();

        /** The service or the node. */
        String subject();

        /** The gates that the operator overrides for this command only. */
        default List<GateName> forced() {
            return List.of();
        }

        /** Returns the gates that an operator may override. */
        default Set<GateName> forceable() {
            return switch (this) {
                case Switch _ -> Switch.FORCEABLE;
                case Replace _ -> Replace.FORCEABLE;
                case Unblock _ -> Unblock.FORCEABLE;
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

    /** Removes the write block that a switch has left on the passive cluster. */
    record Unblock(String incident, String subject, List<GateName> forced) implements Start {

        public static final Set<GateName> FORCEABLE = Set.of(GateName.WRITE_ATTEMPTS);

        public Unblock {
            forced = List.copyOf(forced);
            check(forced, FORCEABLE, Duration.ZERO);
        }
    }

    /**
     * Replaces the EC2 instance of a node.
     *
     * @param instance the EC2 instance that the operator saw, so that the command never applies to its successor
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
