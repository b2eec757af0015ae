package io.evenkeel.server.process;

import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.rights.Right;
import io.evenkeel.events.rights.RightsCheck;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;

/**
 * Logs in to Kafka every 15 s, as a new client would, and checks the rights of this process. Open connections can work
 * for hours after a password or a certificate has become useless.
 */
public final class AccessWatch implements AutoCloseable {

    private static final Duration EVERY = Duration.ofSeconds(15);
    private static final Pattern USER = Pattern.compile("username=\"([^\"]+)\"");

    private final KafkaSettings kafka;
    private final List<Right> needed;
    private final Collection<String> topics;
    private final Collection<String> groups;
    private final Readiness readiness;
    private Consumer<String> changed = _ -> {};
    private @Nullable String known;
    private final ScheduledExecutorService clock =
            Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("access-watch").factory());

    /**
     * @param topics that this process uses
     * @param groups that this process uses
     */
    public AccessWatch(KafkaSettings kafka, List<Right> needed, Collection<String> topics, Collection<String> groups,
            Readiness readiness) {
        this.kafka = kafka;
        this.needed = List.copyOf(needed);
        this.topics = List.copyOf(topics);
        this.groups = List.copyOf(groups);
        this.readiness = readiness;
    }

    public AccessWatch start() {
        var _ = clock.scheduleWithFixedDelay(this::check, 0, EVERY.toMillis(), TimeUnit.MILLISECONDS);
        return this;
    }

    /** @param listener gets the commands that grant what is missing, now and after each change; empty if nothing is */
    public void report(Consumer<String> listener) {
        clock.execute(() -> {
            changed = listener;
            known = null;
            check();
        });
    }

    private void check() {
        try (var admin = Admin.create(kafka.admin("evenkeel-access"))) {
            String missing = new RightsCheck(admin, topics, groups).missing(needed)
                    .stream()
                    .map(right -> right.command(principal()))
                    .collect(Collectors.joining("; "));
            readiness.clear("kafka");
            if (missing.isEmpty()) {
                readiness.clear("rights");
            } else {
                readiness.set("rights", "missing on Kafka. To grant them: " + missing);
            }
            if (!missing.equals(known)) {
                changed.accept(missing);
                known = missing;
            }
        } catch (RuntimeException failed) {
            // Of any kind, since an exception would end the schedule.
            readiness.set("kafka", KafkaFailures.text(failed));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** The user of the configuration. A certificate's name is known to the broker only. */
    private String principal() {
        var user = USER.matcher(kafka.common().getOrDefault("sasl.jaas.config", ""));
        return "User:" + (user.find() ? user.group(1) : "NAME");
    }

    @Override
    public void close() {
        clock.shutdownNow();
    }
}
