package io.evenkeel.server.run;

import io.evenkeel.actions.HoldFile;
import io.evenkeel.admin.AdminSession;
import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.TopicWatch;
import io.evenkeel.events.registry.RegistryClient;
import io.evenkeel.events.signing.Refusals;
import io.evenkeel.server.access.IndexCoverage;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.topology.run.Changelogs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically rechecks what a pipeline process would otherwise read only at startup: its topics, its HOLD file,
 * whether the services list all indices, and whether all components still have their state. A check that fails is
 * retried later, and never stops the process.
 */
final class PeriodicChecks implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PeriodicChecks.class);
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration OFTEN = Duration.ofSeconds(5);
    private static final Duration MINUTE = Duration.ofMinutes(1);
    /**
     * The delay before the first check for lost state. After a start, the HEALTH application needs this long to
     * evaluate the republished records.
     */
    private static final Duration FIRST_COMPARISON = Duration.ofSeconds(20);
    /**
     * The usual interval between checks for lost state. It is long, because each check reads all state. A loss of state
     * usually restarts the pipeline, which triggers an early check.
     */
    private static final Duration RARELY = Duration.ofMinutes(10);

    private final EvenkeelConfig config;
    private final Topics topics;
    private final KafkaSettings kafka;
    private final EventPublisher publisher;
    private final AdminSession session;
    private final RegistryClient registry;
    private final String host;
    private final Refusals refusals;
    private final TopicWatch watch;
    private final ScheduledExecutorService clock =
            Executors.newScheduledThreadPool(3, Thread.ofPlatform().daemon().name("periodic-checks-", 0).factory());
    private final Map<String, ProblemReported> reported = new ConcurrentHashMap<>();
    private volatile boolean outdated;

    interface Check {
        void run() throws InterruptedException;
    }

    PeriodicChecks(EvenkeelConfig config, EventPublisher publisher, AdminSession session, RegistryClient registry,
            String host, Refusals refusals) {
        this.config = config;
        this.topics = new Topics(config.kafka().topicPrefix());
        this.kafka = new KafkaSettings(config.kafka().clientSettings());
        this.publisher = publisher;
        this.session = session;
        this.registry = registry;
        this.host = host;
        this.refusals = refusals;
        this.watch = new TopicWatch(kafka, "evenkeel-periodic-checks");
    }

    /**
     * Restores any state that Kafka has lost. Call this before the Kafka Streams applications start.
     *
     * @return false if Kafka has not returned or accepted the state of DECISION. The caller must then try again,
     *     because that state cannot be restored once DECISION runs
     */
    boolean restore(PolicySet policies) {
        attempt(this::checkTopics);
        try (var changelog = new EventPublisher(kafka, "evenkeel-recovery", (_, bytes) -> (byte[]) bytes)) {
            var recovery = session.recovery(publisher);
            attempt(recovery::checkOverrides);
            attempt(recovery::repeatTargets);
            return attemptToRestore(() -> recovery.restoreDecision(policies, changelog));
        }
    }

    /** Restores the state of DECISION, and returns false if another attempt is needed and can help. */
    static boolean attemptToRestore(Runnable restoreDecision) {
        try {
            restoreDecision.run();
        } catch (ReadFailedException | CompletionException | KafkaException failed) {
            KafkaFailures.note(failed);
            LOG.atWarn()
                    .addKeyValue("error", failed.toString())
                    .log("failed to check the state of DECISION, will try again");
            return false;
        } catch (RuntimeException unreadable) {
            // Waiting would not help. DECISION fails on the same state, and that pages.
            LOG.atError().setCause(unreadable).log("the state of DECISION is unreadable");
        }
        return true;
    }

    void start() {
        every(Duration.ZERO, SECOND, () -> reportHoldFile(HoldFile.in(config.actions().home()).isPresent()));
        every(OFTEN, OFTEN, this::checkTopics);
        every(OFTEN, OFTEN, () -> report(RunProblems.refusedRecords(host, refusals.recent())));
        every(Duration.ZERO, OFTEN, () -> report(RunProblems.registry(host, registry.outage().orElse(null))));
        every(Duration.ZERO, MINUTE,
                () -> report(RunProblems.wrongTopics(watch.losingRecords(Changelogs.withTopics(topics)))));
        var unlisted = new UnlistedIndexWatch(config);
        every(MINUTE, MINUTE, () -> unlisted.check(service -> IndexCoverage.findActive(session.fleet(), service))
                .ifPresent(this::report));
        compareAfter(FIRST_COMPARISON, MINUTE);
    }

    /**
     * Returns whether a topic was deleted or recreated, in which case all Kafka clients of this process must restart.
     */
    boolean isOutdated() {
        return outdated;
    }

    /** Like {@link #isOutdated}, but queries Kafka first. */
    boolean findsOutdated() {
        attempt(this::checkTopics);
        return outdated;
    }

    private void checkTopics() throws InterruptedException {
        var replaced = watch.replaced(Changelogs.withTopics(topics));
        if (!replaced.isEmpty() && !outdated) {
            LOG.atWarn().addKeyValue("topics", replaced).log("topics were deleted or recreated");
            outdated = true;
        }
    }

    private void compareAfter(Duration delay, Duration next) {
        var _ = clock.schedule(() -> {
            boolean done = attempt(this::compare);
            compareAfter(done ? next : FIRST_COMPARISON, done ? RARELY : next);
        }, delay.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void compare() {
        var recovery = session.recovery(publisher);
        recovery.checkOverrides();
        recovery.repeatTargets();
        recovery.repeatStates();
        recovery.repeatAlerts();
    }

    private void reportHoldFile(boolean exists) {
        report(RunProblems.holdFile(host,
                HoldFile.in(config.actions().home()).path().toAbsolutePath().normalize().toString(), exists));
    }

    /** Publishes the problem if it has changed, or if Kafka did not accept the previous attempt. */
    void report(ProblemReported problem) {
        if (!problem.equals(reported.put(problem.key(), problem))) {
            var _ = publisher.send(topics.problems(), problem).whenComplete((_, failure) -> {
                if (failure != null) {
                    reported.remove(problem.key());
                }
            });
        }
    }

    private void every(Duration first, Duration period, Check check) {
        var _ = clock.scheduleWithFixedDelay(() -> attempt(check), first.toMillis(), period.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    /**
     * Runs the check, and returns whether it succeeded. A failure is only logged, because Kafka outages and missing
     * ACLs are reported elsewhere.
     */
    static boolean attempt(Check check) {
        try {
            check.run();
            return true;
        } catch (RuntimeException failed) {
            KafkaFailures.note(failed);
            LOG.atInfo().addKeyValue("error", failed.toString()).log("a periodic check failed, and is repeated later");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    @Override
    public void close() {
        clock.shutdownNow();
        watch.close();
        if (HoldFile.in(config.actions().home()).isPresent()) {
            reportHoldFile(false);
        }
        if (registry.outage().isPresent()) {
            report(RunProblems.registry(host, null));
        }
        // The next process may be an older version, which would never resolve this warning.
        var allListed = RunProblems.unlistedIndices(List.of());
        if (reported.containsKey(allListed.key())) {
            report(allListed);
        }
    }
}
