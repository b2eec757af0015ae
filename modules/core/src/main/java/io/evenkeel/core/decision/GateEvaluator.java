package io.evenkeel.core.decision;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.ActionVerdict.FactAge;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.decision.gate.GateContext;
import io.evenkeel.core.decision.gate.Gates;
import io.evenkeel.core.decision.operation.Operation;
import io.evenkeel.core.decision.operation.OperationCause;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.state.Fault;
import io.evenkeel.core.decision.state.RecentAction;
import io.evenkeel.core.facts.FactGroup;
import io.evenkeel.core.health.event.Voters;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Evaluates the gates for open faults, publishes each new verdict, and starts an operation when all gates pass. */
final class GateEvaluator {

    private final DecisionStep step;
    /**
     * Caches the count of master-eligible nodes per cluster. One count serves all faults of a cluster, because
     * evaluating gates does not change it.
     */
    private final Map<ClusterId, Voters> voters = new HashMap<>();

    GateEvaluator(DecisionStep step) {
        this.step = step;
    }

    /**
     * Evaluates the open faults.
     *
     * @param cluster evaluates only the faults that this cluster affects; empty for all faults
     */
    void evaluate(Optional<ClusterId> cluster) {
        for (var fault : step.state().faults().values()) {
            if (cluster.isEmpty() || fault.concerns(cluster.get(), step.policy())) {
                evaluateAlone(fault);
            }
        }
    }

    /** Evaluates one fault, so that a rule that throws for one cluster does not affect the other clusters. */
    private void evaluateAlone(Fault fault) {
        try {
            step.attempt(() -> evaluateFault(fault));
        } catch (RuntimeException thrown) {
            DecisionRules.isolate(step, fault.cluster(), thrown.toString());
        }
    }

    private void evaluateFault(Fault fault) {
        if (fault.judgement().verdict() == Verdict.ACT) {
            return;
        }
        var cluster = step.state().cluster(fault.cluster());
        switch (fault.action()) {
            case REPLACE_INSTANCE -> {
                var node = cluster.nodes().get(fault.name());
                if (node != null) {
                    evaluate(new GateContext.Replacement(step.state(), step.policy(), fault, node,
                            voters(fault.cluster()), step.now()));
                }
            }
            case FAIL_OVER -> {
                var service = step.policy().service(fault.name()).orElse(null);
                if (service != null) {
                    evaluate(
                            new GateContext.Failover(step.state(), step.policy(), fault, service, cluster, step.now()));
                }
            }
        }
    }

    private Voters voters(ClusterId cluster) {
        return voters.computeIfAbsent(cluster, id -> step.state().cluster(id).voters());
    }

    private void evaluate(GateContext.Automatic context) {
        var deciding = Gates.deciding(context);
        if (deciding.isPresent()) {
            refuse(context, deciding.get());
        } else if (context instanceof GateContext.Replacement
                && new Freezes(step).tripsCircuitBreaker(context.fault())) {
            evaluate(context);
        } else {
            request(context, Gates.answers(context));
        }
    }

    private void refuse(GateContext.Automatic context, GateAnswer deciding) {
        var fault = context.fault();
        var verdict = deciding.verdict();
        var blocking = blocking(context, deciding);
        if (verdict == fault.judgement().verdict() && blocking.equals(fault.judgement().blocks())) {
            return;
        }
        var answers = Gates.answers(context);
        if (verdict == Verdict.DRY_RUN) {
            step.state().put(fault, step.state().dryRunsIncluding(fault, step.now()));
        }
        step.state().put(fault.judged(verdict, blocking));
        var next = deciding.nextCheckAt();
        boolean expires = next != null && next.isAfter(step.now());
        publish(context, verdict, deciding.gate() + ": " + deciding.detail(), answers, null, expires ? next : null);
    }

    /**
     * Returns the blocking gates that are compared to decide whether a new verdict must be published.
     *
     * <p>
     * For a failover, these are all gates that do not pass, with their remedies, because the alert lists them all. For
     * a replacement, it is only the first gate, because a storm can have thousands of faults. The remedies of the
     * {@code armed} gate are always included: only they distinguish a disarmed subject from a plain dry run.
     */
    private static List<Fault.Block> blocking(GateContext.Automatic context, GateAnswer deciding) {
        if (context instanceof GateContext.Replacement) {
            return List
                    .of(new Fault.Block(deciding.gate(), deciding.gate().isDryRun() ? deciding.remedies() : List.of()));
        }
        return Gates.answers(context)
                .stream()
                .filter(answer -> !answer.isYes())
                .map(answer -> new Fault.Block(answer.gate(), answer.remedies()))
                .toList();
    }

    private void request(GateContext.Automatic context, List<GateAnswer> answers) {
        var fault = context.fault();
        // An incident that closes and reopens keeps its id but restarts its request count, so the request id also needs
        // the version.
        String id = fault.key() + "@" + fault.version() + "#" + (fault.requests().made() + 1);
        String reason = "all " + answers.size() + " gates passed" + approver(fault) + caveat(context);
        var cause = new OperationCause.ByFault(fault.incident(), reason, fault.key(), fault.version());
        var state = step.state();
        state.put(fault.requested());
        // Drop earlier operations for this fault: either they had no effect, or the new action request will detect
        // their effect.
        state.operations().removeIf(earlier -> earlier.answers(fault.key()));
        state.recentActions().removeIf(earlier -> earlier.incident().equals(fault.incident()));
        state.put(new RecentAction(id, fault.incident(), fault.action(), fault.cluster(), step.now()));
        state.approval(fault.incident(), fault.subject()).ifPresent(state::finish);
        Operation operation = switch (context) {
            case GateContext.Replacement node -> new ReplacementRules(step).start(id, cause, node);
            case GateContext.Failover failover ->
                new SwitchRules(step).start(id, cause, failover, false, DecisionPolicy.ACT_WITHIN);
        };

        publish(context, Verdict.ACT, reason, answers, operation.id(), null);

    }

    private String approver(Fault fault) {
        var approval = step.state().approval(fault.incident(), fault.subject()).orElse(null);
        return approval != null && approval.activeAt(step.now()) ? ", approved by " + approval.by() : "";
    }

    private static String caveat(GateContext.Automatic context) {
        return context instanceof GateContext.Failover move
                ? move.service().describeUnchecked(move.to()).map(", but "::concat).orElse("")
                : "";
    }

    private void publish(GateContext.Automatic context, Verdict verdict, String reason, List<GateAnswer> answers,
            @Nullable String requestId, @Nullable Instant nextCheckAt) {
        var fault = context.fault();
        step.publish(new ActionVerdict(fault.incident(), fault.subject(), fault.action(), verdict, reason, answers,
                requestId, step.now(), nextCheckAt, fault.version(), step.policy().revision(),
                factAges(fault.cluster())));
    }

    private List<FactAge> factAges(ClusterId cluster) {
        var known = step.state().facts(cluster);
        var ages = new ArrayList<FactAge>();
        for (var group : FactGroup.values()) {
            known.age(group, step.now()).ifPresent(age -> ages.add(new FactAge(group.name(), age)));
        }
        return ages;
    }
}
