package io.evenkeel.channels.heartbeat;

import io.evenkeel.channels.Channel;
import io.evenkeel.channels.Secret;
import io.evenkeel.channels.http.HttpCall;
import io.evenkeel.channels.http.HttpPoster;
import io.evenkeel.channels.http.ReceiverResponse;
import io.evenkeel.core.delivery.Receipt;
import io.evenkeel.core.notification.Notification;
import java.util.List;

/**
 * Calls the URL of a dead-man's switch for each heartbeat. The service behind it raises the alarm when the calls stop.
 */
public final class HeartbeatChannel implements Channel {

    public enum Method {
        GET, POST
    }

    private final Secret url;
    private final Method method;
    private final HttpPoster http;

    /** @param http closed with the channel */
    public HeartbeatChannel(Secret url, Method method, HttpPoster http) {
        this.url = url;
        this.method = method;
        this.http = http;
    }

    @Override
    public Receipt send(Notification notification) {
        if (notification.kind() != Notification.Kind.HEARTBEAT) {
            return Receipt.Rejected.noHeartbeat(notification.kind());
        }
        return http.send(() -> {
            String address = url.value();
            return HttpCall.bare(method.name(), address, List.of(address));
        }, ReceiverResponse::acceptedIfSuccess);
    }

    @Override
    public void close() {
        http.close();
    }

    @Override
    public String toString() {
        return "dead-man's switch, " + url;
    }
}
