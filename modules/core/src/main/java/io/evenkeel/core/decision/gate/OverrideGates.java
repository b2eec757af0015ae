package io.evenkeel.core.decision.gate;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.order.OverridesInForce;
import io.evenkeel.core.order.StandingOrder;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.text.Times;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** Gates on the overrides that stop an action: holds and disarming. */
final class OverrideGates {

    private OverrideGates() {}

    static GateAnswer hold(GateContext context) {
        return hold(context.orders(), context.subjects());
    }

    /**
     * Defers while a hold applies.
     *
     * @param subjects the clusters, node or service that the action affects. A hold on any of them stops the action
     */
    static GateAnswer hold(OverridesInForce orders, List<String> subjects) {
        var holds = orders.holding(subjects);
        if (holds.isEmpty()) {
            return GateAnswer.yes(GateName.HOLD, "no hold applies");
        }
        String numbers = described(holds, "holds", orders.now());
        var end = holds.getFirst().expiresAt().orElse(null);
        return GateAnswer.waitUntil(end, GateName.HOLD, numbers).endedBy(remedies(holds));
    }

    static GateAnswer disarm(GateContext context) {
        return disarm(context.orders(), context.action(), context.subjects());
    }

    static GateAnswer disarm(OverridesInForce orders, Action action, List<String> subjects) {
        var disarms = orders.disarming(action, subjects);
        return disarms.isEmpty()
                ? GateAnswer.yes(GateName.ARMED, "no override disarms this action")
                : GateAnswer.no(GateName.ARMED, described(disarms, "has disarmed", orders.now()))
                        .endedBy(remedies(disarms));
    }

    private static List<Remedy.Order> remedies(List<? extends StandingOrder> orders) {
        return orders.stream().map(Remedy::ending).toList();
    }

    private static String described(List<? extends StandingOrder> orders, String verb, Instant now) {
        return orders.stream().map(order -> described(order, verb, now)).collect(Collectors.joining("; "));
    }

    /** Returns a description such as {@code ann holds search until 20:37 UTC (index rebuild)}. */
    private static String described(StandingOrder order, String verb, Instant now) {
        String subject = order.subject().equals(Subject.everything()) ? "everything" : order.subject().toString();
        return order.by() + " " + verb + " " + subject
                + order.expiresAt().map(end -> " until " + Times.minute(end, now)).orElse("")
                + (order.reason().isEmpty() ? "" : " (" + order.reason() + ")");
    }
}
