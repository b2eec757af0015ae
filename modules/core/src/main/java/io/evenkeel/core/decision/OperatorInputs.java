package io.evenkeel.core.decision;

import io.evenkeel.core.decision.event.Stop;
import io.evenkeel.core.decision.event.StopCause;
import io.evenkeel.core.order.OneTimeOrder;
import io.evenkeel.core.order.StandingOrder;
import io.evenkeel.core.order.StandingOrder.Kind;
import java.time.Duration;

/** Standing and one-time orders: set, released and expired. */
final class OperatorInputs {

    private static final Duration HOUR = Duration.ofHours(1);
    /** The longest block period. */
    private static final Duration RESUMED_FOR = Duration.ofDays(7);
    /** Longer than the longest {@code actAfter}. */
    private static final Duration ENDED_STOPS_KEPT = Duration.ofDays(2);

    private final DecisionStep step;

    OperatorInputs(DecisionStep step) {
        this.step = step;
    }

    void onStandingOrder(StandingOrder order) {
        if (order.kind() == Kind.BRAKE && !order.activeAt(step.now())) {
            releaseBrake(order);
        } else if (order.kind() != Kind.BRAKE || !isHeld(order)) {
            step.state().put(order);
        }
    }

    /**
     * The first brake stays, unless a person's brake stops more. One that DECISION has set itself also comes back as an
     * input, with another time.
     */
    private boolean isHeld(StandingOrder brake) {
        var held = step.state().standingOrders().get(brake.key());
        return held != null && held.activeAt(step.now()) && (brake.isTripped() || !held.isTripped());
    }

    /** Keeps the release with its time: the brake counts only later actions. */
    private void releaseBrake(StandingOrder order) {
        if (order.by().isBlank() || order.by().equals(StandingOrder.ITSELF)) {
            return;
        }
        var held = step.state().standingOrders().get(order.key());
        step.state().put(order.releasedAt(step.now()));
        if (held != null && held.activeAt(step.now())) {
            step.state().end(held, step.now());
            step.publish(GateEvaluator.brakeIncident(held), StopCause.brake(held.reason()), Stop.Status.ENDED,
                    "brake released by " + order.by() + ": " + order.reason());
        }
    }

    void onReleased(String key) {
        if (!StandingOrder.endsByTombstone(key)) {
            return;
        }
        var order = step.state().standingOrders().get(key);
        if (order != null) {
            step.state().standingOrders().remove(key);
            step.state().end(order, order.activeAt(step.now()) ? step.now() : order.expiresAt());
            if (order.kind() == Kind.HOLD) {
                new ReplacementRules(step).release(order);
            }
        }
        if (key.startsWith(StandingOrder.key(Kind.HOLD, ""))) {
            endIsolation(StandingOrder.subjectOf(key));
        }
    }

    private void endIsolation(String subject) {
        step.state()
                .isolations()
                .values()
                .stream()
                .filter(isolation -> subject.equals(StandingOrder.EVERYTHING)
                        || subject.equals(isolation.cluster().value()))
                .forEach(isolation -> {
                    step.state().isolations().remove(isolation.cluster().value());
                    step.publish(isolation.incident(), isolation.cause(), Stop.Status.ENDED, "released by a person");
                });
    }

    void onOneTimeOrder(OneTimeOrder order) {
        if (!order.activeAt(step.now()) || step.state().isDone(order)) {
            return;
        }
        switch (order.kind()) {
            case APPROVE -> step.state()
                    .faults()
                    .values()
                    .stream()
                    .filter(fault -> fault.incident().equals(order.incident())
                            && fault.subject().equals(order.subject()))
                    .forEach(fault -> step.state().put(fault.approved(step.now())));
            case RESUME -> new Freezes(step).resume(order);
            case SWITCH, UNBLOCK, REPLACE -> {
                step.state().finish(order);
                new Operations(step).start(order);
                return;
            }
            case ACKNOWLEDGE -> {
                // It only concerns notifications.
                return;
            }
        }
        step.state().put(order);
    }

    void expire() {
        step.state()
                .standingOrders()
                .values()
                .stream()
                .filter(order -> !order.activeAt(step.now()) && order.kind() != Kind.BRAKE)
                .forEach(order -> {
                    step.state().standingOrders().remove(order.key());
                    step.state().end(order, order.expiresAt());
                });
        step.state().endedStops().removeIf(ended -> ended.at().plus(ENDED_STOPS_KEPT).isBefore(step.now()));
        step.state().oneTimeOrders().removeIf(this::isOver);
        var kept = step.now().minus(longestMemory());
        step.state().recentActions().removeIf(action -> action.at().isBefore(kept));
    }

    private boolean isOver(OneTimeOrder order) {
        return switch (order.kind()) {
            case APPROVE, ACKNOWLEDGE, SWITCH, UNBLOCK, REPLACE -> !order.activeAt(step.now());
            case RESUME -> order.givenAt().plus(RESUMED_FOR).isBefore(step.now());
        };
    }

    /** Recent actions are kept for the longest period that any gate counts them over. */
    private Duration longestMemory() {
        var safety = step.policy().safety();
        var longest = safety.brake().window().compareTo(safety.blockPeriod()) > 0
                ? safety.brake().window()
                : safety.blockPeriod();
        return longest.compareTo(HOUR) > 0 ? longest : HOUR;
    }
}
