package io.evenkeel.drills;

import io.evenkeel.core.drill.DrillRun;
import java.util.Map;

/** The fault that a drill injects. */
public sealed interface DrillFault {

    /** The faults that need no configuration, by name. */
    Map<String, DrillFault> BUILT_IN = Map.of("terminate-instance", new Termination(), "fail-health-check",
            new HealthCheck(), "switch", new PlannedSwitch());

    DrillRun.Scope scope();

    /**
     * User-defined commands, which run in {@code sh}. The undo command may run twice, and may run after the node is
     * gone.
     */
    record Shell(DrillRun.Scope scope, String run, String undo) implements DrillFault {}

    /** Auto Scaling terminates the instance of a node. */
    record Termination() implements DrillFault {
        @Override
        public DrillRun.Scope scope() {
            return DrillRun.Scope.NODE;
        }
    }

    /** Makes Route 53 route to the passive cluster by calling AWS directly, as {@code switch --direct} does. */
    record HealthCheck() implements DrillFault {
        @Override
        public DrillRun.Scope scope() {
            return DrillRun.Scope.DNS;
        }
    }

    /** An ordinary switch, with its gates. */
    record PlannedSwitch() implements DrillFault {
        @Override
        public DrillRun.Scope scope() {
            return DrillRun.Scope.SWITCH;
        }
    }
}
