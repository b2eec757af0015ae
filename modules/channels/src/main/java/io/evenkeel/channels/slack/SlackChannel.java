package io.evenkeel.channels.slack;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.evenkeel.channels.Channel;
import io.evenkeel.channels.Secret;
import io.evenkeel.channels.content.NotificationJson;
import io.evenkeel.channels.http.HttpCall;
import io.evenkeel.channels.http.HttpPoster;
import io.evenkeel.channels.http.ReceiverResponse;
import io.evenkeel.core.delivery.Receipt;
import io.evenkeel.core.notification.Notification;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Posts to a webhook of Slack or a compatible service. An incoming webhook confirms a message with the body {@code ok},
 * and the webhook of a workflow with {@code {"ok":true}}. A 2xx status alone is not enough, because the sign-in page of
 * a proxy has it too.
 */
public final class SlackChannel implements Channel {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Secret url;
    private final HttpPoster http;

    /** @param http closed with the channel */
    public SlackChannel(Secret url, HttpPoster http) {
        this.url = url;
        this.http = http;
    }

    @Override
    public Receipt send(Notification notification) {
        return http.send(() -> {
            String address = url.value();
            return HttpCall.postJson(address, Map.of(), NotificationJson.bytes(SlackMessage.of(notification)),
                    List.of(address));
        }, SlackChannel::receipt);
    }

    private static Receipt receipt(ReceiverResponse response) {
        String body = response.body().strip();
        boolean isWebPage = body.startsWith("<");
        if (!response.isSuccess() || isWebPage) {
            return response.rejected();
        }
        var ok = isOk(body);
        if (ok.isEmpty()) {
            return new Receipt.Unconfirmed(response.detail() + " (expected: ok)");
        }
        return ok.get() ? new Receipt.Accepted(null) : response.rejected();
    }

    /** Returns whether the body confirms the message, or empty if it has neither of Slack's forms. */
    private static Optional<Boolean> isOk(String body) {
        if (body.equals("ok")) {
            return Optional.of(true);
        }
        try {
            return Optional.of(JSON.readTree(body).path("ok")).filter(JsonNode::isBoolean).map(JsonNode::asBoolean);
        } catch (JsonProcessingException _) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        http.close();
    }

    @Override
    public String toString() {
        return "Slack, " + url;
    }
}
