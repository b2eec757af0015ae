package io.evenkeel.core.simulator;

import io.evenkeel.core.alert.AlertInput;
import io.evenkeel.core.alert.AlertPolicy;
import io.evenkeel.core.alert.AlertState;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.notification.NotificationInput;
import io.evenkeel.core.notification.NotificationPolicy;
import io.evenkeel.core.notification.NotificationState;
import io.evenkeel.core.simulator.rule.PipelineEvent;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * ALERT with its notifications. Reads {@code decision-inputs} and {@code decisions}, and commits state and offset with
 * each record.
 */
final class SimulatedAlerts implements PipelineTask {

    private final PartsUnderTest parts;
    private final Consumer<PipelineEvent> events;
    private final Log<DecisionInput> log;
    private final Deque<AlertInput> others = new ArrayDeque<>();
    private final NotificationPolicy policy;
    private final AlertPolicy forAlerts;
    private final AlertState state;
    private final NotificationState notifications = new NotificationState();
    private final SimulatedChannels channels;
    private Instant now = Instant.EPOCH;
    private long position;
    private boolean running;

    SimulatedAlerts(long seed, PartsUnderTest parts, Consumer<PipelineEvent> events, Log<DecisionInput> log,
            List<DecisionPolicy.Service> services, ToIntFunction<ClusterId> partitions) {
        this.state = new AlertState(partitions);
        this.policy = NotificationPolicy.oneRoute("pager").with(services);
        this.forAlerts = policy.forAlerts();
        this.parts = parts;
        this.events = events;
        this.log = log;
        this.channels = new SimulatedChannels(seed, events, delivery -> read(new AlertInput.Delivered(delivery)));
    }

    /** @param input that is not on {@code decision-inputs} */
    void read(AlertInput input) {
        others.add(input);
    }

    void readOn() {
        while (running && position < log.end()) {
            var appended = Instant.ofEpochMilli(log.appendedAt(position));
            var input = log.value(position++);
            now = input.advance(state.clock(), appended);
            apply(new AlertInput.Shared(input));
            events.accept(new PipelineEvent.AlertsUpdated(Optional.of(input), now));
            if (input instanceof DecisionInput.Ticked) {
                channels.tick(now);
            }
        }
        while (running && !others.isEmpty()) {
            apply(others.removeFirst());
            events.accept(new PipelineEvent.AlertsUpdated(Optional.empty(), now));
        }
    }

    private void apply(AlertInput input) {
        for (var alert : parts.alert(state, forAlerts, input, now)) {
            events.accept(new PipelineEvent.Alerted(alert));
            notify(new NotificationInput.Alerted(alert));
        }
        if (input instanceof AlertInput.Shared(var shared)) {
            notify(new NotificationInput.Shared(shared));
        }
    }

    private void notify(NotificationInput input) {
        for (var notification : parts.notify(notifications, input, policy, now)) {
            events.accept(new PipelineEvent.Notified(notification));
            channels.add(notification);
        }
    }

    @Override
    public void start() {
        running = true;
        readOn();
    }

    @Override
    public void stop() {
        running = false;
    }

    @Override
    public void freeze() {
        running = false;
    }

    @Override
    public void thaw() {
        running = true;
        readOn();
    }

    /** Nothing to do: its transaction would fail. */
    @Override
    public void wakeAsZombie() {}

    @Override
    public void dieBeforeCommit(Runnable death) {}
}
