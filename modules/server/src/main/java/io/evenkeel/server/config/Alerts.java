package io.evenkeel.server.config;

import io.evenkeel.channels.delivery.DeliveryPolicy;
import io.evenkeel.core.notification.NotificationPolicy;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How alerts are routed, and the channels they are sent to.
 *
 * @param channels by name; contains every channel that the policy names
 */
public record Alerts(NotificationPolicy policy, SortedMap<String, Channel> channels) {

    /** A channel with its limits and its address. */
    public record Channel(DeliveryPolicy terms, ChannelConfig config) {}

    public Alerts {
        channels = Collections.unmodifiableSortedMap(new TreeMap<>(channels));
    }
}
