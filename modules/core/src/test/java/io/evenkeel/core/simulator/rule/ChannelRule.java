package io.evenkeel.core.simulator.rule;

import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.core.notification.Notification.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Rule 10, for channels: each page, or a newer notification of its incident, reaches a receiver that works. No receiver
 * gets a notification again after it has confirmed it, and none shows an incident as open after its end.
 */
final class ChannelRule extends Rule {

    /** The longest pause after a rejection is five minutes, and a backup waits for one more. */
    private static final int WITHIN_TICKS = 420;

    /** For each receiver that works, the tick since which it does. */
    private final Map<String, Long> workingSince = new HashMap<>();
    /** The oldest page of each incident that has reached nobody. */
    private final Map<String, Page> unsent = new HashMap<>();
    private final Map<String, Long> endedAt = new HashMap<>();
    /** For each receiver, the incidents that it shows as open. */
    private final Map<String, Set<String>> open = new HashMap<>();
    private final Map<String, Set<Notification>> confirmed = new HashMap<>();
    private long ticks;

    private record Page(int sequence, long tick) {}

    ChannelRule() {
        super(10, "every page reaches a working channel, and none stays open");
    }

    @Override
    void on(PipelineEvent event, long now) {
        switch (event) {
            case PipelineEvent.Notified(var notification) -> notified(notification);
            case PipelineEvent.Received(var channel, var notification, var isConfirmed) ->
                received(channel, notification, isConfirmed);
            case PipelineEvent.ReceiverChanged(var channel, var works) when works ->
                workingSince.putIfAbsent(channel, ticks);
            case PipelineEvent.ReceiverChanged(var channel, _) -> workingSince.remove(channel);
            case PipelineEvent.AlertsUpdated(var input, _) when input.filter(DecisionInput.Ticked.class::isInstance)
                    .isPresent() ->
                ticked();
            default -> {
                // Not about channels.
            }
        }
    }

    private void notified(Notification notification) {
        if (notification.kind() == Kind.RESOLVED) {
            unsent.remove(notification.incident());
            endedAt.put(notification.incident(), ticks);
            return;
        }
        endedAt.remove(notification.incident());
        if (notification.severity() == Severity.PAGE) {
            unsent.putIfAbsent(notification.incident(), new Page(notification.sequence(), ticks));
        }
    }

    private void received(String channel, Notification notification, boolean isConfirmed) {
        String incident = notification.incident();
        var before = confirmed.computeIfAbsent(channel, _ -> new HashSet<>());
        require(!before.contains(notification), channel + " has received " + notification.id() + " again");
        if (isConfirmed) {
            before.add(notification);
        }
        var page = unsent.get(incident);
        if (page != null && page.sequence() <= notification.sequence()) {
            unsent.remove(incident);
            count("pages received by " + channel);
        }
        var incidents = open.computeIfAbsent(channel, _ -> new HashSet<>());
        if (notification.kind() == Kind.RESOLVED) {
            incidents.remove(incident);
        } else {
            incidents.add(incident);
        }
    }

    private void ticked() {
        ticks++;
        workingSince.forEach((channel, since) -> {
            unsent.forEach((incident, page) -> require(ticks - Math.max(since, page.tick()) <= WITHIN_TICKS,
                    channel + " works, and the page of " + incident + " has reached nobody"));
            for (String incident : open.getOrDefault(channel, Set.of())) {
                require(ticks - Math.max(since, endedAt.getOrDefault(incident, ticks)) <= WITHIN_TICKS,
                        channel + " works, and still shows " + incident + " as open");
            }
        });
    }
}
