package io.evenkeel.core.order;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.order.StandingOrder.Kind;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which orders win for an action: always the safe ones. Every part that asks whether Evenkeel may act asks here.
 * docs/operate/orders.md explains the rules to operators.
 */
public record OrdersInForce(Collection<StandingOrder> orders, Instant now) {

    /**
     * The orders of a kind that stop an action, the longest one first. Each of them is enough.
     *
     * @param subjects cluster, node or service that the action affects
     */
    public List<StandingOrder> stopping(Kind kind, Action action, Collection<String> subjects) {
        return active(kind).filter(order -> action != Action.FAIL_OVER || !order.isTripped())
                .filter(order -> subjects.stream()
                        .anyMatch(subject -> kind == Kind.DISARM
                                ? order.arms(subject, action) && !isArmedAgain(order, action)
                                : order.covers(subject)))
                .sorted(Comparator.comparing(StandingOrder::expiresAt).reversed())
                .toList();
    }

    /** The order that arms an action for one of these names. It counts only if no order disarms the action. */
    public Optional<StandingOrder> arming(Action action, Collection<String> names) {
        return active(Kind.ARM).filter(order -> names.stream().anyMatch(name -> order.arms(name, action)))
                .max(Comparator.comparing(StandingOrder::expiresAt));
    }

    /** A person has armed exactly this subject later. */
    private boolean isArmedAgain(StandingOrder disarm, Action action) {
        return active(Kind.ARM).anyMatch(arm -> arm.armedName().equals(disarm.armedName())
                && arm.arms(disarm.armedName(), action) && arm.setAt().isAfter(disarm.setAt()));
    }

    private Stream<StandingOrder> active(Kind kind) {
        return orders.stream().filter(order -> order.kind() == kind && order.activeAt(now));
    }
}
