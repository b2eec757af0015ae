package io.evenkeel.core.decision.gate;

import static io.evenkeel.core.decision.event.GateAnswer.no;
import static io.evenkeel.core.decision.event.GateAnswer.notYet;
import static io.evenkeel.core.decision.event.GateAnswer.yes;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.state.Fault;
import io.evenkeel.core.order.Instruction;
import io.evenkeel.core.remedy.Remedy;
import java.util.Optional;

/** Is Evenkeel armed here, and must a person approve first? */
final class ModeGates {

    private ModeGates() {}

    /** A dry run asks nobody to approve. */
    static GateAnswer approval(GateContext.Automatic context) {
        var fault = context.fault();
        if (!context.safety().approval().contains(fault.action())) {
            return yes(GateName.APPROVAL, "not needed");
        }
        if (armedBy(context).isEmpty() || !OrderGates.disarm(context).isYes()) {
            return yes(GateName.APPROVAL, "needed once it is armed");
        }
        if (fault.requests().delay() != null) {
            return yes(GateName.APPROVAL, "approved; AWS has not accepted the call yet");
        }
        var approved = context.state()
                .approval(fault.incident(), fault.subject())
                .filter(order -> order.activeAt(context.now()));
        if (approved.isEmpty()) {
            return notYet(GateName.APPROVAL, "a person must approve it").endedBy(approve(fault));
        }
        var order = approved.get();
        return order.instruction() instanceof Instruction.Approve approval && approval.appliesTo(fault.version())
                ? yes(GateName.APPROVAL, "by " + order.by() + ": " + order.reason())
                : notYet(GateName.APPROVAL,
                        "the failure has changed since " + order.by() + " approved the action. Approve it again")
                        .endedBy(approve(fault));
    }

    /** Allows one more action, or another hour of attempts. */
    static Remedy.Order approve(Fault fault) {
        return Remedy.Approve.of(fault.incident(), fault.action(), fault.subject());
    }

    static GateAnswer armed(GateContext.Automatic context) {
        return armedBy(context).map(by -> yes(GateName.ARMED, by)).orElseGet(() -> {
            var fault = context.fault();
            var runs = context.state().dryRunsIncluding(fault, context.now());
            return no(GateName.ARMED, "dry run: would have acted " + runs.times() + " times here since " + runs.since())
                    .endedBy(arm(context));
        });
    }

    /** An order in dry run does not count among the actions that Evenkeel would have taken. */
    static GateAnswer armedForOrder(GateContext context) {
        return armedBy(context).map(by -> yes(GateName.ARMED, by))
                .orElseGet(() -> no(GateName.ARMED, "Evenkeel is in dry run").endedBy(arm(context)));
    }

    private static Remedy.Order arm(GateContext context) {
        return new Remedy.Arm(new Subject.Named(context.armingNames().getFirst()), context.action());
    }

    private static Optional<String> armedBy(GateContext context) {
        if (context.policy().armed()) {
            return Optional.of("by configuration");
        }
        return context.orders()
                .arming(context.action(), context.armingNames())
                .map(order -> "by " + order.by() + ": " + order.reason());
    }
}
