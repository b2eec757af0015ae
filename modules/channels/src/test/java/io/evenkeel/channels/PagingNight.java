package io.evenkeel.channels;

import io.evenkeel.channels.http.Receiver;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertInput;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.AlertRules;
import io.evenkeel.core.alert.AlertState;
import io.evenkeel.core.alert.Delivery;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.delivery.ChannelQueue;
import io.evenkeel.core.delivery.ChannelState;
import io.evenkeel.core.delivery.RateLimit;
import io.evenkeel.core.delivery.Receipt;
import io.evenkeel.core.notification.Matcher;
import io.evenkeel.core.notification.Notification.Kind;
import io.evenkeel.core.notification.NotificationInput;
import io.evenkeel.core.notification.NotificationPolicy;
import io.evenkeel.core.notification.NotificationRules;
import io.evenkeel.core.notification.NotificationState;
import io.evenkeel.core.notification.Route;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The real rules of alerts, notifications and delivery, with a clock that the test sets. Pages go to the channel
 * {@code pager}, which is a real adapter in front of a local receiver. Its backup accepts everything.
 */
final class PagingNight implements AutoCloseable {

    private static final Duration HEARTBEAT_EVERY = Duration.ofSeconds(10);
    private static final NotificationPolicy POLICY = new NotificationPolicy(
            List.of(new Route("pages", List.of(Matcher.parse("severity=page")), List.of("pager"), List.of("cluster"),
                    Route.Pace.DEFAULT)),
            NotificationPolicy.oneRoute().defaultRoute(),
            Optional.of(new NotificationPolicy.Heartbeat(List.of("switch"), HEARTBEAT_EVERY)), List.of(), List.of(),
            List.of());

    private final AlertState alerts = new AlertState(_ -> 0);
    private final NotificationState notifications = new NotificationState();
    private final Set<String> channelAlerts = new HashSet<>();
    private final List<Kind> attempts = new ArrayList<>();
    private final List<Kind> accepted = new ArrayList<>();
    private final List<Kind> backup = new ArrayList<>();
    private final Receiver receiver;
    private final Channel pager;
    private final ChannelQueue queue;
    private volatile boolean isRepaired;
    private Instant now = Receiver.NOW;
    private Instant lastHeartbeat = now;
    private long offset;

    PagingNight(DeliveryContractTest.Response response, boolean hasBackup) {
        receiver = new Receiver(
                request -> isRepaired ? response.provider().accept(request) : response.answers().apply(request));
        pager = response.provider().open(receiver.url("/hook"));
        queue = new ChannelQueue(Stream.of("pager", "mail")
                .limit(hasBackup ? 2 : 1)
                .map(name -> new ChannelState(name, RateLimit.DEFAULT, Duration.ofMinutes(1)))
                .toList(), new SplittableRandom(1));
    }

    void page() {
        apply(new AlertInput.Reported(RunProblems.acls("host-1", "WRITE on the topic alerts")));
    }

    void resolve() {
        apply(new AlertInput.Reported(RunProblems.acls("host-1", "")));
    }

    /** Lets the receiver accept everything from now on. */
    void repair() {
        isRepaired = true;
    }

    void pass(Duration time) {
        for (var end = now.plus(time); now.isBefore(end);) {
            now = now.plusSeconds(1);
            var tick = new DecisionInput.Ticked();
            apply(new AlertInput.Shared(tick));
            apply(new NotificationInput.Shared(tick));
            var step = queue.next(now);
            step.receipts().forEach(this::report);
            step.attempt().flatMap(attempt -> queue.answered(attempt, send(attempt), now)).ifPresent(this::report);
        }
    }

    private Receipt send(ChannelQueue.Attempt attempt) {
        var notification = attempt.queued().notification();
        boolean isBackup = attempt.channel().name().equals("mail");
        var receipt = isBackup ? new Receipt.Accepted(null) : pager.send(notification);
        if (!notification.alerts().stream().allMatch(PagingNight::isChannelFailed)) {
            (isBackup ? backup : attempts).add(notification.kind());
            if (!isBackup && receipt instanceof Receipt.Accepted) {
                accepted.add(notification.kind());
            }
        }
        return receipt;
    }

    private static boolean isChannelFailed(Alert alert) {
        return alert.label(Labels.NAME).equals(AlertName.CHANNEL_FAILED.label());
    }

    private void report(Delivery delivery) {
        apply(new AlertInput.Delivered(delivery));
    }

    private void apply(AlertInput input) {
        for (var alert : AlertRules.apply(alerts, POLICY.forAlerts(), input, now)) {
            channelAlerts.remove(alert.key());
            if (isChannelFailed(alert) && alert.fires()) {
                channelAlerts.add(alert.key());
            }
            apply(new NotificationInput.Alerted(alert));
        }
    }

    private void apply(NotificationInput input) {
        for (var notification : NotificationRules.apply(notifications, input, POLICY, now)) {
            if (notification.kind() == Kind.HEARTBEAT) {
                lastHeartbeat = now;
            } else if (notification.channels().contains("pager")) {
                queue.add(offset++, notification);
            }
        }
    }

    /** What was sent to the pager about the incident, whatever its response. */
    List<Kind> attempts() {
        return attempts;
    }

    /** What the pager has accepted about the incident. */
    List<Kind> accepted() {
        return accepted;
    }

    /** What the backup has received about the incident. */
    List<Kind> backup() {
        return backup;
    }

    boolean hasChannelFailed() {
        return !channelAlerts.isEmpty();
    }

    boolean hasHeartbeat() {
        return !lastHeartbeat.plus(HEARTBEAT_EVERY).isBefore(now);
    }

    @Override
    public void close() {
        pager.close();
        receiver.close();
    }
}
