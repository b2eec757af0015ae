package io.evenkeel.core.delivery;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.core.notification.Notification.Kind;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A notification that still has to be sent to a channel or to one of its backups, and what each has responded. */
public final class QueuedNotification {

    private final long offset;
    private final Notification notification;
    private final Set<String> acceptedBy = new HashSet<>();
    private final Map<String, Refusal> refusals = new HashMap<>();
    private @Nullable Instant firstAnsweredAt;
    private int attempts;
    private boolean isReported;

    /**
     * The latest response of a channel that has rejected the notification, or has not confirmed it.
     *
     * @param count how often the channel has refused it
     */
    private record Refusal(String detail, boolean isRejection, int count, Instant at) {}

    QueuedNotification(long offset, Notification notification) {
        this.offset = offset;
        this.notification = notification;
    }

    long offset() {
        return offset;
    }

    public Notification notification() {
        return notification;
    }

    String incident() {
        return notification.incident();
    }

    int attempts() {
        return attempts;
    }

    void countAttempt() {
        attempts++;
    }

    void accepted(String channel, Instant now) {
        acceptedBy.add(channel);
        refusals.remove(channel);
        firstAnsweredAt = Objects.requireNonNullElse(firstAnsweredAt, now);
    }

    void refused(ChannelState channel, String detail, boolean isRejection, Instant now) {
        var before = refusals.get(channel.name());
        refusals.put(channel.name(), new Refusal(detail, isRejection, before == null ? 1 : before.count() + 1, now));
        firstAnsweredAt = Objects.requireNonNullElse(firstAnsweredAt, now);
    }

    /** Returns whether any channel has accepted the notification. */
    boolean isAccepted() {
        return !acceptedBy.isEmpty();
    }

    boolean isAcceptedBy(ChannelState channel) {
        return acceptedBy.contains(channel.name());
    }

    /** Returns whether the channel has rejected the notification, or has not confirmed it. */
    boolean isRefusedBy(ChannelState channel) {
        return refusals.containsKey(channel.name());
    }

    boolean isRejectedBy(ChannelState channel) {
        var refusal = refusals.get(channel.name());
        return refusal != null && refusal.isRejection();
    }

    /** Returns why the channel has not delivered the notification. */
    String failureOf(ChannelState channel) {
        var refusal = refusals.get(channel.name());
        return refusal == null ? channel.lastFailure() : refusal.detail();
    }

    /** Returns whether the pause after the channel's last rejection is over. It also is if the clock was set back. */
    boolean isRetryDue(ChannelState channel, Instant now) {
        var refusal = refusals.get(channel.name());
        return refusal == null || now.isBefore(refusal.at())
                || !now.isBefore(refusal.at().plus(Backoff.afterRejection(refusal.count())));
    }

    /** Returns whether a channel has accepted or refused the notification. It then holds back no other one. */
    boolean isAnswered() {
        return firstAnsweredAt != null;
    }

    boolean isAnsweredBefore(Instant time) {
        return firstAnsweredAt != null && firstAnsweredAt.isBefore(time);
    }

    /** Returns whether a FAILING receipt already covers this notification. */
    boolean isReported() {
        return isReported;
    }

    void reported() {
        isReported = true;
    }

    boolean isResolution() {
        return notification.kind() == Kind.RESOLVED;
    }

    /** Returns whether the notification has the severity of a page. So has the resolution of a page. */
    boolean isPage() {
        return notification.severity() == Alert.Severity.PAGE;
    }

    /** Returns whether the notification is meant to wake the person on call. */
    boolean wakes() {
        return isPage() && switch (notification.kind()) {
            case FIRING, UPDATED, REMINDER -> true;
            case ACKNOWLEDGED, RESOLVED, TEST, EVENT, HEARTBEAT -> false;
        };
    }

    /** Returns whether this notification pages the person on call again, because the incident has become worse. */
    boolean isWorseThan(QueuedNotification older) {
        return isPage() && notification.page() > older.notification.page();
    }

    /** Every test and every event is sent. For other notifications, the newest of an incident is enough. */
    boolean isReplacedBy(QueuedNotification newer) {
        return isReplaceable() && newer.isReplaceable() && newer.incident().equals(incident());
    }

    private boolean isReplaceable() {
        return notification.kind() != Kind.TEST && notification.kind() != Kind.EVENT;
    }
}
