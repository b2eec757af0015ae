package io.evenkeel.core.delivery;

import io.evenkeel.core.notification.Notification;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Remembers which receivers may show an incident as open, so that each of them is sent its resolution. Otherwise an
 * alert would stay open in a backup that has taken over for a while, or in a pager that failed at the wrong moment.
 */
final class OpenIncidents {

    private final Map<String, Set<String>> channels = new HashMap<>();

    /** Notes that the channel has received a notification of the incident, or may have. */
    void opened(String incident, String channel) {
        if (!incident.equals(Notification.HEARTBEATS) && !incident.startsWith(Notification.EVENTS)) {
            channels.computeIfAbsent(incident, _ -> new HashSet<>()).add(channel);
        }
    }

    boolean isOpen(String incident, ChannelState channel) {
        return channels.getOrDefault(incident, Set.of()).contains(channel.name());
    }

    void forget(String incident) {
        channels.remove(incident);
    }
}
