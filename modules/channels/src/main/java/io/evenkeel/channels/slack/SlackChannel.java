package io.evenkeel.channels.slack;

import io.evenkeel.channels.Channel;
import io.evenkeel.channels.Secret;
import io.evenkeel.channels.content.NotificationJson;
import io.evenkeel.channels.http.HttpAnswer;
import io.evenkeel.channels.http.HttpCall;
import io.evenkeel.channels.http.HttpPoster;
import io.evenkeel.core.notification.Notification;
import java.util.List;
import java.util.Map;

/**
 * An incoming webhook of Slack or a compatible service. Slack accepts with 200 and the body {@code ok}, so the login
 * page of a proxy does not count. 400 rejects the message. 403, 404 and 410 mean that the webhook, the channel or the
 * team does not exist (Slack changelog 2016-05-17, "Improving error conditions for Incoming Webhooks").
 */
public final class SlackChannel implements Channel {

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

    private static Receipt receipt(HttpAnswer answer) {
        return switch (answer.status()) {
            case 200 -> answer.body().strip().equals("ok") ? new Receipt.Accepted(null) : answer.retryLater();
            case 400 -> answer.body().contains("user_not_found") ? answer.retryLater() : answer.rejected();
            case 413 -> answer.rejected();
            default -> answer.retryLater();
        };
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
