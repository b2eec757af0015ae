package io.evenkeel.server.process;

import io.evenkeel.events.acl.AclCheck;
import io.evenkeel.events.acl.AclGrant;
import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.events.kafka.KafkaSettings;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors a process's access to Kafka, and reports problems to {@link ProcessReadiness}.
 *
 * <p>
 * Every 15 s it checks that Kafka responds. It checks the ACLs at startup, and after Kafka has denied a request from
 * any client of this process. It repeats the ACL check until no ACL is missing. It does not check ACLs more often,
 * because the check queries all operations, and Amazon MSK logs each operation that it denies.
 */
public final class AccessWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AccessWatch.class);
    private static final Duration EVERY = Duration.ofSeconds(15);
    private static final Pattern USER = Pattern.compile("username=\"([^\"]+)\"");

    private final KafkaSettings kafka;
    private final List<AclGrant> needed;
    private final Collection<String> topics;
    private final Collection<String> groups;
    private final ProcessReadiness readiness;
    private Consumer<String> changed = _ -> {};
    private @Nullable String known;
    private volatile @Nullable Admin admin;
    /**
     * The count of denied requests ({@link KafkaFailures#refusals}) when the ACLs were last found complete. A different
     * count triggers a new ACL check.
     */
    private long refusals = -1;
    private final ScheduledExecutorService clock =
            Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("access-watch").factory());

    /**
     * Creates the watch, which does nothing until {@link #start} is called.
     *
     * @param topics the topics that this process uses
     * @param groups the consumer groups that this process uses
     */
    public AccessWatch(KafkaSettings kafka, List<AclGrant> needed, Collection<String> topics, Collection<String> groups,
            ProcessReadiness readiness) {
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

    /**
     * Registers the listener. It receives the commands that grant the missing ACLs, now and after each change, or an
     * empty string if none is missing.
     */
    public void report(Consumer<String> listener) {
        clock.execute(() -> {
            changed = listener;
            Optional.ofNullable(known).ifPresent(listener);
        });
    }

    private void check() {
        try {
            var client = admin();
            long seen = KafkaFailures.refusals();
            if (seen == refusals) {
                KafkaFailures.await(client.listTopics().names());
            } else if (checkAcls(client)) {
                refusals = seen;
            }
            readiness.clear("kafka");
        } catch (RuntimeException failed) {
            // Catch every exception, because an uncaught one would cancel the schedule.
            readiness.set("kafka", KafkaFailures.text(failed));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Creates the client lazily, because creating it fails while a certificate file is missing. */
    private Admin admin() {
        var client = Objects.requireNonNullElseGet(admin, () -> Admin.create(kafka.admin("evenkeel-access")));
        admin = client;
        return client;
    }

    /** Returns true if no ACL is missing. */
    private boolean checkAcls(Admin client) throws InterruptedException {
        String missing = new AclCheck(client, topics, groups).missing(needed)
                .stream()
                .map(grant -> grant.command(principal()))
                .collect(Collectors.joining("; "));
        LOG.atInfo().addKeyValue("complete", missing.isEmpty()).log("Kafka ACLs were checked");
        if (missing.isEmpty()) {
            readiness.clear("acls");
        } else {
            readiness.set("acls", "Kafka ACLs are missing. To grant them: " + missing);
        }
        if (!missing.equals(known)) {
            changed.accept(missing);
            known = missing;
        }
        return missing.isEmpty();
    }

    /**
     * Returns the SASL user from the configuration, or a placeholder. Only the broker knows the principal of a client
     * certificate.
     */
    private String principal() {
        var user = USER.matcher(kafka.common().getOrDefault("sasl.jaas.config", ""));
        return "User:" + (user.find() ? user.group(1) : "NAME");
    }

    @Override
    public void close() {
        clock.shutdownNow();
        Optional.ofNullable(admin).ifPresent(client -> client.close(Duration.ZERO));
    }
}
