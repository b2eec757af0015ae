package io.evenkeel.core.simulator;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.decision.event.Stop;
import io.evenkeel.core.decision.event.StopCause;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.core.order.OneTimeOrder;
import io.evenkeel.core.order.OperationOptions;
import io.evenkeel.core.order.StandingOrder;
import io.evenkeel.core.simulator.WorldMode.Arming;
import io.evenkeel.core.simulator.world.Chance;
import io.evenkeel.core.simulator.world.World;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Operators: they set and release holds, maintenance, silences and brakes, arm and disarm, and approve or acknowledge
 * most actions that wait for them. The clocks of their hosts are up to five minutes wrong.
 */
final class Operators {

    private static final long MINUTE = 60_000;
    private static final long WRONG_CLOCK = 5 * MINUTE;
    private static final String NAME = "operator";
    private static final String REASON = "simulated";
    /** Subjects of decisions about zones begin with it. */
    private static final String ZONES = "*/zone/";

    private final World world;
    private final WorldMode mode;
    private final Chance chance;
    private final SimulatedActions actions;
    private final Consumer<OneTimeOrder> orders;
    private int given;

    /** @param orders receives the records of {@code orders} */
    Operators(World world, WorldMode mode, SimulatedActions actions, Consumer<OneTimeOrder> orders) {
        this.world = world;
        this.mode = mode;
        this.chance = world.chance();
        this.actions = actions;
        this.orders = orders;
    }

    void plan() {
        planOperations();
        var subjects = new ArrayList<String>();
        world.clusters().forEach(cluster -> subjects.add(cluster.id().value()));
        world.services().forEach(service -> subjects.add(service.id().value()));
        world.recurring(0.1 * subjects.size(),
                () -> give(StandingOrder.Kind.HOLD, chance.oneOf(subjects), 60 * MINUTE));
        world.recurring(0.05 * subjects.size(),
                () -> give(StandingOrder.Kind.MAINTENANCE, chance.oneOf(subjects), 60 * MINUTE));
        world.recurring(0.05 * world.clusters().size(),
                () -> give(StandingOrder.Kind.SILENCE, chance.oneOf(world.clusters()).id().value(), 60 * MINUTE));
        world.recurring(0.05 * world.clusters().size(), () -> give(StandingOrder.Kind.HOLD,
                chance.oneOf(chance.oneOf(world.clusters()).nodes()).id().toString(), 60 * MINUTE));
        world.recurring(0.1, () -> give(StandingOrder.Kind.HOLD, StandingOrder.EVERYTHING, 60 * MINUTE));
        world.recurring(0.1, () -> give(StandingOrder.Kind.BRAKE, StandingOrder.EVERYTHING, 60 * MINUTE));
        if (mode.arming() == Arming.BY_OPERATORS) {
            var armed = new ArrayList<>(subjects);
            subjects.forEach(subject -> armed.addAll(List.of(subject + "/" + Action.REPLACE_INSTANCE.label(),
                    subject + "/" + Action.FAIL_OVER.label())));
            world.recurring(0.2 * subjects.size(),
                    () -> give(StandingOrder.Kind.ARM, chance.oneOf(armed), 6 * 60 * MINUTE));
            world.recurring(0.3, () -> give(StandingOrder.Kind.ARM, StandingOrder.EVERYTHING, 3 * 60 * MINUTE));
            world.recurring(0.1 * subjects.size(),
                    () -> give(StandingOrder.Kind.DISARM, chance.oneOf(armed), 60 * MINUTE));
        }
        world.recurring(0.1, () -> give(StandingOrder.Kind.DISARM, StandingOrder.EVERYTHING, 60 * MINUTE));
    }

    /** They order switches and replacements at random, whatever the state is. The gates must refuse the wrong ones. */
    private void planOperations() {
        for (var service : world.services()) {
            String name = service.id().value();
            var sides = List.of(service.primary().id().value(), service.standby().id().value());
            world.recurring(0.6, () -> operate(OneTimeOrder.Kind.SWITCH, name, chance.oneOf(sides)));
            world.recurring(0.5, () -> operate(OneTimeOrder.Kind.UNBLOCK, name, ""));
        }
        world.recurring(0.15 * world.clusters().size(), () -> {
            var node = chance.oneOf(chance.oneOf(world.clusters()).nodes());
            operate(OneTimeOrder.Kind.REPLACE, node.id().toString(), node.instance());
        });
    }

    private void operate(OneTimeOrder.Kind kind, String subject, String target) {
        var options = new OperationOptions(target, List.of(), Duration.ofMinutes(2));
        var order = OneTimeOrder.operation("order-" + ++given, kind, subject, options, NAME, REASON, onAWrongClock())
                .appendedAt(world.timeline().instant());
        world.timeline().note(NAME + " orders " + kind + " of " + subject + " " + target);
        orders.accept(order);
        if (chance.happens(0.2)) {
            world.timeline().in(chance.between(1_000, 2 * MINUTE), () -> orders.accept(order));
        }
    }

    private void give(StandingOrder.Kind kind, String subject, long longest) {
        long lasts = chance.between(MINUTE, longest);
        var sentAt = onAWrongClock();
        var order = kind == StandingOrder.Kind.BRAKE
                ? new StandingOrder(kind, subject, NAME, REASON, sentAt, Instant.MAX)
                : new StandingOrder("order-" + ++given, kind, subject, NAME, REASON, sentAt, sentAt.plusMillis(lasts));
        actions.give(order);
        if (kind == StandingOrder.Kind.BRAKE || chance.happens(0.7)) {
            world.timeline().in(chance.between(MINUTE / 2, lasts), () -> release(order));
        }
    }

    private Instant onAWrongClock() {
        return Instant.ofEpochMilli(world.now() + chance.between(-WRONG_CLOCK, WRONG_CLOCK));
    }

    /** A brake is released by a record with a name, all others by a tombstone. */
    private void release(StandingOrder order) {
        if (order.kind() == StandingOrder.Kind.BRAKE) {
            actions.give(StandingOrder.brakeRelease(NAME, REASON, world.timeline().instant()));
        } else {
            actions.release(order.key());
        }
    }

    /** DECISION has set the brake itself. An operator releases it later. */
    void stopped(StandingOrder brake) {
        world.timeline().in(chance.between(MINUTE, 60 * MINUTE), () -> release(brake));
    }

    /** Most decisions that wait for an operator get an answer. */
    void decided(Decision decision) {
        if (decision instanceof ActionVerdict verdict && verdict.verdict() == Verdict.WAIT
                && verdict.isDecidedBy(GateName.APPROVAL)) {
            if (chance.happens(0.8)) {
                world.timeline().in(chance.between(5_000, 10 * MINUTE), () -> approve(verdict));
            }
        } else if (chance.happens(resumed(decision))) {
            world.timeline()
                    .in(chance.between(MINUTE / 2, 15 * MINUTE),
                            () -> order(OneTimeOrder.Kind.RESUME, "", resumable(decision.subject()), 0));
        }
    }

    /** The person on call acknowledges about a third of all pages. */
    void notified(Notification notification) {
        if (notification.severity() == Severity.PAGE && notification.acknowledgedBy().isEmpty()
                && notification.kind() != Notification.Kind.RESOLVED && chance.happens(0.3)) {
            world.timeline()
                    .in(chance.between(MINUTE / 2, 15 * MINUTE),
                            () -> order(OneTimeOrder.Kind.ACKNOWLEDGE, notification.incident(), "", 0));
        }
    }

    /** The cluster of a node or a storm, or the zone. */
    private static String resumable(String subject) {
        return subject.startsWith(ZONES)
                ? "zone:" + subject.substring(ZONES.length())
                : subject.substring(0, Math.max(0, subject.indexOf('/')));
    }

    private static double resumed(Decision decision) {
        return switch (decision) {
            case Stop stop when stop.status() == Stop.Status.IMPOSED ->
                stop.cause().kind() == StopCause.Kind.ZONE ? 0.3 : 0.7;
            case ActionVerdict verdict when verdict.actsOnFault(Action.REPLACE_INSTANCE) -> 0.3;
            case Stop _,
                    ActionVerdict _,
                    OperationProgress _ -> 0;
        };
    }

    /** Approves the current version, any version, or by mistake the one before. */
    private void approve(ActionVerdict decision) {
        long current = Objects.requireNonNull(decision.transitionVersion());
        int version = chance.below(10);
        order(OneTimeOrder.Kind.APPROVE, decision.incident(), decision.subject(),
                version < 2 ? current - 1 : version < 5 ? 0 : current);
    }

    private void order(OneTimeOrder.Kind kind, String incident, String subject, long version) {
        var sentAt = onAWrongClock();
        var order = new OneTimeOrder("order-" + ++given, kind, incident, subject, NAME, REASON, sentAt,
                sentAt.plusMillis(chance.between(MINUTE, 30 * MINUTE)), version).appendedAt(world.timeline().instant());
        world.timeline()
                .note(NAME + " gives " + kind + " of " + incident + subject + ", version " + version + ", until "
                        + order.expiresAt());
        orders.accept(order);
        if (chance.happens(0.1)) {
            world.timeline().in(chance.between(1_000, 10 * MINUTE), () -> orders.accept(order));
        }
    }
}
