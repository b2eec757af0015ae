package io.evenkeel.channels.pagerduty;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.channels.Channel;
import io.evenkeel.channels.Secret;
import io.evenkeel.channels.content.NotificationJson;
import io.evenkeel.channels.content.TextLimits;
import io.evenkeel.channels.http.HttpCall;
import io.evenkeel.channels.http.HttpPoster;
import io.evenkeel.channels.http.ReceiverResponse;
import io.evenkeel.core.delivery.Receipt;
import io.evenkeel.core.notification.Notification;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sends notifications to the PagerDuty Events API v2, {@code POST /v2/enqueue}. PagerDuty accepts an event with 202 and
 * rejects it with 400, while 429 and 5xx call for a retry (PagerDuty/api-schema, reference/events-v2/openapiv3.json,
 * "API Response Codes &amp; Retry Logic"). Each page of an incident has one {@code dedup_key}, so a redelivery has no
 * effect.
 */
public final class PagerDutyChannel implements Channel {

    /**
     * The base URL of the Events API in PagerDuty's US service region. The EU service region has
     * {@code https://events.eu.pagerduty.com}.
     */
    public static final URI BASE = URI.create("https://events.pagerduty.com");

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int MAX_ID = 255;

    private final String address;
    private final Secret routingKey;
    private final HttpPoster http;

    /** @param http closed with the channel */
    public PagerDutyChannel(URI base, Secret routingKey, HttpPoster http) {
        this.address = base.toString().replaceAll("/+$", "") + "/v2/enqueue";
        this.routingKey = routingKey;
        this.http = http;
    }

    @Override
    public Receipt send(Notification notification) {
        if (notification.kind() == Notification.Kind.HEARTBEAT || notification.kind() == Notification.Kind.EVENT) {
            return new Receipt.Rejected(
                    "a pager accepts no " + notification.kind() + ", because each would open an alert");
        }
        var events = PagerDutyEvent.of(notification);
        for (var event : events.subList(0, events.size() - 1)) {
            var receipt = send(event);
            if (!(receipt instanceof Receipt.Accepted)) {
                return receipt;
            }
        }
        return send(events.getLast());
    }

    private Receipt send(ObjectNode event) {
        return http.send(() -> call(event), PagerDutyChannel::receipt);
    }

    private HttpCall call(ObjectNode event) {
        String key = routingKey.value().strip();
        event.put("routing_key", key);
        return HttpCall.postJson(address, Map.of(), NotificationJson.bytes(event), List.of(key));
    }

    private static Receipt receipt(ReceiverResponse response) {
        return response.status() == 202 ? new Receipt.Accepted(dedupKey(response.body())) : response.rejected();
    }

    private static @Nullable String dedupKey(String body) {
        try {
            String key = TextLimits.oneLine(JSON.readTree(body).path("dedup_key").asText());
            return key.isEmpty() ? null : TextLimits.cut(key, MAX_ID);
        } catch (JsonProcessingException _) {
            return null;
        }
    }

    @Override
    public void close() {
        http.close();
    }

    @Override
    public String toString() {
        return "PagerDuty at " + address + ", " + routingKey;
    }
}
