package io.evenkeel.server.run;

import io.evenkeel.channels.Channel;
import io.evenkeel.channels.aws.AwsChannels;
import io.evenkeel.channels.delivery.Deliverer;
import io.evenkeel.channels.heartbeat.HeartbeatChannel;
import io.evenkeel.channels.http.HttpPoster;
import io.evenkeel.channels.pagerduty.PagerDutyChannel;
import io.evenkeel.channels.slack.SlackChannel;
import io.evenkeel.channels.webhook.WebhookChannel;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.delivery.Receipt;
import io.evenkeel.core.notification.CommandHost;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.server.config.Alerts;
import io.evenkeel.server.config.ChannelConfig;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Creates channels from their configuration. */
public final class ChannelAdapters {

    /** The timeout of one call to any channel. */
    public static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

    private ChannelAdapters() {}

    /** Returns all configured channels by name. */
    static Map<String, Deliverer.ConfiguredChannel> all(Alerts alerts, CommandHost host) {
        return alerts.channels()
                .entrySet()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey,
                        entry -> new Deliverer.ConfiguredChannel(entry.getValue().terms(),
                                () -> open(entry.getValue().config(), host))));
    }

    /** Opens a channel whose messages name the host, and contain commands that work there. */
    static Channel open(ChannelConfig config, CommandHost host) {
        var channel = open(config);
        return new Channel() {
            @Override
            public Receipt send(Notification notification) {
                return channel.send(notification.on(host));
            }

            @Override
            public void close() {
                channel.close();
            }
        };
    }

    /** Opens a channel for use by a single thread, which must close it. */
    public static Channel open(ChannelConfig config) {
        return switch (config) {
            case ChannelConfig.PagerDuty(var url, var key) -> new PagerDutyChannel(url, key, poster());
            case ChannelConfig.Slack(var url) -> new SlackChannel(url, poster());
            case ChannelConfig.Webhook(var url, var secret) ->
                new WebhookChannel(url, secret, poster(), InstantSource.system());
            case ChannelConfig.Sns(var topic, var role) -> AwsChannels.sns(topic, aws(role));
            case ChannelConfig.EventBridge(var bus, var role) -> AwsChannels.eventBridge(bus, aws(role));
            case ChannelConfig.CloudWatch(var metric, var region) -> AwsChannels.cloudWatch(metric, region, aws(null));
            case ChannelConfig.DeadManSwitch(var url) ->
                new HeartbeatChannel(url, HeartbeatChannel.Method.POST, poster());
        };
    }

    /** Sends one test message, without Kafka and without retries. */
    public static Receipt sendTest(String name, ChannelConfig config) {
        var now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        var kind = config.takesHeartbeatsOnly() ? Notification.Kind.HEARTBEAT : Notification.Kind.TEST;
        try (var channel = open(config)) {
            return channel.send(new Notification("test@" + now.toEpochMilli(), 1, kind, Alert.Severity.INFO,
                    List.of(name), new TreeMap<>(), "Test of channel " + name + ": nothing is wrong", List.of(), 0, 0,
                    null, List.of(), now, now));
        }
    }

    private static HttpPoster poster() {
        return new HttpPoster(CALL_TIMEOUT, InstantSource.system());
    }

    private static AwsChannels.Settings aws(@Nullable String role) {
        return new AwsChannels.Settings(CALL_TIMEOUT, Optional.empty(), role);
    }
}
