package io.evenkeel.channels.delivery;

import io.evenkeel.channels.Channel.Receipt;
import io.evenkeel.core.alert.Delivery;
import io.evenkeel.core.alert.Delivery.Outcome;
import io.evenkeel.core.notification.Notification;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Decides what one channel sends next. It does no I/O, reads no clock, and is not thread-safe. Every notification ends
 * with exactly one final receipt.
 * <ul>
 * <li>The notifications of an incident stay in order. Incidents with a page go first, then the oldest.
 * <li>A page is not sent if a page about a worse state of its incident is already waiting.
 * <li>While the channel is failing or rate-limited, only the newest notification of an incident is kept. A problem that
 * is resolved before anyone was notified is then sent once, as resolved.
 * <li>If the channel has been failing for its {@code backupAfter}, its backup takes over. The original channel is
 * retried whenever its backoff expires. If no backup works either, one FAILING receipt reports this.
 * </ul>
 */
final class ChannelQueue {

    /**
     * Heartbeats older than this are dropped, so that a late heartbeat cannot convince a dead-man's switch that
     * Evenkeel runs now.
     */
    static final Duration HEARTBEAT_AGE = Duration.ofSeconds(60);
    /** At this many queued notifications, the channel stops fetching from Kafka, which bounds its memory use. */
    static final int MAX_SIZE = 1000;

    private final RandomGenerator random;
    private final List<ChannelState> channels;
    /** The notifications that wait to be sent, sorted by Kafka offset. */
    private final List<QueuedNotification> queue = new ArrayList<>();
    private boolean isFailingReported;

    /**
     * A notification to send to a channel now. Pass the result to {@link #answered} before calling {@link #next} again.
     */
    record Attempt(QueuedNotification queued, ChannelState channel, Instant at) {}

    /**
     * What the channel must do next: the receipts to publish, and the delivery to attempt, if any.
     *
     * @param receipts the receipts of notifications that ended without an attempt, or that report a failing channel
     */
    record Step(List<Delivery> receipts, Optional<Attempt> attempt) {}

    /** @param channels the channel itself, followed by its backups */
    ChannelQueue(List<ChannelState> channels, RandomGenerator random) {
        this.channels = List.copyOf(channels);
        this.random = random;
    }

    /** Adds a notification. Offsets must increase. */
    void add(long offset, Notification notification) {
        queue.add(new QueuedNotification(offset, notification));
    }

    boolean isFull() {
        return queue.size() >= MAX_SIZE;
    }

    /** Returns the offset of the oldest notification in the queue, or empty if there is none. */
    OptionalLong oldest() {
        return queue.isEmpty() ? OptionalLong.empty() : OptionalLong.of(queue.getFirst().offset());
    }

    Step next(Instant now) {
        channels.forEach(channel -> channel.observe(now));
        var receipts = new ArrayList<Delivery>();
        expireHeartbeats(now, receipts);
        supersede(own().isFailing() || !own().isReady(now), now, receipts);
        var heads = heads();
        var attempt = heads.stream().flatMap(head -> attempt(head, now).stream()).findFirst();
        if (attempt.isEmpty() && !heads.isEmpty()) {
            reportFailing(heads.getFirst(), now, receipts);
        }
        return new Step(receipts, attempt);
    }

    /** Records the receiver's response. Returns the final receipt, or empty if the notification stays in the queue. */
    Optional<Delivery> answered(Attempt attempt, Receipt receipt, Instant now) {
        var queued = attempt.queued();
        var channel = attempt.channel();
        boolean isOwn = channel == own();
        queued.countAttempt();
        channel.used(attempt.at());
        return switch (receipt) {
            case Receipt.Accepted(var id) -> {
                succeeded(channel);
                yield Optional.of(end(queued, channel, isOwn ? Outcome.DELIVERED : Outcome.HANDED_OVER, id,
                        isOwn ? "" : own().name() + ": " + own().lastFailure(), now));
            }
            case Receipt.Rejected(var detail) -> {
                succeeded(channel);
                queued.refusedBy(channel);
                yield isOwn ? Optional.of(end(queued, channel, Outcome.REJECTED, null, detail, now)) : Optional.empty();
            }
            case Receipt.RetryLater(var detail, var retryAfter) -> {
                channel.failed(attempt.at(), now, detail, retryAfter, random.nextDouble());
                yield Optional.empty();
            }
        };
    }

    private ChannelState own() {
        return channels.getFirst();
    }

    private void succeeded(ChannelState channel) {
        channel.succeeded();
        if (channel == own()) {
            isFailingReported = false;
        }
    }

    private void expireHeartbeats(Instant now, List<Delivery> receipts) {
        for (var each : List.copyOf(queue)) {
            if (each.notification().kind() == Notification.Kind.HEARTBEAT
                    && each.notification().at().plus(HEARTBEAT_AGE).isBefore(now)) {
                receipts.add(
                        end(each, own(), Outcome.EXPIRED, null, "older than " + HEARTBEAT_AGE.toSeconds() + " s", now));
            }
        }
    }

    /**
     * Drops the queued notifications that a newer one of the same incident replaces, and adds a receipt for each.
     *
     * @param isDelayed whether the channel cannot send now. If it can, only outdated pages are dropped
     */
    private void supersede(boolean isDelayed, Instant now, List<Delivery> receipts) {
        var newest = new LinkedHashMap<String, QueuedNotification>();
        for (var each : List.copyOf(queue).reversed()) {
            var newer = newest.putIfAbsent(each.notification().incident(), each);
            if (newer != null && each.isReplacedBy(newer)
                    && (isDelayed || (each.isPage() && newer.isWorseThan(each)))) {
                receipts.add(end(each, own(), Outcome.SUPERSEDED, null, "by #" + newer.notification().sequence(), now));
            }
        }
    }

    /** Returns the oldest notification of each incident, in sending order. */
    private List<QueuedNotification> heads() {
        var heads = new LinkedHashMap<String, QueuedNotification>();
        var pages = new TreeSet<String>();
        for (var each : queue) {
            heads.putIfAbsent(each.notification().incident(), each);
            if (each.isPage()) {
                pages.add(each.notification().incident());
            }
        }
        return heads.values()
                .stream()
                .sorted(Comparator
                        .comparing((QueuedNotification head) -> !pages.contains(head.notification().incident()))
                        .thenComparingLong(QueuedNotification::offset))
                .toList();
    }

    /**
     * Picks the channel for a notification: the original channel or one of its backups. A backup takes over only if
     * each channel before it has rejected the notification or has been failing for its {@code backupAfter}.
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

    private void reportFailing(QueuedNotification head, Instant now, List<Delivery> receipts) {
        boolean noneTakesOver =
                channels.stream().skip(1).allMatch(channel -> channel.isFailing() || head.isRefusedBy(channel));
        if (!isFailingReported && own().isGivenUp(now) && noneTakesOver) {
            isFailingReported = true;
            receipts.add(receipt(head, own(), Outcome.FAILING, null, own().lastFailure(), now));
        }
    }

    private Delivery end(QueuedNotification queued, ChannelState via, Outcome outcome, @Nullable String receiptId,
            String detail, Instant now) {
        queue.remove(queued);
        return receipt(queued, via, outcome, receiptId, detail, now);
    }

    private Delivery receipt(QueuedNotification queued, ChannelState via, Outcome outcome, @Nullable String receiptId,
            String detail, Instant now) {
        return new Delivery(queued.notification().incident(), queued.notification().sequence(), own().name(),
                via.name(), outcome, queued.attempts(), receiptId, detail, now);
    }
}
