package io.evenkeel.core.delivery;

import io.evenkeel.core.alert.Delivery;
import io.evenkeel.core.alert.Delivery.Outcome;
import io.evenkeel.core.notification.Notification;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Decides what one channel and its backups send next. The rule is the same for every type of channel. The queue does no
 * I/O, reads no clock, and is not thread-safe.
 *
 * <ul>
 * <li>The notifications of an incident stay in order. Incidents with a page go first, then the oldest.
 * <li>A page is not sent if a page about a worse state of its incident is already waiting.
 * <li>While the channel is failing or rate-limited, only the newest notification of an incident is kept. A problem that
 * is resolved before anyone was notified is then sent once, as resolved.
 * <li>If the channel has been failing for its {@code backupAfter}, its backup takes over. The original channel is
 * retried whenever its backoff expires.
 * <li>A notification that the channel rejects goes to the backup at once. It is retried while the channel is idle,
 * until a newer notification of its incident replaces it. Only a page is still retried after a backup has accepted it.
 * <li>A resolution is sent to every channel that may have received a notification of the incident.
 * <li>If neither the channel nor a backup delivers, one FAILING receipt reports this.
 * </ul>
 */
public final class ChannelQueue {

    /**
     * Heartbeats older than this are dropped, so that a late heartbeat cannot convince a dead-man's switch that
     * Evenkeel runs now.
     */
    static final Duration HEARTBEAT_AGE = Duration.ofSeconds(60);
    /** How long a notification is retried after a channel has accepted or refused it. Reminders renew an incident. */
    static final Duration RETRY_FOR = Duration.ofDays(1);
    /** At this many queued notifications, the channel stops fetching from Kafka, which bounds its memory use. */
    static final int MAX_SIZE = 1000;

    private final RandomGenerator random;
    private final List<ChannelState> channels;
    /** The notifications that wait to be sent, sorted by Kafka offset. */
    private final List<QueuedNotification> queue = new ArrayList<>();
    private final OpenIncidents open = new OpenIncidents();
    private boolean isFailingReported;

    /**
     * A notification to send to a channel now. Pass the result to {@link #answered} before calling {@link #next} again.
     */
    public record Attempt(QueuedNotification queued, ChannelState channel, Instant at) {}

    /**
     * What the channel must do next: the receipts to publish, and the delivery to attempt, if any.
     *
     * @param receipts the receipts of notifications that ended without an attempt, or that report a failing channel
     */
    public record Step(List<Delivery> receipts, Optional<Attempt> attempt) {}

    /** @param channels the channel itself, followed by its backups */
    public ChannelQueue(List<ChannelState> channels, RandomGenerator random) {
        this.channels = List.copyOf(channels);
        this.random = random;
    }

    /** Adds a notification. Offsets must increase. */
    public void add(long offset, Notification notification) {
        add(offset, notification, List.of());
    }

    /**
     * Adds a notification, unless an earlier process has finished it.
     *
     * @param earlier the receipts that earlier processes have published for the incident of this notification
     */
    public void add(long offset, Notification notification, List<Delivery> earlier) {
        var queued = new QueuedNotification(offset, notification);
        boolean isNewest = earlier.stream().noneMatch(receipt -> receipt.sequence() > notification.sequence());
        for (var receipt : earlier.stream().filter(each -> each.sequence() == notification.sequence()).toList()) {
            if (queued.isResolution() && receipt.outcome().isAccepted()) {
                queued.accepted(receipt.via(), receipt.at());
            } else if (queued.wakes() && isNewest && receipt.isHandedOverAfterRejection()) {
                queued.accepted(receipt.via(), receipt.at());
                queued.refused(own(), receipt.detail(), true, receipt.at());
            } else if (receipt.outcome().isEnd()) {
                return;
            }
        }
        queue.add(queued);
    }

    /** Learns from the receipts of earlier processes which channels must be sent the resolution of an incident. */
    public void recall(List<Delivery> earlier) {
        earlier.stream()
                .filter(receipt -> receipt.outcome().isAccepted())
                .forEach(receipt -> open.opened(receipt.incident(), receipt.via()));
    }

    /** Returns whether the channel or a backup may show the incident, or is still to be sent a notification of it. */
    public boolean hasIncident(String incident) {
        return channels.stream().anyMatch(channel -> open.isOpen(incident, channel))
                || queue.stream().anyMatch(each -> each.incident().equals(incident));
    }

    public boolean isFull() {
        return queue.size() >= MAX_SIZE;
    }

    /** Returns the offset of the oldest notification in the queue, or empty if there is none. */
    public OptionalLong oldest() {
        return queue.isEmpty() ? OptionalLong.empty() : OptionalLong.of(queue.getFirst().offset());
    }

    public Step next(Instant now) {
        channels.forEach(channel -> channel.observe(now));
        var receipts = new ArrayList<Delivery>();
        expire(now, receipts);
        supersede(now, receipts);
        var heads = heads();
        reportFailing(heads, now, receipts);
        var attempt = heads.stream().flatMap(head -> attempt(head, now).stream()).findFirst().or(() -> retry(now));
        for (var each : queue.stream().filter(this::isFinished).toList()) {
            drop(each, Outcome.REJECTED, each.failureOf(own()), now, receipts);
        }
        return new Step(receipts, attempt);
    }

    /** Records the receiver's response. Returns a receipt if it has accepted the notification. */
    public Optional<Delivery> answered(Attempt attempt, Receipt receipt, Instant now) {
        var queued = attempt.queued();
        var channel = attempt.channel();
        queued.countAttempt();
        channel.used(attempt.at());
        if (receipt instanceof Receipt.RetryLater(var detail, var retryAfter)) {
            channel.failed(attempt.at(), now, detail, retryAfter, random.nextDouble());
        } else {
            channel.responded();
        }
        if (!(receipt instanceof Receipt.Rejected) && !queued.isResolution()) {
            open.opened(queued.incident(), channel.name());
        }
        switch (receipt) {
            case Receipt.Accepted(var id) -> {
                return Optional.of(accepted(queued, channel, id, now));
            }
            case Receipt.Rejected(var detail) -> queued.refused(channel, detail, true, now);
            case Receipt.Unconfirmed(var detail) -> queued.refused(channel, detail, false, now);
            case Receipt.RetryLater _ -> {
                // The notification waits for the backoff of the channel.
            }
        }
        return Optional.empty();
    }

    private Delivery accepted(QueuedNotification queued, ChannelState via, @Nullable String id, Instant now) {
        queued.accepted(via.name(), now);
        isFailingReported = false;
        if (isFinished(queued)) {
            remove(queued);
        }
        boolean isHandedOver = !queued.isAcceptedBy(own());
        return new Delivery(queued.incident(), queued.notification().sequence(), own().name(), via.name(),
                isHandedOver ? Outcome.HANDED_OVER : Outcome.DELIVERED, queued.attempts(), id,
                isHandedOver ? own().name() + ": " + queued.failureOf(own()) : "", stillRejected(queued), now);
    }

    /** Returns what the channel still rejects, although this notification has just been accepted. */
    private Delivery.Rejections stillRejected(QueuedNotification accepted) {
        var rejected = queue.stream().filter(each -> each.isRejectedBy(own())).toList();
        if (!accepted.wakes() && rejected.stream().anyMatch(each -> each.wakes() && !each.isAccepted())) {
            return Delivery.Rejections.PAGES;
        }
        return rejected.isEmpty() ? Delivery.Rejections.NONE : Delivery.Rejections.SOME;
    }

    private ChannelState own() {
        return channels.getFirst();
    }

    /** Drops old heartbeats, and notifications that were retried for too long or whose place is needed. */
    private void expire(Instant now, List<Delivery> receipts) {
        for (var each : List.copyOf(queue)) {
            if (each.notification().kind() == Notification.Kind.HEARTBEAT
                    && each.notification().at().plus(HEARTBEAT_AGE).isBefore(now)) {
                drop(each, Outcome.EXPIRED, "older than " + HEARTBEAT_AGE.toSeconds() + " s", now, receipts);
            } else if (each.isAnsweredBefore(now.minus(RETRY_FOR))
                    || (isFull() && each.isAnswered() && !each.wakes() && !isWaiting(each))) {
                drop(each, Outcome.REJECTED, each.failureOf(own()), now, receipts);
            }
        }
    }

    /**
     * Drops the queued notifications that a newer one of the same incident replaces. If the channel can send a
     * notification now, it is dropped only if it is an outdated page.
     */
    private void supersede(Instant now, List<Delivery> receipts) {
        boolean isDelayed = own().isFailing() || !own().isReady(now);
        var newest = new HashMap<String, QueuedNotification>();
        for (var each : List.copyOf(queue).reversed()) {
            var newer = newest.putIfAbsent(each.incident(), each);
            if (newer != null && each.isReplacedBy(newer)
                    && (isDelayed || each.isAnswered() || (each.isPage() && newer.isWorseThan(each)))) {
                queue.remove(each);
                if (!each.isAccepted()) {
                    receipts.add(receipt(each, Outcome.SUPERSEDED, "by #" + newer.notification().sequence(), now));
                }
            }
        }
    }

    /** Returns the notifications that no channel has accepted and no older one holds back, in sending order. */
    private List<QueuedNotification> heads() {
        var heads = new ArrayList<QueuedNotification>();
        var heldBack = new HashSet<String>();
        var pages = new HashSet<String>();
        for (var each : queue) {
            if (!each.isAccepted() && (each.isAnswered() || heldBack.add(each.incident()))) {
                heads.add(each);
            }
            if (each.isPage()) {
                pages.add(each.incident());
            }
        }
        heads.sort(Comparator.comparing(head -> !pages.contains(head.incident())));
        return heads;
    }

    /**
     * Picks the channel for a notification: the original channel or one of its backups. A backup takes over only if
     * each channel before it has refused the notification or has been failing for its {@code backupAfter}.
     */
    private Optional<Attempt> attempt(QueuedNotification head, Instant now) {
        for (var channel : channels) {
            if (!head.isRefusedBy(channel)) {
                if (channel.isReady(now)) {
                    return Optional.of(new Attempt(head, channel, now));
                }
                if (!channel.isGivenUp(now)) {
                    return Optional.empty();
                }
            }
        }
        return Optional.empty();
    }

    /** Picks a further attempt that is due. It waits until its channel is idle, so that it delays nothing. */
    private Optional<Attempt> retry(Instant now) {
        return queue.stream()
                .sorted(Comparator.comparing(each -> !each.wakes()))
                .flatMap(each -> channels.stream()
                        .filter(channel -> isOwed(each, channel) && each.isRetryDue(channel, now)
                                && channel.isIdle(now))
                        .map(channel -> new Attempt(each, channel, now)))
                .findFirst();
    }

    /** Returns whether the channel must be sent the notification, although it or another channel has answered it. */
    private boolean isOwed(QueuedNotification queued, ChannelState channel) {
        if (queued.isResolution()) {
            return queued.isAnswered() && open.isOpen(queued.incident(), channel) && !queued.isAcceptedBy(channel)
                    && (queued.isRejectedBy(channel) || !queued.isRefusedBy(channel));
        }
        return queued.isRejectedBy(channel) && (!queued.isAccepted() || (queued.wakes() && channel == own()));
    }

    /** Returns whether no channel has accepted the notification, and at least one has not refused it yet. */
    private boolean isWaiting(QueuedNotification queued) {
        return !queued.isAccepted() && !channels.stream().allMatch(queued::isRefusedBy);
    }

    private boolean isFinished(QueuedNotification queued) {
        return !isWaiting(queued) && channels.stream().noneMatch(channel -> isOwed(queued, channel));
    }

    /**
     * Adds a FAILING receipt if a notification has newly reached nobody. While a reported notification waits, only a
     * page is reported again. Otherwise a channel that rejects the messages about its own failure would never stop
     * causing new ones.
     */
    private void reportFailing(List<QueuedNotification> heads, Instant now, List<Delivery> receipts) {
        for (var head : heads) {
            if (!head.isReported() && reachesNobody(head, now)) {
                boolean isNews = head.wakes() || !head.isRefusedBy(own())
                        || queue.stream().noneMatch(each -> each.isReported() && each.isRejectedBy(own()));
                if (isNews && !isFailingReported) {
                    isFailingReported = true;
                    receipts.add(receipt(head, Outcome.FAILING, head.failureOf(own()), now));
                }
                head.reported();
            }
        }
    }

    private boolean reachesNobody(QueuedNotification head, Instant now) {
        return (head.isRefusedBy(own()) || own().isGivenUp(now)) && channels.stream()
                .allMatch(channel -> head.isRefusedBy(channel) || (channel.isFailing() && !channel.isReady(now)));
    }

    /** Removes a notification, and adds its final receipt unless a channel has accepted it. */
    private void drop(QueuedNotification queued, Outcome outcome, String detail, Instant now, List<Delivery> receipts) {
        remove(queued);
        if (!queued.isAccepted()) {
            receipts.add(receipt(queued, outcome, detail, now));
        }
    }

    private void remove(QueuedNotification queued) {
        queue.remove(queued);
        if (queued.isResolution()) {
            open.forget(queued.incident());
        }
    }

    private Delivery receipt(QueuedNotification queued, Outcome outcome, String detail, Instant now) {
        return new Delivery(queued.incident(), queued.notification().sequence(), own().name(), own().name(), outcome,
                queued.attempts(), null, detail, now);
    }
}
