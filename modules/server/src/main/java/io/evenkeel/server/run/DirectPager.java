package io.evenkeel.server.run;

import io.evenkeel.channels.Channel;
import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.delivery.Backoff;
import io.evenkeel.core.delivery.Receipt;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.core.notification.NotificationPolicy;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.server.config.EvenkeelConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends pages directly from this process to all channels, bypassing the ALERT application and Kafka. It reports
 * failures that could prevent the normal delivery of alerts.
 */
public final class DirectPager {

    private static final Logger LOG = LoggerFactory.getLogger(DirectPager.class);

    private record Addressed(String channel, String incident) {}

    /** @param rejections how often the channel has rejected the notification */
    private record Pending(Notification notification, int rejections, Deadline due) {

        Pending rejected() {
            return new Pending(notification, rejections + 1, Deadline.after(Backoff.afterRejection(rejections + 1)));
        }
    }

    private final Map<String, Supplier<Channel>> channels;
    private final NotificationPolicy policy;
    private final String topicPrefix;
    private final Map<Addressed, Pending> pending = new ConcurrentHashMap<>();
    private volatile boolean hasDelivered;

    DirectPager(Map<String, Supplier<Channel>> channels, NotificationPolicy policy, String topicPrefix) {
        this.channels = Map.copyOf(channels);
        this.policy = policy;
        this.topicPrefix = topicPrefix;
    }

    /** @param file the file of the configuration */
    static DirectPager of(EvenkeelConfig config, Path file) {
        var alerts = config.alerts();
        var host = ThisHost.of(file);
        var channels = new TreeMap<String, Supplier<Channel>>();
        alerts.channels().forEach((name, channel) -> {
            if (!channel.config().takesHeartbeatsOnly()) {
                channels.put(name, () -> ChannelAdapters.open(channel.config(), host));
            }
        });
        return new DirectPager(channels, alerts.policy(), config.kafka().topicPrefix());
    }

    /** Sends one page and retries it for up to a minute, because no later process will send it. */
    public static void sendBeforeExit(EvenkeelConfig config, Path file, ProblemReported problem) {
        var pager = of(config, file);
        pager.add(problem, Instant.now());
        var deadline = Deadline.after(Duration.ofMinutes(1));
        for (pager.flush(); !pager.pending.isEmpty() && !deadline.hasPassed(); pager.flush()) {
            LockSupport.parkNanos(Duration.ofSeconds(5).toNanos());
        }
    }

    /** Queues a page or its resolution, replacing any pending notification about the same problem. */
    void add(ProblemReported problem, Instant now) {
        channels.keySet().forEach(channel -> {
            var notification = policy.directPage(topicPrefix + problem.key(), problem, channel, now);
            pending.put(new Addressed(channel, notification.incident()),
                    new Pending(notification, 0, Deadline.after(Duration.ZERO)));
        });
    }

    /**
     * Tries once to send each pending notification that is due. The calls run in parallel, so a channel that hangs does
     * not delay the others.
     */
    void flush() {
        try (var calls = Executors.newVirtualThreadPerTaskExecutor()) {
            pending.forEach((to, each) -> {
                if (each.due().hasPassed()) {
                    calls.execute(() -> attempt(to, each));
                }
            });
        }
    }

    /** Returns whether any channel has accepted a notification. */
    boolean hasDelivered() {
        return hasDelivered;
    }

    /** Returns whether no notification waits for another attempt. */
    boolean isIdle() {
        return pending.isEmpty();
    }

    private void attempt(Addressed to, Pending each) {
        switch (send(to.channel(), each.notification())) {
            case Receipt.Accepted _ -> {
                hasDelivered = true;
                pending.remove(to, each);
            }
            case Receipt.Unconfirmed _ -> pending.remove(to, each);
            case Receipt.Rejected _ -> pending.replace(to, each, each.rejected());
            case Receipt.RetryLater _ -> {
                // The next call of flush tries again.
            }
        }
    }

    private Receipt send(String name, Notification notification) {
        Receipt receipt;
        try (var channel = Objects.requireNonNull(channels.get(name)).get()) {
            receipt = channel.send(notification);
        } catch (RuntimeException failed) {
            // Omit the exception message, because it may contain a secret.
            receipt = new Receipt.RetryLater("threw " + failed.getClass().getSimpleName(), Optional.empty());
        }
        LOG.atWarn()
                .addKeyValue("channel", name)
                .addKeyValue("notification", notification.id())
                .addKeyValue("receipt", receipt)
                .log("notification sent directly");
        return receipt;
    }
}
