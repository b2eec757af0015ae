package io.evenkeel.core.decision.event;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.GateName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Whether Evenkeel takes an action, and why. A fault or the order of a person asks for the action.
 *
 * @param reason the gate that decided, and what it found
 * @param gates every gate's answer, in order
 * @param requestId of the operation that it starts; null unless the verdict is ACT
 * @param nextCheckAt when time alone may change the verdict; null when only new data or a person can
 * @param transitionVersion version of the transition that opened the fault; null for an order
 * @param factAges ages of the cluster's facts
 */
public record ActionVerdict(String incident, String subject, Action action, Verdict verdict, String reason,
        List<GateAnswer> gates, @Nullable String requestId, Instant at, @Nullable Instant nextCheckAt,
        @Nullable Long transitionVersion, String policyRevision, List<FactAge> factAges) implements Decision {

    /** @param group name of a {@link io.evenkeel.core.facts.FactGroup} */
    public record FactAge(String group, Duration age) {}

    public ActionVerdict {
        gates = List.copyOf(gates);
        factAges = List.copyOf(factAges);
    }

    /** A verdict on a fault that starts nothing, and that neither time nor facts change. */
    public ActionVerdict(String incident, String subject, Action action, Verdict verdict, String reason,
            List<GateAnswer> gates, Instant at, long transitionVersion, String policyRevision) {
        this(incident, subject, action, verdict, reason, gates, null, at, null, transitionVersion, policyRevision,
                List.of());
    }

    /** Whether it answers the order of a person, and not a fault. */
    public boolean answersOrder() {
        return transitionVersion == null;
    }

    /** Whether Evenkeel takes this action by itself. */
    public boolean actsOnFault(Action taken) {
        return verdict == Verdict.ACT && action == taken && !answersOrder();
    }

    /** The first gate that did not pass; empty when all passed, or none was asked. */
    public Optional<GateName> decidedBy() {
        return gates.stream().filter(gate -> !gate.isYes()).map(GateAnswer::gate).findFirst();
    }

    public boolean isDecidedBy(GateName gate) {
        return decidedBy().equals(Optional.of(gate));
    }
}
