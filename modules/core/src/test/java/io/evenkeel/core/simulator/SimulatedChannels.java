package io.evenkeel.core.simulator;

import io.evenkeel.core.alert.Delivery;
import io.evenkeel.core.delivery.ChannelQueue;
import io.evenkeel.core.delivery.ChannelState;
import io.evenkeel.core.delivery.RateLimit;
import io.evenkeel.core.delivery.Receipt;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.core.simulator.rule.PipelineEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The real delivery rule for the channel {@code pager} and its backup. Their receivers accept, reject and time out in
 * turn. A call that times out may have arrived. Time advances by one second with each tick that ALERT processes.
 */
final class SimulatedChannels {

    private static final List<String> NAMES = List.of("pager", "mail");
    private static final int LONGEST_PHASE_TICKS = 900;

    private enum Behavior {
        ACCEPTS, REJECTS, TIMES_OUT
    }

    private record Phase(Behavior behavior, long untilTick) {}

    private final SplittableRandom random;
    private final Consumer<PipelineEvent> events;
    private final Consumer<Delivery> receipts;
    private final ChannelQueue queue;
    private final Map<String, Phase> phases = new HashMap<>();
    private @Nullable Instant start;
    private long ticks;
    private long offset;

    SimulatedChannels(long seed, Consumer<PipelineEvent> events, Consumer<Delivery> receipts) {
        this.random = new SplittableRandom(seed);
        this.events = events;
        this.receipts = receipts;
        this.queue = new ChannelQueue(
                NAMES.stream().map(name -> new ChannelState(name, RateLimit.DEFAULT, Duration.ofMinutes(1))).toList(),
                random.split());
    }

    void add(Notification notification) {
        queue.add(offset++, notification);
    }

    void tick(Instant ruleTime) {
        start = Objects.requireNonNullElse(start, ruleTime);
        var now = start.plusSeconds(++ticks);
        NAMES.forEach(this::advance);
        for (boolean isBusy = true; isBusy;) {
            var step = queue.next(now);
            step.receipts().forEach(receipts);
            step.attempt().flatMap(attempt -> queue.answered(attempt, call(attempt), now)).ifPresent(receipts);
            isBusy = step.attempt().isPresent();
        }
    }

    private void advance(String channel) {
        var phase = phases.get(channel);
        if (phase == null || phase.untilTick() <= ticks) {
            var behavior = random.nextBoolean()
                    ? Behavior.ACCEPTS
                    : random.nextBoolean() ? Behavior.REJECTS : Behavior.TIMES_OUT;
            phases.put(channel, new Phase(behavior, ticks + 1 + random.nextInt(LONGEST_PHASE_TICKS)));
            events.accept(new PipelineEvent.ReceiverChanged(channel, behavior == Behavior.ACCEPTS));
        }
    }

    private Receipt call(ChannelQueue.Attempt attempt) {
        String channel = attempt.channel().name();
        var behavior = Objects.requireNonNull(phases.get(channel)).behavior();
        if (behavior == Behavior.ACCEPTS || (behavior == Behavior.TIMES_OUT && random.nextInt(4) == 0)) {
            events.accept(
                    new PipelineEvent.Received(channel, attempt.queued().notification(), behavior == Behavior.ACCEPTS));
        }
        return switch (behavior) {
            case ACCEPTS -> new Receipt.Accepted(null);
            case REJECTS -> new Receipt.Rejected("HTTP 400");
            case TIMES_OUT -> new Receipt.RetryLater("no response", Optional.empty());
        };
    }
}
