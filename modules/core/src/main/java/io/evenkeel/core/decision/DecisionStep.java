package io.evenkeel.core.decision;

import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.decision.event.OperationStep;
import io.evenkeel.core.decision.event.Stop;
import io.evenkeel.core.decision.event.StopCause;
import io.evenkeel.core.decision.operation.Operation;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.health.event.Versions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** One input being processed: the state it changes, and the outputs so far. */
final class DecisionStep {

    private final DecisionState state;
    private final DecisionPolicy policy;
    private final Instant now;
    private final List<DecisionOutput> outputs = new ArrayList<>();

    DecisionStep(DecisionState state, DecisionPolicy policy, Instant now) {
        this.state = state;
        this.policy = policy;
        this.now = now;
    }

    DecisionState state() {
        return state;
    }

    DecisionPolicy policy() {
        return policy;
    }

    Instant now() {
        return now;
    }

    List<DecisionOutput> outputs() {
        return List.copyOf(outputs);
    }

    void publish(DecisionOutput output) {
        outputs.add(output);
    }

    void publish(String incident, StopCause cause, Stop.Status status, String reason) {
        publish(new Stop(incident, cause, status, reason, now, policy.revision()));
    }

    void publish(Decision decision) {
        publish(new DecisionOutput.Decided(decision));
    }

    long nextVersion(long previous) {
        return Versions.next(previous, now);
    }

    /** Begins the next step of an operation. */
    void begin(Operation operation, OperationStep next, Instant deadline) {
        var begun = operation.with(operation.progress().at(next, deadline));
        state.put(begun);
        report(begun, OperationProgress.Status.IN_PROGRESS, next.text());
    }

    /** Repeats the request of the step after a pause. Publishes what it found if that is new. */
    void repeat(Operation operation, Duration pause, String finding) {
        var progress = operation.progress();
        state.put(operation.with(progress.retriedAt(now.plus(pause), finding)));
        if (!finding.equals(progress.finding())) {
            report(operation,
                    progress.reportedOverdue()
                            ? OperationProgress.Status.OVERDUE
                            : OperationProgress.Status.IN_PROGRESS,
                    finding);
        }
    }

    /** By then, a request that is published now has ended: a process may claim it just before it expires. */
    Instant outcomeDeadline() {
        return now.plus(DecisionPolicy.ACT_WITHIN).plus(ActionRequest.LONGEST_LEASE);
    }

    /** Publishes how far an operation has come. */
    void report(Operation operation, OperationProgress.Status status, String reason) {
        var command = operation.command();
        publish(new OperationProgress(operation.cause().incident(), command.subject(), command.action(), operation.id(),
                operation.step(), status, reason, now, policy.revision()));
    }

    /** Makes all changes and outputs of this part, or none if it throws. */
    void attempt(Runnable part) {
        int before = outputs.size();
        try {
            state.tables().attempt(part);
        } catch (RuntimeException thrown) {
            outputs.subList(before, outputs.size()).clear();
            throw thrown;
        }
    }
}
