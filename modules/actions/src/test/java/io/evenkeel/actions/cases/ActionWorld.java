package io.evenkeel.actions.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.actions.ActionConsumer;
import io.evenkeel.actions.ActionHandlers;
import io.evenkeel.actions.ClusterTasks;
import io.evenkeel.actions.InstanceHealth.PreState;
import io.evenkeel.actions.PreflightCheck;
import io.evenkeel.actions.testing.InMemoryInstanceHealth;
import io.evenkeel.actions.testing.InMemoryPreflight;
import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.ActionOutcome.Status;
import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.ActionTimes;
import io.evenkeel.core.action.Command.ReplaceInstance;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.decision.gate.StopSignals;
import io.evenkeel.core.decision.policy.SafetyPolicy;
import io.evenkeel.events.Tick;
import io.evenkeel.events.Topics;
import io.evenkeel.events.testing.RealParts;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Topics of one test, ticks on them from {@link #startTime} on, and the stand-in for AWS. */
final class ActionWorld implements AutoCloseable {

    static final Duration LIMIT = Duration.ofSeconds(40);

    private static final ActionTimes TIMES =
            new ActionTimes(Duration.ofSeconds(12), Duration.ofSeconds(2), Duration.ofSeconds(3));
    private static final Duration TICK = Duration.ofMillis(300);
    private static final AtomicLong TOPIC_SETS = new AtomicLong();

    final Topics topics = new Topics("t" + TOPIC_SETS.incrementAndGet() + ".");
    final InMemoryInstanceHealth instances = new InMemoryInstanceHealth();
    final InMemoryPreflight liveFacts = new InMemoryPreflight();

    private final RealParts parts;
    private final Path home;
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final AtomicLong ticks = new AtomicLong();

    /** @param home where the hold file would lie */
    ActionWorld(RealParts parts, Path home) throws InterruptedException {
        this.parts = parts;
        this.home = home;
        parts.createTopics(List.of(topics.actionRequests(), topics.actionOutcomes(), topics.overrides(),
                topics.decisionInputs(), topics.deadLetters(), topics.alerts()));
    }

    void startTime() {
        var _ = clock.scheduleAtFixedRate(this::tick, 0, TICK.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void tick() {
        parts.publisher().send(topics.decisionInputs(), "test", 0, new Tick("test", ticks.incrementAndGet()));
    }

    /** Not started yet. */
    ActionConsumer consumer() {
        var preflight = new PreflightCheck(liveFacts, _ -> Optional.of(SafetyPolicy.defaults().facts()));
        return new ActionConsumer(parts.kafka(), topics, parts.serdes(),
                new ActionHandlers(_ -> instances, Map.of(), preflight, ClusterTasks.NONE), TIMES, home,
                new StopSignals(System::nanoTime));
    }

    /** Asks for the replacement of a healthy instance. */
    void request(String id, String group, String instance) throws Exception {
        instances.with(instance, new PreState.Healthy(group));
        request(replacement(id, group, instance));
    }

    void request(ActionRequest request) throws Exception {
        parts.send(topics.actionRequests(), request);
    }

    static ActionRequest replacement(String id, String group, String instance) {
        var command = new ReplaceInstance(new NodeId(new ClusterId("primary"), "node"), group, instance);
        return new ActionRequest(id, "incident", command, Instant.now(), Instant.now().plusSeconds(600), 1, "rev",
                "test");
    }

    void awaitStatuses(String request, Status... expected) {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(statuses(request)).containsExactly(expected));
    }

    List<Status> statuses(String request) {
        return outcomes(request).stream().map(ActionOutcome::status).toList();
    }

    List<ActionOutcome> outcomes(String request) {
        return outcomes().stream().filter(outcome -> outcome.request().id().equals(request)).toList();
    }

    /** Of every request, in order within a request. */
    List<ActionOutcome> outcomes() {
        try (var decoder = parts.serdes().deserializer()) {
            return parts.read(topics.actionOutcomes())
                    .stream()
                    .map(outcome -> (ActionOutcome) decoder.deserialize(outcome.topic(), outcome.value()))
                    .toList();
        }
    }

    @Override
    public void close() {
        clock.shutdownNow();
    }
}
