package io.evenkeel.core.decision.event;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.GateName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What was decided about an incident and why, also when nothing is done.
 *
 * @param incident the incident; key of the {@code decisions} topic
 * @param subject {@code cluster/node} or cluster id or service id
 * @param reason one line for people: the gate that decided, and what it found
 * @param gates every gate's answer, in order
 * @param requestId the request that it caused; empty when none
 * @param at append time of the record that caused it
 * @param nextCheckAt when time alone may change the deciding gate's answer; equals {@code at} when only new data or a
 *     person can
 * @param transitionVersion version of the transition that opened the fault
 * @param factAges ages of the cluster's facts
 * @param step of the operation that it starts or follows; null if there is none
 * @param stop the cause of a {@link Action#FREEZE} or {@link Action#ZONAL_SHIFT}; null for other actions
 */
public record Decision(String incident, String subject, Action action, Verdict verdict, String reason,
        List<GateAnswer> gates, String requestId, Instant at, Instant nextCheckAt, long transitionVersion,
        String policyRevision, List<FactAge> factAges, @Nullable OperationStep step, @Nullable StopCause stop) {

    /** @param group name of a {@link io.evenkeel.core.facts.FactGroup} */
    public record FactAge(String group, Duration age) {}

    public enum Verdict {
        ACT,
        /** All other gates passed, but the cluster or service is not armed. */
        DRY_RUN,
        WAIT,
        REFUSE,
        /** The fault has ended, and needs no action any more. */
        CLOSED,
        /** AWS has accepted the action, and it has not worked yet. */
        IN_PROGRESS,
        /** The action should have worked by now. A person must look. */
        OVERDUE,
        /** The action has worked, or a person has ended it. */
        DONE
    }

    public Decision {
        gates = List.copyOf(gates);
        factAges = List.copyOf(factAges);
    }

    /** Without facts and without an operation. */
    public Decision(String incident, String subject, Action action, Verdict verdict, String reason,
            List<GateAnswer> gates, String requestId, Instant at, Instant nextCheckAt, long transitionVersion,
            String policyRevision) {
        this(incident, subject, action, verdict, reason, gates, requestId, at, nextCheckAt, transitionVersion,
                policyRevision, List.of(), null, null);
    }

    /** Actions stop, or with {@link Verdict#CLOSED} they may continue. */
    public static Decision ofStop(String incident, StopCause stop, Verdict verdict, String reason, Instant at,
            String policyRevision) {
        var action = stop.kind() == StopCause.Kind.ZONE ? Action.ZONAL_SHIFT : Action.FREEZE;
        return new Decision(incident, stop.kind().subject(stop.scope()), action, verdict, reason, List.of(), "", at, at,
                0, policyRevision, List.of(), null, stop);
    }

    /** The first gate that did not pass; empty when all passed, or none was asked. */
    public Optional<GateName> decidedBy() {
        return gates.stream().filter(gate -> !gate.isYes()).map(GateAnswer::gate).findFirst();
    }

    public boolean isDecidedBy(GateName gate) {
        return decidedBy().equals(Optional.of(gate));
    }
}
