package io.evenkeel.core.decision.gate;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.order.OrdersInForce;
import io.evenkeel.core.order.StandingOrder;
import io.evenkeel.core.order.StandingOrder.Kind;
import io.evenkeel.core.text.Times;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** Gates on orders that stop an action: brake, hold, maintenance and disarming. */
final class OrderGates {

    private OrderGates() {}

    /** The gate of DECISION, on the orders that it has read. */
    static <C extends GateContext> Gate<C> on(Kind kind) {
        return context -> check(kind, context.orders(), context.action(), context.subjects());
    }

    /** @param subjects cluster, node or service that the action affects; an order on any one of them stops it */
    static GateAnswer check(Kind kind, OrdersInForce orders, Action action, List<String> subjects) {
        var gate = switch (kind) {
            case BRAKE -> GateName.BRAKE;
            case HOLD -> GateName.HOLD;
            case MAINTENANCE -> GateName.MAINTENANCE;
            case DISARM -> GateName.DISARM;
            case SILENCE, ARM -> throw new IllegalArgumentException(kind + " stops nothing");
        };
        var stopping = orders.stopping(kind, action, subjects);
        if (stopping.isEmpty()) {
            return GateAnswer.yes(gate, "none");
        }
        var end = stopping.getFirst().expiresAt();
        String numbers =
                stopping.stream().map(order -> described(order, orders.now())).collect(Collectors.joining("; "));
        return (kind == Kind.DISARM
                ? GateAnswer.no(gate, numbers)
                : GateAnswer.waitUntil(end.equals(Instant.MAX) ? Instant.EPOCH : end, gate, numbers))
                .endedBy(stopping.stream().map(StandingOrder::remedy).toList());
    }

    /** Such as {@code ann holds search until 20:37 UTC (index rebuild)}. */
    private static String described(StandingOrder order, Instant now) {
        String subject = order.subject().equals(StandingOrder.EVERYTHING) ? "everything" : order.subject();
        String what = switch (order.kind()) {
            case HOLD -> order.by() + " holds " + subject;
            case MAINTENANCE -> order.by() + " has put " + subject + " in maintenance";
            case DISARM -> order.by() + " has disarmed " + subject;
            case BRAKE -> order.isTripped() ? "the brake has tripped" : order.by() + " set the brake";
            case SILENCE, ARM -> throw new IllegalArgumentException("stops nothing: " + order);
        };
        return what + (order.expiresAt().equals(Instant.MAX) ? "" : " until " + Times.minute(order.expiresAt(), now))
                + (order.reason().isEmpty() ? "" : " (" + order.reason() + ")");
    }
}
