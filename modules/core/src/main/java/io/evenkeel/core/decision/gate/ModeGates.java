package io.evenkeel.core.decision.gate;

import static io.evenkeel.core.decision.event.GateAnswer.no;
import static io.evenkeel.core.decision.event.GateAnswer.notYet;
import static io.evenkeel.core.decision.event.GateAnswer.yes;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.state.Fault;
import io.evenkeel.core.operator.Instruction;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.text.Plural;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.Supplier;

/** Gates that check whether the action is armed, and whether an operator must approve it first. */
final class ModeGates {

    private static final String DRY_RUN = "Evenkeel is in dry run";

    private ModeGates() {}

    /** Defers until an operator approves, if the policy requires that. A dry run needs no approval. */
    static GateAnswer approval(GateContext.Automatic context) {
        if (!context.safety().approval().contains(context.action())) {
            return yes(GateName.APPROVAL, "not needed");
        }
        if (!armedForManual(context).isYes()) {
            return yes(GateName.APPROVAL, "needed once it is armed");
        }
        return findApproval(context);
    }

    /** Returns whether an operator has approved this action, and the approval still applies. */
    static boolean isApproved(GateContext.Automatic context) {
        return findApproval(context).isYes();
    }

    private static GateAnswer findApproval(GateContext.Automatic context) {
        var fault = context.fault();
        if (fault.requests().delay() != null && context.safety().approval().contains(fault.action())) {
            return yes(GateName.APPROVAL, "approved; AWS has not accepted the call yet");
        }
        var command = context.state().approval(fault.incident(), fault.subject()).orElse(null);
        if (command == null || !command.activeAt(context.now())) {
            return notYet(GateName.APPROVAL, "a person must approve it").endedBy(approve(fault));
        }
        if (command.instruction() instanceof Instruction.Approve approval && approval.appliesTo(fault.version())) {
            return yes(GateName.APPROVAL, "by " + command.by() + ": " + command.reason());
        }
        return notYet(GateName.APPROVAL,
                "the failure has changed since " + command.by() + " approved the action. Approve it again")
                .endedBy(approve(fault));
    }

    /**
     * Returns the {@code approve} command for this fault. An approval allows one more action, or another hour of
     * attempts.
     */
    static Remedy.ForGate approve(Fault fault) {
        return Remedy.Approve.of(fault.incident(), fault.action(), fault.subject());
    }

    static GateAnswer armed(GateContext.Automatic context) {
        return armed(context, () -> describeDryRuns(context));
    }

    private static String describeDryRuns(GateContext.Automatic context) {
        var runs = context.state().dryRunsIncluding(context.fault(), context.now());
        if (runs.times() == 1) {
            return DRY_RUN;
        }
        return DRY_RUN + ", and would have acted here " + Plural.of(runs.times() - 1, "time") + " before, since "
                + runs.since();
    }

    /**
     * Like {@link #armed(GateContext.Automatic)}, but an operator command in dry run is not counted among the actions
     * that Evenkeel would have taken.
     */
    static GateAnswer armedForManual(GateContext context) {
        return armed(context, () -> DRY_RUN);
    }

    private static GateAnswer armed(GateContext context, Supplier<String> dryRun) {
        var disarm = OverrideGates.disarm(context);
        var armedBy = armedBy(context);
        if (armedBy.isPresent()) {
            return disarm.isYes() ? yes(GateName.ARMED, armedBy.get()) : disarm;
        }
        var remedies = new ArrayList<>(disarm.remedies());
        remedies.add(arm(context));
        return no(GateName.ARMED, disarm.isYes() ? dryRun.get() : disarm.detail() + "; it is not armed either")
                .endedBy(remedies);
    }

    private static Remedy.ForGate arm(GateContext context) {
        return new Remedy.Arm(new Subject.Named(context.armingNames().getFirst()), context.action());
    }

    private static Optional<String> armedBy(GateContext context) {
        if (context.policy().armed()) {
            return Optional.of("by configuration");
        }
        return context.overrides()
                .arming(context.action(), context.armingNames())
                .map(override -> "by " + override.by() + ": " + override.reason());
    }
}
