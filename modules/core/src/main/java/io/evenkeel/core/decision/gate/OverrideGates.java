package io.evenkeel.core.decision.gate;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.operator.OverridesInForce;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.text.Times;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** Gates on the overrides that stop an action: holds and disarming. */
final class OverrideGates {

    private OverrideGates() {}

    static GateAnswer hold(GateContext context) {
        return hold(context.overrides(), context.subjects());
    }

    /**
     * Defers while a hold applies.
     *
     * @param subjects the clusters, node or service that the action affects. A hold on any of them stops the action
     */
    static GateAnswer hold(OverridesInForce overrides, List<String> subjects) {
        var holds = overrides.holding(subjects);
        if (holds.isEmpty()) {
            return GateAnswer.yes(GateName.HOLD, "no hold applies");
        }
        String numbers = described(holds, "holds", overrides.now());
        var end = holds.getFirst().expiresAt().orElse(null);
        return GateAnswer.waitUntil(end, GateName.HOLD, numbers).endedBy(remedies(holds));
    }

    static GateAnswer disarm(GateContext context) {
        return disarm(context.overrides(), context.action(), context.subjects());
    }

    static GateAnswer disarm(OverridesInForce overrides, Action action, List<String> subjects) {
        var disarms = overrides.disarming(action, subjects);
        return disarms.isEmpty()
                ? GateAnswer.yes(GateName.ARMED, "no override disarms this action")
                : GateAnswer.no(GateName.ARMED, described(disarms, "has disarmed", overrides.now()))
                        .endedBy(remedies(disarms));
    }

    private static List<Remedy.ForGate> remedies(List<? extends OperatorOverride> overrides) {
        return overrides.stream().map(Remedy::ending).toList();
    }

    private static String described(List<? extends OperatorOverride> overrides, String verb, Instant now) {
        return overrides.stream().map(override -> described(override, verb, now)).collect(Collectors.joining("; "));
    }

    /** Returns a description such as {@code ann holds search until 20:37 UTC (index rebuild)}. */
    private static String described(OperatorOverride override, String verb, Instant now) {
        String subject = override.subject().equals(Subject.everything()) ? "everything" : override.subject().toString();
        return override.by() + " " + verb + " " + subject
                + override.expiresAt().map(end -> " until " + Times.minute(end, now)).orElse("")
                + (override.reason().isEmpty() ? "" : " (" + override.reason() + ")");
    }
}
