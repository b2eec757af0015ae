package io.evenkeel.channels.delivery;

import io.evenkeel.channels.Channel;
import io.evenkeel.core.alert.Delivery;
import io.evenkeel.core.delivery.ChannelQueue;
import io.evenkeel.core.delivery.ChannelState;
import io.evenkeel.core.delivery.Receipt;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaClients;
import io.evenkeel.events.kafka.RestartingWorker;
import io.evenkeel.events.serde.EventSerdes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The loop of one channel's thread: it consumes notifications, sends what the queue selects, publishes receipts, and
 * commits.
 */
final class DeliveryLoop implements RestartingWorker.Task {

    private static final Logger LOG = LoggerFactory.getLogger(DeliveryLoop.class);
    /** The poll timeout while a notification is waiting for a retry. */
    private static final Duration POLL = Duration.ofMillis(200);
    /** The poll timeout while idle. A new notification ends the poll immediately. */
    private static final Duration IDLE_POLL = Duration.ofSeconds(1);

    private final Parts parts;
    private final Receipts receipts;
    private final NotificationReader reader;
    private boolean busy;

    /** @param channel used by this thread only */
    record Adapter(String name, DeliveryPolicy policy, Channel channel) {}

    /**
     * The dependencies of a loop, which survive its restarts.
     *
     * @param adapters the adapter of the channel itself, followed by those of its backups
     */
    record Parts(String name, KafkaClients clients, Topics topics, EventSerdes serdes, List<Adapter> adapters,
            boolean writesDeadLetters) {

        Parts {
            adapters = List.copyOf(adapters);
        }

        ChannelQueue emptyQueue() {
            return new ChannelQueue(adapters.stream()
                    .map(adapter -> new ChannelState(adapter.name(), adapter.policy().rate(),
                            adapter.policy().backupAfter()))
                    .toList(), new SplittableRandom());
        }

        Channel channel(String wanted) {
            return adapters.stream()
                    .filter(adapter -> adapter.name().equals(wanted))
                    .findFirst()
                    .orElseThrow()
                    .channel();
        }
    }

    DeliveryLoop(Parts parts) {
        this.parts = parts;
        this.receipts = new Receipts(parts);
        this.reader = new NotificationReader(parts, receipts);
    }

    @Override
    public void runOnce() {
        // Send nothing while receipts cannot be published, because a restart would send the same notifications again.
        boolean written = receipts.write();
        reader.poll(pollTimeout(written), !written);
        busy = written && reader.queue().filter(this::send).isPresent();
        if (receipts.write()) {
            reader.commit();
        }
    }

    private Duration pollTimeout(boolean written) {
        if (busy) {
            return Duration.ZERO;
        }
        boolean idle = written && reader.queue().stream().allMatch(queue -> queue.oldest().isEmpty());
        return idle ? IDLE_POLL : POLL;
    }

    /** Returns true if an attempt was made, in which case more may be waiting. */
    private boolean send(ChannelQueue queue) {
        var step = queue.next(Instant.now());
        step.receipts().forEach(this::add);
        step.attempt().ifPresent(attempt -> {
            var receipt = call(attempt);
            log(attempt, receipt);
            queue.answered(attempt, receipt, Instant.now()).ifPresent(this::add);
        });
        return step.attempt().isPresent();
    }

    private Receipt call(ChannelQueue.Attempt attempt) {
        try {
            return parts.channel(attempt.channel().name()).send(attempt.queued().notification());
        } catch (RuntimeException e) {
            // An exception is a bug, because adapters return their failures. Log only its type, because its message may
            // contain a secret.
            LOG.atError()
                    .addKeyValue("channel", attempt.channel().name())
                    .addKeyValue("error", e.getClass().getSimpleName())
                    .log("channel threw an exception");
            return new Receipt.RetryLater("threw " + e.getClass().getSimpleName(), Optional.empty());
        }
    }

    private static void log(ChannelQueue.Attempt attempt, Receipt receipt) {
        var id = attempt.queued().notification().id();
        var name = attempt.channel().name();
        switch (receipt) {
            case Receipt.Accepted(var receiptId) -> LOG.atDebug()
                    .addKeyValue("channel", name)
                    .addKeyValue("notification", id)
                    .addKeyValue("receipt", receiptId)
                    .log("notification delivered");
            case Receipt.RetryLater(var detail, _) -> LOG.atWarn()
                    .addKeyValue("channel", name)
                    .addKeyValue("notification", id)
                    .addKeyValue("error", detail)
                    .log("notification not delivered, retrying");
            case Receipt.Rejected(var detail) -> LOG.atError()
                    .addKeyValue("channel", name)
                    .addKeyValue("notification", id)
                    .addKeyValue("error", detail)
                    .log("notification rejected");
            case Receipt.Unconfirmed(var detail) -> LOG.atError()
                    .addKeyValue("channel", name)
                    .addKeyValue("notification", id)
                    .addKeyValue("error", detail)
                    .log("notification not confirmed, and not sent again");
        }
    }

    private void add(Delivery receipt) {
        switch (receipt.outcome()) {
            case FAILING -> LOG.atError()
                    .addKeyValue("channel", receipt.channel())
                    .addKeyValue("error", receipt.detail())
                    .log("channel fails, and no other channel takes over");
            case HANDED_OVER -> LOG.atWarn()
                    .addKeyValue("channel", receipt.channel())
                    .addKeyValue("via", receipt.via())
                    .addKeyValue("error", receipt.detail())
                    .log("channel fails, another channel has taken over");
            case DELIVERED, REJECTED, SUPERSEDED, EXPIRED -> {
                // Nothing to log: the receiver's response is already logged, or the notification was dropped without
                // being sent.
            }
        }
        receipts.add(receipt);
    }

    /** Does nothing, because each iteration ends quickly and an interrupted commit would repeat a notification. */
    @Override
    public void wakeup() {}

    @Override
    public void close() {
        reader.close();
        receipts.close();
    }
}
